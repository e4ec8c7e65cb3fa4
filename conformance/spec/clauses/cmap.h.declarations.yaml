# The functions that corosync/cmap.h declares.
page: corosync/cmap.h
clauses:
  - id: cmap.h.$function.declared
    place: 'declaration of $function'
    offered: $function
    text: >-
      The library exports $function, which takes $arguments and returns a cs_error_t.
    each:
      - $function: cmap_initialize
        $arguments: a pointer to a handle
        sentence: 'extern cs_error_t ... *handle);'
        sha256: 2d48512a07e50513ba1bda473931d28ffab930a9a2e3cddb15459ecab9bcf470
      - $function: cmap_initialize_map
        $arguments: a pointer to a handle, and a map
        sentence: 'extern cs_error_t cmap_initialize_map ... *handle, cmap_map_t map);'
        sha256: b8713c2365b692dce942e71bc0ed9007bb1f3fbc4d8302133d9275dae9eef996
      - $function: cmap_finalize
        $arguments: a handle
        sentence: 'extern cs_error_t ... handle);'
        sha256: dc99062d049d1e298ee9018c07677ee32b7cdb34f3166564b5d7f817a34bb741
      - $function: cmap_fd_get
        $arguments: a handle and a pointer to a descriptor
        sentence: 'extern cs_error_t cmap_fd_get ... handle, int *fd);'
        sha256: e96b248a5f74a1d15b8228d00b3c284cb48e438293074efcd3401639e492bf70
      - $function: cmap_dispatch
        $arguments: a handle and dispatch flags
        sentence: 'extern cs_error_t cmap_dispatch ... handle, cs_dispatch_flags_t dispatch_types);'
        sha256: b1e6a46440f9fc32c56ad274fa5b7ea42689899c285d37af01102b3ac53ef02e
      - $function: cmap_context_get
        $arguments: a handle and the address of a pointer to const
        sentence: 'extern cs_error_t cmap_context_get ... const void **context);'
        sha256: b3327a98789675282092d3fd1ff7bcde848a0cf3cbaf152ab83c322bb6392c79
      - $function: cmap_context_set
        $arguments: a handle and a pointer to const
        sentence: 'extern cs_error_t cmap_context_set ... const void *context);'
        sha256: f627d0edabe8f55ae1e318f12689ad0ac386943ac2d863c7d229537f0efd3d0e
      - $function: cmap_set
        $arguments: a handle, a key, a pointer to const, a size and a type
        sentence: 'extern cs_error_t cmap_set( ... value_len, cmap_value_types_t type);'
        sha256: 2d91f3f7ab1a6e2fde9b0c35f2ac372f5893c22dbc0037045e249e3e8b59f50b
      - $function: cmap_set_int8
        $arguments: a handle, a key and an int8_t
        sentence: 'extern cs_error_t cmap_set_int8(cmap_handle_t ... *key_name, int8_t value);'
        sha256: 50c1b5b7adc1a7a4de0301ce665b9ba7fc0b34cf7cc3f57e2ebd087140a7a6f1
      - $function: cmap_set_uint8
        $arguments: a handle, a key and a uint8_t
        sentence: 'extern cs_error_t cmap_set_uint8(cmap_handle_t ... *key_name, uint8_t value);'
        sha256: a3bd324b294f6b4cb33a33306e2b943383e2f706c03d5771a2fd1420614af905
      - $function: cmap_set_int16
        $arguments: a handle, a key and an int16_t
        sentence: 'extern cs_error_t cmap_set_int16(cmap_handle_t ... *key_name, int16_t value);'
        sha256: f99a73937281fa3b100953f581478a275e8b9ca8f8cd6e9421dbdc1637227f08
      - $function: cmap_set_uint16
        $arguments: a handle, a key and a uint16_t
        sentence: 'extern cs_error_t cmap_set_uint16(cmap_handle_t ... *key_name, uint16_t value);'
        sha256: 2e5be5b83b1359194acdf648af2837e90b51ae4e285b9d37de52ecd008d33d09
      - $function: cmap_set_int32
        $arguments: a handle, a key and an int32_t
        sentence: 'extern cs_error_t cmap_set_int32(cmap_handle_t ... *key_name, int32_t value);'
        sha256: d89e6587817f550316a0a025858c4bd1dfca960adf401c5dc0b9fd2d621cefce
      - $function: cmap_set_uint32
        $arguments: a handle, a key and a uint32_t
        sentence: 'extern cs_error_t cmap_set_uint32(cmap_handle_t ... *key_name, uint32_t value);'
        sha256: eb16a9fa80f573362c692fbf9dd4527404aa9bddafc9efd9cb7776d6015b2529
      - $function: cmap_set_int64
        $arguments: a handle, a key and an int64_t
        sentence: 'extern cs_error_t cmap_set_int64(cmap_handle_t ... *key_name, int64_t value);'
        sha256: 050742fde946923694f2ff2cd056984b84b0b250fef48339fcc2807ddaa6a673
      - $function: cmap_set_uint64
        $arguments: a handle, a key and a uint64_t
        sentence: 'extern cs_error_t cmap_set_uint64(cmap_handle_t ... *key_name, uint64_t value);'
        sha256: 21beddde77a5e1b37fb0c22765d4b9312531cc1075b2167050a79674331befb1
      - $function: cmap_set_float
        $arguments: a handle, a key and a float
        sentence: 'extern cs_error_t cmap_set_float(cmap_handle_t ... *key_name, float value);'
        sha256: af90b5aa069612bf103d67cd07e6a7fe97a71e51b0de054ef7b82a1c1251916a
      - $function: cmap_set_double
        $arguments: a handle, a key and a double
        sentence: 'extern cs_error_t cmap_set_double(cmap_handle_t ... *key_name, double value);'
        sha256: bbce0b83fa49d684917d7922a6439a0849e64f5cf3fc726b96d7f30bcf1c8b65
      - $function: cmap_set_string
        $arguments: a handle, a key and a pointer to const char
        sentence: 'extern cs_error_t cmap_set_string(cmap_handle_t ... const char *value);'
        sha256: 3fe15fa7055a06189fccca8d22d7d40b0c35796088766110468e724b7031c461
      - $function: cmap_delete
        $arguments: a handle and a key
        sentence: 'extern cs_error_t ... *key_name);'
        sha256: 951b80a7d39abe1e624f7bb4c21c1831cec3e86fd8ddd1d376b8ffa0598d3a14
      - $function: cmap_get
        $arguments: a handle, a key, a buffer, and pointers to a size and a type
        sentence: 'extern cs_error_t cmap_get( ... *value_len, cmap_value_types_t *type);'
        sha256: 9a628c05d4312b43801dca0a1004268c9f3b5dd97181f66c98ab2c0a75d8b1b4
      - $function: cmap_get_int8
        $arguments: a handle, a key and a pointer to an int8_t
        sentence: 'extern cs_error_t cmap_get_int8(cmap_handle_t ... *key_name, int8_t *i8);'
        sha256: 5af40689adc4f907b74f422d0f395d67635c930a72340148d184c99ddd4a0ae4
      - $function: cmap_get_uint8
        $arguments: a handle, a key and a pointer to a uint8_t
        sentence: 'extern cs_error_t cmap_get_uint8(cmap_handle_t ... *key_name, uint8_t *u8);'
        sha256: f84f7d4b921f115f8ddca7c8c2b0b1dfbd3e73aedce6ddf65c81e13636586661
      - $function: cmap_get_int16
        $arguments: a handle, a key and a pointer to an int16_t
        sentence: 'extern cs_error_t cmap_get_int16(cmap_handle_t ... *key_name, int16_t *i16);'
        sha256: 14fcf0f8d3c5552e37a461de8d38fd3200f4eb851e94535ee366e2a95f5bacbf
      - $function: cmap_get_uint16
        $arguments: a handle, a key and a pointer to a uint16_t
        sentence: 'extern cs_error_t cmap_get_uint16(cmap_handle_t ... *key_name, uint16_t *u16);'
        sha256: 13e25be4bbe6a46b01a4a40f3908fc5ee18fea5cdc24e76f3896ec7cf46f96e9
      - $function: cmap_get_int32
        $arguments: a handle, a key and a pointer to an int32_t
        sentence: 'extern cs_error_t cmap_get_int32(cmap_handle_t ... *key_name, int32_t *i32);'
        sha256: 343b76ff000b56261e8909ae5feb150d9f8b9d2a765190597709838f20f8edda
      - $function: cmap_get_uint32
        $arguments: a handle, a key and a pointer to a uint32_t
        sentence: 'extern cs_error_t cmap_get_uint32(cmap_handle_t ... *key_name, uint32_t *u32);'
        sha256: 387aadcbfe91f611656d0e4b8fc78a622da98056d00f919d18b7b334ae2f6bc8
      - $function: cmap_get_int64
        $arguments: a handle, a key and a pointer to an int64_t
        sentence: 'extern cs_error_t cmap_get_int64(cmap_handle_t ... *key_name, int64_t *i64);'
        sha256: 80c00dc9f3aff15b12e96c45c1614252672f0220863f35bdff758ab6e2ecfed2
      - $function: cmap_get_uint64
        $arguments: a handle, a key and a pointer to a uint64_t
        sentence: 'extern cs_error_t cmap_get_uint64(cmap_handle_t ... *key_name, uint64_t *u64);'
        sha256: 4bfb000613f60bbca4726a71bda53aa200cc9a717c64dc2b86db3faa55dbfdf2
      - $function: cmap_get_float
        $arguments: a handle, a key and a pointer to a float
        sentence: 'extern cs_error_t cmap_get_float(cmap_handle_t ... *key_name, float *flt);'
        sha256: 0425f11513f44a9cf88e4fb709e146a57eb9253ea57ca21db1e569d3c4acd35d
      - $function: cmap_get_double
        $arguments: a handle, a key and a pointer to a double
        sentence: 'extern cs_error_t cmap_get_double(cmap_handle_t ... *key_name, double *dbl);'
        sha256: 17da7f8b1bb2e9494bdae6e3f0ee7616ebbf7820c2df64f577fa6629dc0f65de
      - $function: cmap_get_string
        $arguments: a handle, a key and the address of a pointer to char
        sentence: 'extern cs_error_t cmap_get_string(cmap_handle_t ... *key_name, char **str);'
        sha256: 04c2c2b5d8976ec594db5857223166fa26d0fef80e24e672875a0a77349a96f0
      - $function: cmap_inc
        $arguments: a handle and a key
        sentence: 'extern cs_error_t ... *key_name);'
        sha256: a18415dcdb454c6096c2fc69b6122c28ce259bfdad7093f079b803e6ca132dd8
      - $function: cmap_dec
        $arguments: a handle and a key
        sentence: 'extern cs_error_t ... *key_name);'
        sha256: 31a8b174240563c501bc684181d7f6d755fe7ee029e7515e0702b92e0094c4b4
      - $function: cmap_iter_init
        $arguments: a handle, a prefix and a pointer to an iterator handle
        sentence: 'extern cs_error_t cmap_iter_init(cmap_handle_t ... *prefix, cmap_iter_handle_t *cmap_iter_handle);'
        sha256: c55c344e44fbebd9da703073bf87bdee2920e567f14ba87f6459da93a07dfa1f
      - $function: cmap_iter_next
        $arguments: >-
          a handle, an iterator handle, a character buffer, and pointers to a size and a type
        sentence: 'extern cs_error_t cmap_iter_next( ... *value_len, cmap_value_types_t *type);'
        sha256: 992cec887ff22743e0be7c9fc1d276c59e11681bd6665a22f70b526805759556
      - $function: cmap_iter_finalize
        $arguments: a connection handle and the handle to release
        sentence: 'extern cs_error_t ... iter_handle);'
        sha256: 6df37498454321f88664047e5f504a9ff4047cb9d4444c28bdde557e2f4bc06b
      - $function: cmap_track_add
        $arguments: a handle, a key, a 32-bit mask, a callback, user data and a pointer to a track
          handle
        sentence: 'extern cs_error_t cmap_track_add( ... *user_data, cmap_track_handle_t *cmap_track_handle);'
        sha256: fe9b2d99496099b09d7ab08adbcd3f5f113c0404af4431860f8a4d71b5f40910
      - $function: cmap_track_delete
        $arguments: a connection handle and the handle to release
        sentence: 'extern cs_error_t ... track_handle);'
        sha256: 9622ce5463c37f6ad70db2b55f55844f6186769682272c90dfc78519d11ff25a
