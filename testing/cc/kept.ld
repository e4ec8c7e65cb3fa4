/* Gathers the variables of the sanitizer and of the fuzzer. cmapsim restores all others. */
SECTIONS {
  .cmapsim.data : {
    cmapsim_kept_data = .;
    *libclang_rt.*:*(.data .data.*) *libAFLDriver.a:*(.data .data.*) *afl-compiler-rt*(.data .data.*)
    cmapsim_kept_data_end = .;
  }
} INSERT AFTER .data;
SECTIONS {
  .cmapsim.bss : {
    cmapsim_kept_bss = .;
    *libclang_rt.*:*(.bss .bss.*) *libAFLDriver.a:*(.bss .bss.*) *afl-compiler-rt*(.bss .bss.*)
    cmapsim_kept_bss_end = .;
  }
} INSERT AFTER .bss;
/* A profile is written once, when the fuzzer exits. */
SECTIONS {
  .cmapsim.text : {
    cmapsim_profiler = .;
    *libclang_rt.profile*:*(.text .text.*)
    cmapsim_profiler_end = .;
  }
} INSERT AFTER .text;
