/* What the preloaded host of tests offers to the library that test programs are linked with.
 *
 *   const struct cmapsim_host *host = dlsym(RTLD_DEFAULT, CMAPSIM_HOST_SYMBOL);
 *
 * The library is linked statically, so it may be of another release than the host, and then refuses
 * to run. Each entry is the function of the same name in cmapsim/test.h. */
#ifndef SIM_TESTING_HOST_TABLE_H
#define SIM_TESTING_HOST_TABLE_H

#include <stdbool.h>

#include "testing/include/cmapsim/test.h"

#define CMAPSIM_HOST_SYMBOL "cmapsim_host_1"
/* A function that takes the text that a sanitizer prints. */
#define CMAPSIM_SANITIZER_SYMBOL "cmapsim_take_sanitizer_output"
/* The last release that has changed the structs below, or those of cmapsim/test.h: 0.19.0. */
#define CMAPSIM_HOST_VERSION 1900

/* NOLINTBEGIN(modernize-redundant-void-arg): (void) has a meaning in C */
/* What only code in the test program can reach. A sanitizer's function is null without it. */
struct cmapsim_program {
  char** argv;
  void (*exit)(int status); /* _exit; ThreadSanitizer ignores the calls of the host */
  int (*install_hooks)(void (*on_allocation)(const volatile void* block, size_t size),
                       void (*on_free)(const volatile void* block));
  int (*lsan_check)(void);
  void (*lsan_ignore)(const void* block);
  void (*tsan_acquire)(void* address);
  void (*tsan_release)(void* address);
  const char* (*tsan_default_options)(void);
  bool (*is_death_test)(void); /* of GoogleTest: whether this process is expected to die */
};

struct cmapsim_host {
  size_t version; /* CMAPSIM_HOST_VERSION */
  const struct cmapsim_result* (*run)(const char* name, void (*body)(void* context), void* context);
  void (*fail)(const char* file, int line, const char* message); /* does not return */
  void (*report)(enum cmapsim_kind kind, const char* file, int line, const char* message);
  void (*set)(const char* key, const char* value);
  void (*set_string)(const char* key, const char* text);
  void (*delete_key)(const char* key);
  const char* (*get)(const char* key);
  void (*kill)(void);
  void (*start)(void);
  void (*stop)(void);
  void (*continue_service)(void);
  void (*inject)(const char* fault, int64_t nth);
  int64_t (*now)(void);
  void (*advance)(int64_t duration_ns);
  void (*after)(int64_t delay_ns, void (*function)(void* context), void* context);
  void (*load_plan)(const char* path);
  void (*use_plan)(const char* plan);
  const char* (*trace)(void);
  void (*allow_leaks_of)(int kinds);
  int (*in_body)(void); /* 1 while a body runs in this process; not in cmapsim/test.h */
  enum cmapsim_service_state (*state)(void);
  const struct cmapsim_fault_row* (*fair_fault)(size_t index);
  void (*end)(void); /* does not return */
  void (*note)(enum cmapsim_topic topic, const char* text, size_t size);
  const char* (*noted)(enum cmapsim_topic topic, size_t* size);
  void (*inject_now)(const char* fault);
  /* These two are in lasting_mocks.h. */
  void (*find_mocks)(bool (*verify)(void* mock));
  void (*call_with_mocks)(void (*body)(void* context), void* context);
  void (*allow_unreached_faults)(void);
  void (*prepare_sanitizers)(const struct cmapsim_program* program); /* sanitizers.h */
  void (*fail_call)(const char* function, const char* key, int64_t nth, int error);
  void (*delay_call)(const char* function, const char* key, int64_t nth, int64_t delay_ns);
  void (*signal_call)(const char* function, const char* key, int64_t nth, int signal);
  const void* (*get_as)(const char* key, const char* type, size_t* size);
  void (*reload)(const struct cmapsim_setting* settings, size_t count);
  void (*join_node)(uint32_t node, const char* address);
  void (*leave_node)(uint32_t node);
  int (*is_real_corosync)(void);
  const struct cmapsim_result* (*run_case)(const char* name, void (*body)(void* context),
                                           void* context);
  void (*prepare_cases)(char** argv); /* engines/hosted_body.h */
  const struct cmapsim_result* (*run_case_in_world)(const char* name, void (*body)(void* context),
                                                    void* context);
  const struct cmapsim_result* (*run_case_after_hang)(const char* name, void (*body)(void* context),
                                                      void* context);
  void (*allow_exit)(int status);
  void (*use_cluster)(uint32_t nodes, uint32_t local_node);
  void (*load_config)(const char* path, uint32_t local_node);
  void (*leave_nodes)(const uint32_t* nodes, size_t count);
  void (*restart_node)(uint32_t node);
  void (*partition)(const uint32_t* nodes, size_t count);
  void (*heal)(void);
  const uint32_t* (*members)(size_t* count);
  int (*peer_join)(uint32_t node, const char* group, size_t group_size);
  void (*peer_send)(int peer, const void* data, size_t size);
  void (*peer_leave)(int peer);
  const struct cmapsim_message* (*peer_received)(int peer, size_t* count);
  void (*count_calls)(int counts);
};
/* NOLINTEND(modernize-redundant-void-arg) */

#endif /* SIM_TESTING_HOST_TABLE_H */
