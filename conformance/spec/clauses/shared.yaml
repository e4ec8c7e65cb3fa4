# Sentences that stand on several pages. A page names a list where it has them: `- shared: errors`.
# conformance/spec/clause.h describes the form.
header:
  - id: $page.header
    place: 'SYNOPSIS'
    sentence: '#include <corosync/cmap.h>'
    sha256: 55dc975d7c502f3da42fe93fe4c592385a5785f076bb19d6bd51d25203709693
    not_judged: >-
      Whether a header declares a function is visible to a compiler, but not at run time.
    text: >-
      The function is declared in corosync/cmap.h.
shortcuts:
  - id: $page.shortcuts
    place: 'SYNOPSIS'
    sentence: 'Also shortcuts ... defined'
    sha256: 3dfd9b790e7c9948177d972dcfa4acda15554feaac993f24ad3f3375332c3751
    judged_as: [$page.shortcuts.int8, $page.shortcuts.uint8, $page.shortcuts.int16,
      $page.shortcuts.uint16, $page.shortcuts.int32, $page.shortcuts.uint32, $page.shortcuts.int64,
      $page.shortcuts.uint64, $page.shortcuts.float, $page.shortcuts.double, $page.shortcuts.string]
    text: >-
      Each of these types has its own function, named after the type.
handle:
  - id: $page.handle
    place: 'DESCRIPTION, handle'
    sentence: 'The handle argument ... calling cmap_initialize(3) function.'
    sha256: 1c0073b0ae90f5bc8ae55527d847e6fae5c84a19073d2afca972b369b960fd34
    text: >-
      The handle must have been returned by cmap_initialize.
# The page gives the text.
integer_types:
  - id: $page.types.int8
    place: 'DESCRIPTION, CMAP_VALUETYPE_INT8'
    sentence: 'CMAP_VALUETYPE_INT8 - ... integer'
    sha256: ebe7bd97dad282c14448770e6ca31c1bdae6470f6791cf7544490fb224de407b
    $integer: a signed 8-bit integer
    $size: one byte
  - id: $page.types.uint8
    place: 'DESCRIPTION, CMAP_VALUETYPE_UINT8'
    sentence: 'CMAP_VALUETYPE_UINT8 - ... integer'
    sha256: ed45139cbbc0d3b089dfcfd9f45d2c539dd3e37fdd473bc3a6ba7fa921617647
    $integer: an unsigned 8-bit integer
    $size: one byte
  - id: $page.types.int16
    place: 'DESCRIPTION, CMAP_VALUETYPE_INT16'
    sentence: 'CMAP_VALUETYPE_INT16 - ... integer'
    sha256: 079ea2a6e40ba38a6fb4b259bbd58c78335917483293fca30fe30c11305e5f44
    $integer: a signed 16-bit integer
    $size: 2 bytes
  - id: $page.types.uint16
    place: 'DESCRIPTION, CMAP_VALUETYPE_UINT16'
    sentence: 'CMAP_VALUETYPE_UINT16 - ... integer'
    sha256: a787d3215b4e9d565e8dade377aa79c4a5d8d23f2a0c86f7fea4330f02514986
    $integer: an unsigned 16-bit integer
    $size: 2 bytes
  - id: $page.types.int32
    place: 'DESCRIPTION, CMAP_VALUETYPE_INT32'
    sentence: 'CMAP_VALUETYPE_INT32 - ... integer'
    sha256: 7e80ee84f5a870f95f87b684d8648ac9045e558719d0c1d7fc2b7a0839fa4471
    $integer: a signed 32-bit integer
    $size: 4 bytes
  - id: $page.types.uint32
    place: 'DESCRIPTION, CMAP_VALUETYPE_UINT32'
    sentence: 'CMAP_VALUETYPE_UINT32 - ... integer'
    sha256: 91891a11f0fe5ee30aa7c783dc90c6aed2765c264be824df2dd20debea2beda8
    $integer: an unsigned 32-bit integer
    $size: 4 bytes
  - id: $page.types.int64
    place: 'DESCRIPTION, CMAP_VALUETYPE_INT64'
    sentence: 'CMAP_VALUETYPE_INT64 - ... integer'
    sha256: d65497ba8822188ebf3fc02744a04afb8e01ec186d1bcf5650d0857ef1d7624f
    $integer: a signed 64-bit integer
    $size: 8 bytes
  - id: $page.types.uint64
    place: 'DESCRIPTION, CMAP_VALUETYPE_UINT64'
    sentence: 'CMAP_VALUETYPE_UINT64 - ... integer'
    sha256: e6a744a23de8d0cb295ff3ecfe2aca46649efe48096a91a2aeeaafe808d279af
    $integer: an unsigned 64-bit integer
    $size: 8 bytes
returns:
  - id: $page.returns
    place: 'RETURN VALUE'
    sentence: 'This call returns ... value if successful.'
    sha256: 79643172da8a30815e2506ef55a12da2a60f19412ede310a644387f0edc2dc80
    text: >-
      The function returns CS_OK on success, and an error code on failure.
# The same promise, on pages whose sentence goes on: "otherwise an error is returned".
returns_or_error:
  - id: $page.returns
    place: 'RETURN VALUE'
    sentence: 'This call returns ... error is returned.'
    sha256: 51dba53f789761dadb83900ceadea4adb587951bf2e062aac2c4ceeb27028983
    text: >-
      The function returns CS_OK on success, and an error code on failure.
read_only:
  - id: $page.read_only
    place: 'RETURN VALUE'
    sentence: 'Some of keys ... in CS_ERR_ACCESS error.'
    sha256: 93ae65d90329c92d826b946fe50668821e5d8aafc9422d63ea844d0a540c2e98
    text: >-
      The function returns CS_ERR_ACCESS for a key that corosync made read-only.
errors:
  - id: $page.errors.CS_ERR_TRY_AGAIN
    fails_in: own cases
    place: 'list of errors, CS_ERR_TRY_AGAIN'
    sentence: 'CS_ERR_TRY_AGAIN Resource ... unavailable'
    sha256: d779507a48d155ccb9a8d682fc30215e2545440bb39f28b85541d2495a6e818e
    text: >-
      A resource is temporarily unavailable. The same call may succeed later.
  - id: $page.errors.CS_ERR_INVALID_PARAM
    fails_in: own cases
    place: 'list of errors, CS_ERR_INVALID_PARAM'
    sentence: 'CS_ERR_INVALID_PARAM Invalid argument'
    sha256: 73d19a76a97dba55d934c17cd2b1f5922af2bc1717586e0346598135a380c6f7
    text: >-
      An argument is invalid.
  - id: $page.errors.CS_ERR_ACCESS
    fails_in: own cases
    place: 'list of errors, CS_ERR_ACCESS'
    sentence: 'CS_ERR_ACCESS Permission denied'
    sha256: 6fd47852e179f406aa05085b1e00d5e28ee40d20aedfbbc1073c6f87d8515bd9
    text: >-
      The service does not permit the call.
  - id: $page.errors.CS_ERR_LIBRARY
    place: 'list of errors, CS_ERR_LIBRARY'
    sentence: 'CS_ERR_LIBRARY The ... failed'
    sha256: 0d9e63c1fb7c1d7b7c91f150bbb51f96170d2e737aa8c8b1f55499264ba7dc0b
    text: >-
      Either the service is gone and the connection is broken, or the library cannot connect.
  - id: $page.errors.CS_ERR_INTERRUPT
    fails_in: own cases
    place: 'list of errors, CS_ERR_INTERRUPT'
    sentence: 'CS_ERR_INTERRUPT System ... signal'
    sha256: 0e80c25abc1f89cf6c28a4a5758df08ad153e6d169b48bad4d64be9d046812fc
    text: >-
      A signal interrupted a system call.
  - id: $page.errors.CS_ERR_NOT_SUPPORTED
    fails_in: own cases
    place: 'list of errors, CS_ERR_NOT_SUPPORTED'
    sentence: 'CS_ERR_NOT_SUPPORTED The ... supported'
    sha256: 226377f8cc0e89975293460b0897fecf82b4d75960322d2ea8c875288d4fee83
    text: >-
      The service or the library does not support the protocol or the function.
  - id: $page.errors.CS_ERR_MESSAGE_ERROR
    fails_in: own cases
    place: 'list of errors, CS_ERR_MESSAGE_ERROR'
    sentence: 'CS_ERR_MESSAGE_ERROR Incorrect ... received'
    sha256: 0721a478970825ac3f199be8beb3e4a424a3e672e5f2e4bed002a0d4e7fcc07c
    text: >-
      The library received an incorrect reply to its authentication message.
  - id: $page.errors.CS_ERR_NO_MEMORY
    fails_in: own cases
    place: 'list of errors, CS_ERR_NO_MEMORY'
    sentence: 'CS_ERR_NO_MEMORY Not enough ... the requested task'
    sha256: a361327e8ec9c83b7a0c7b1e790b7f46506f37a03e19fc2058324bca6999ed97
    text: >-
      There is not enough memory for the call.
