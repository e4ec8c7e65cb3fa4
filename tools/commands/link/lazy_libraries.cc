// Defines stubs that load a shared library at the first call of one of its functions, because most
// runs call none of them. Static linking is no alternative: some of the libraries have the LGPL,
// and libdw.a of Debian 13 has undefined symbols.
//
// If the command calls a function that is not listed here, the linker adds its library as usual.
// Packages find these libraries through //tools:client_test, which has the same code and no stubs.
#include <dlfcn.h>
#include <unistd.h>

#include <atomic>
#include <cstdio>

asm(R"(
.pushsection .text

# Defines the functions, and a LazyFunction for each. They must have no floating-point arguments.
.macro lazy library, functions:vararg
.irp function, \functions
  .pushsection .rodata
1: .asciz "\library"
2: .asciz "\function"
  .section .data
  .balign 8
3: .quad 0, 1b, 2b
  .popsection
  .globl \function
  .hidden \function
  .type \function, @function
\function:
  lea 3b(%rip), %r11
  jmp CmapsimCallLazily
.endr
.endm

# Jumps to the LazyFunction in r11 with the caller's arguments.
CmapsimCallLazily:
  cmpq $0, (%r11)
  je 1f
  jmp *(%r11)
1:
  .irp register, rax, rdi, rsi, rdx, rcx, r8, r9
  push %\register
  .endr
  mov %r11, %rdi
  call CmapsimLoadFunction
  mov %rax, %r11
  .irp register, r9, r8, rcx, rdx, rsi, rdi, rax
  pop %\register
  .endr
  jmp *%r11

# For call stacks.
lazy libdw.so.1, dwarf_attr, dwarf_child, dwarf_diename, dwarf_filesrc, dwarf_formstring
lazy libdw.so.1, dwarf_formudata, dwarf_getsrc_die, dwarf_getsrcfiles, dwarf_haspc, dwarf_lineno
lazy libdw.so.1, dwarf_linesrc, dwarf_siblingof, dwarf_tag, dwfl_addrmodule, dwfl_attach_state
lazy libdw.so.1, dwfl_begin, dwfl_build_id_find_debuginfo, dwfl_build_id_find_elf, dwfl_end
lazy libdw.so.1, dwfl_frame_pc, dwfl_getmodules, dwfl_getthread_frames, dwfl_linux_proc_find_elf
lazy libdw.so.1, dwfl_linux_proc_report, dwfl_module_addrdie, dwfl_module_addrinfo
lazy libdw.so.1, dwfl_module_getsym_info, dwfl_module_getsymtab, dwfl_module_info
lazy libdw.so.1, dwfl_module_nextcu, dwfl_offline_section_address, dwfl_report_begin_add
lazy libdw.so.1, dwfl_report_end, dwfl_report_offline, dwfl_standard_find_debuginfo
lazy libdw.so.1, dwfl_thread_state_registers

# For the sandbox's filter, and for the names of system calls.
lazy libseccomp.so.2, seccomp_attr_set, seccomp_export_bpf, seccomp_init, seccomp_release
lazy libseccomp.so.2, seccomp_rule_add, seccomp_syscall_resolve_num_arch

# For libarchive.a.
lazy libbz2.so.1.0, BZ2_bzDecompress, BZ2_bzDecompressEnd, BZ2_bzDecompressInit
lazy liblzma.so.5, lzma_alone_decoder, lzma_code, lzma_crc32, lzma_end, lzma_properties_decode
lazy liblzma.so.5, lzma_raw_decoder, lzma_stream_decoder
lazy libnettle.so.8, nettle_aes128_encrypt, nettle_aes128_set_encrypt_key, nettle_aes192_encrypt
lazy libnettle.so.8, nettle_aes192_set_encrypt_key, nettle_aes256_encrypt
lazy libnettle.so.8, nettle_aes256_set_encrypt_key, nettle_hmac_sha1_digest
lazy libnettle.so.8, nettle_hmac_sha1_set_key, nettle_hmac_sha1_update, nettle_pbkdf2_hmac_sha1
lazy libzstd.so.1, ZSTD_DStreamOutSize, ZSTD_createDStream, ZSTD_decompressStream
lazy libzstd.so.1, ZSTD_freeDStream, ZSTD_getErrorName, ZSTD_initDStream, ZSTD_isError

.popsection
)");

namespace cmapsim {
inline namespace tools {

struct LazyFunction {
  std::atomic<void*> address;  // null until the first call
  const char* library;
  const char* name;
};

extern "C" [[gnu::used, gnu::visibility("hidden")]] void* CmapsimLoadFunction(
    LazyFunction& function) {
  void* const library = dlopen(function.library, RTLD_LAZY | RTLD_LOCAL);
  void* const address = library == nullptr ? nullptr : dlsym(library, function.name);
  if (address != nullptr) return function.address = address;
  std::fprintf(stderr, "cmapsim: %s; install the package that provides %s\n", dlerror(),
               function.library);
  _exit(2);
}

}  // namespace tools
}  // namespace cmapsim
