// cmapsim's own service as the program corosync (stand_in.h).
#include "sim/service/server/stand_in.h"

int main(int argc, char** argv) { return cmapsim::server::RunStandIn(argc, argv); }
