// The first process of a world without a cluster.

#include "sim/world/init/program/program_init.h"

int main(int argc, char** argv) { return cmapsim::RunFirstProcess(argc, argv); }
