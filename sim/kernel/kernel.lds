/* Puts the world's kernel at kKernelAddress of calls/processes.h. GNU ld, gold and lld have no common
 * option for a base address, but all of them read this script. */
ENTRY(_start)
SECTIONS {
  . = 0x7e8000000000 + SIZEOF_HEADERS;
  .note.gnu.build-id : { *(.note.gnu.build-id) }
  .text : { *(.text .text.*) }
  . = ALIGN(4096); /* lld maps what follows without the right to execute */
  .rodata : { *(.rodata .rodata.*) }
  .eh_frame_hdr : { *(.eh_frame_hdr) }
  .eh_frame : { *(.eh_frame) }
  . = ALIGN(4096);
  .data.rel.ro : { *(.data.rel.ro .data.rel.ro.*) }
  .got : { *(.got) }
  .got.plt : { *(.got.plt) }
  .data : { *(.data .data.*) }
  .bss : { *(.bss .bss.*) *(COMMON) }
}
