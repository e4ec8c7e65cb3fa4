/* test CLIENT unit|case|cases [PLAN]: runs a client as a unit test, as one case of a property, or
 * as a case without faults and then one for each fault that properties generate. */
#include <cmapsim/test.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "clients.h"

/* cmapsim/rapidcheck.hpp defines this, but RapidCheck takes too long to compile for each build. */
char cmapsim_has_properties = 1;

static const struct client* g_client;
static const char* g_plan;

static void with_plan(void* unused) {
  if (g_plan != NULL) cmapsim_load_plan(g_plan);
  g_client->run();
}

static void ignore(int number) {}

static void with_fault(void* given) {
  const struct cmapsim_fault_row* const row = given;
  const struct sigaction action = {.sa_handler = ignore, .sa_flags = row->signal_flags};
  char fault[256];
  snprintf(fault, sizeof fault, "%s%s", row->fault, row->longest_ns > 0 ? ", delay: 3s" : "");
  if (row->signal != 0) sigaction(row->signal, &action, NULL);
  cmapsim_allow_unreached_faults();
  cmapsim_inject(fault, 1);
  g_client->run();
}

static bool has_passed(const struct cmapsim_result* result) {
  puts(result->message);
  return result->passed;
}

int main(int argc, char** argv) {
  if (argc < 3) return 9;
  const char* const name = argv[1];
  g_client = client_named(name);
  g_plan = argv[3];
  if (strcmp(argv[2], "unit") == 0) return !has_passed(cmapsim_run(name, with_plan, NULL));
  if (!has_passed(cmapsim_run_case(name, with_plan, NULL))) return 1;
  size_t size = 0;
  const char* const why = cmapsim_noted(CMAPSIM_NOTE_WORLD, &size);
  if (size > 0) printf("the case ran in a world: %s\n", why);
  for (size_t i = 0; strcmp(argv[2], "cases") == 0 && cmapsim_fair_fault(i) != NULL; ++i) {
    if (!has_passed(cmapsim_run_case(name, with_fault, (void*)cmapsim_fair_fault(i)))) return 1;
  }
  return 0;
}
