// Replaces functions that would wait inside the C library, where the virtual host does not see it:
// reading standard input with stdio or iostream, and starting a shell.
//
//   ReadInputOnHost();           // before main
//
// system(3) and popen(3) are defined here too.
#pragma once

namespace cmapsim::inline program {

// Gives the program a `stdin`, and a std::cin, that read by read(2) of the virtual host.
void ReadInputOnHost();

}  // namespace cmapsim::program
