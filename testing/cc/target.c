/* The linker takes this file only for a program without a main, which is then a fuzz target. */
#include <stdint.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size);

int cmapsim_hand_written(const uint8_t* data, size_t size) {
  return LLVMFuzzerTestOneInput(data, size);
}

int main(void) { abort(); }
