// The program of tools_test.sh. -DDEFECT=TOOL plants a defect for that sanitizer.
#pragma once

extern "C" void UseMemory();
bool ReadsKey();
// Calls both, and counts in two threads. Each of them calls `between` between their accesses.
bool UseCmap(void (*between)());
