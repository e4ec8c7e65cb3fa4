# The promises of cmap_iter_init(3), sentence by sentence.
page: cmap_iter_init(3)
fails_in: [iter_init]
clauses:
  - id: cmap_iter_init.name
    place: 'NAME'
    sentence: 'cmap_iter_init - Initialize ... stored in CMAP'
    sha256: 676b5450da3222ccbef679cfb216789b631523ab11c7a1982bd52b8d9e6fbfa4
    level: should
    judged_as: [cmap_iter_init.iterates]
    text: >-
      The function starts an iteration over keys.
  - shared: header
  - id: cmap_iter_init.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_iter_init (cmap_handle_t ... *prefix, cmap_iter_handle_t *cmap_iter_handle);'
    sha256: eb108f3dac4a01edc69d681769d75699e2f5a945f2ceb121dc384eed71ca6b50
    offered: cmap_iter_init
    text: >-
      The function takes a handle, a prefix and a pointer to an iterator handle, and returns a
      cs_error_t.
  - id: cmap_iter_init.iterates
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_iter_init function ... with given prefix.'
    sha256: ed58a197a8daec5f0dbc622e6f6887e7d376577dd18329fe5bd5c7945d85412a
    text: >-
      After a successful call, cmap_iter_next returns every key that begins with the prefix exactly
      once.
  - shared: handle
  - id: cmap_iter_init.prefix
    place: 'DESCRIPTION, prefix'
    sentence: 'prefix is string, ... with given prefix.'
    sha256: 4b5c4e8d6ba7ef4c2c48ec0d18b4d9867704773cbfea836e00983b9ab99c85c3
    text: >-
      The iteration returns only keys that begin with the prefix.
  - id: cmap_iter_init.all_keys
    place: 'DESCRIPTION, prefix'
    sentence: 'This variable can ... keys are iterated.'
    sha256: 5f5e22679718d55005ddcf263693aa8e06d8c1dccf80e388dfcdb97f0db9d16d
    text: >-
      With a null or empty prefix, the iteration returns every key of the map.
  - id: cmap_iter_init.cmap_iter_handle
    place: 'DESCRIPTION, cmap_iter_handle'
    sentence: 'cmap_iter_init is used ... in cmap_iter_handle variable.'
    sha256: 08b7c9b59761ca418ede83dd42f377e0951c9e23df6130c7ec3dbab0325885e6
    text: >-
      The function returns an iterator handle for cmap_iter_next. It does not return a key itself.
  - id: cmap_iter_init.finalize
    place: 'DESCRIPTION, last sentence'
    sentence: 'When you have ... associated with iteration.'
    sha256: 65464ad15da2a21c6c25dea5747d8c0f36b76f57106d8e710fcf61b6dbd3a651
    level: should
    judged_as: [cmap_iter_finalize.frees]
    text: >-
      The caller ends each iteration with cmap_iter_finalize, which frees its memory.
  - shared: returns
  - id: cmap_iter_init.no_sections
    place: 'RETURN VALUE'
    sentence: 'If there are ... CS_ERR_NO_SECTIONS is returned.'
    sha256: af707bdb1d4f82db129c8629edce773178b5f98de3e00aa9fe257aae542a546e
    text: >-
      The function returns CS_ERR_NO_SECTIONS if no key begins with the prefix.
  - shared: errors
  - id: cmap_iter_init.errors.CS_ERR_NO_SECTIONS
    fails_in: own cases
    place: 'RETURN VALUE'
    sentence: 'If there are ... CS_ERR_NO_SECTIONS is returned.'
    sha256: af707bdb1d4f82db129c8629edce773178b5f98de3e00aa9fe257aae542a546e
    text: >-
      No key begins with the prefix.
