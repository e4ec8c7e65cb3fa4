// Functions of AddressSanitizer, which each program of cmapsim-cc has. Without it they are null.
#pragma once

#include <cstddef>

// NOLINTBEGIN(bugprone-reserved-identifier): the sanitizer chooses the names
extern "C" {
[[gnu::weak]] int __sanitizer_install_malloc_and_free_hooks(void (*allocated)(void*, size_t),
                                                            void (*freed)(void*));
[[gnu::weak]] int __sanitizer_get_ownership(void* block);
[[gnu::weak]] void __asan_poison_memory_region(void* begin, size_t size);
[[gnu::weak]] void __asan_unpoison_memory_region(void* begin, size_t size);
[[gnu::weak]] void __asan_describe_address(void* address);
[[gnu::weak]] size_t __asan_get_alloc_stack(void* block, const void** frames, size_t most,
                                            int* thread);
[[gnu::weak]] void* __asan_get_current_fake_stack();
[[gnu::weak]] void* __asan_addr_is_in_fake_stack(void* stack, void* address, void** begin,
                                                 void** end);
}
// NOLINTEND(bugprone-reserved-identifier)
