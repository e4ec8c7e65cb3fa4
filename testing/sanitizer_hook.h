/* A reference to this variable links the hook of sanitizer_hook.c into the program. */
#ifndef TESTING_SANITIZER_HOOK_H
#define TESTING_SANITIZER_HOOK_H

/* Gets all that a sanitizer prints, unless it is null. */
extern void (*cmapsim_on_sanitizer_output)(const char* text);

#endif /* TESTING_SANITIZER_HOOK_H */
