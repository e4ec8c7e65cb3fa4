# What find_package(cmapsim) defines: docs/guides/install.md, "In the tests of your project".

# Each imported target is a component.
foreach(_cmapsim_component IN LISTS cmapsim_FIND_COMPONENTS)
  if(_cmapsim_component MATCHES "^(cmapsim|test|fuzz|fuzz_main)$")
    set(cmapsim_${_cmapsim_component}_FOUND TRUE)
  else()
    set(cmapsim_${_cmapsim_component}_FOUND FALSE)
    if(cmapsim_FIND_REQUIRED_${_cmapsim_component})
      set(cmapsim_FOUND FALSE)
      set(cmapsim_NOT_FOUND_MESSAGE
        "unknown component ${_cmapsim_component} (expected cmapsim, test, fuzz or fuzz_main)")
      return()
    endif()
  endif()
endforeach()

# The prefix is found from this file, so that an installation can be moved.
get_filename_component(_cmapsim_prefix "${CMAKE_CURRENT_LIST_DIR}" REALPATH)
get_filename_component(_cmapsim_prefix "${_cmapsim_prefix}/../../.." ABSOLUTE)

# Defines cmapsim::NAME. Further arguments are what it links.
function(_cmapsim_import name)
  # The Debian package has the libraries in the directory of its architecture.
  set(file "${_cmapsim_prefix}/lib/libcmapsim_${name}.a")
  if(NOT EXISTS "${file}")
    set(file "${_cmapsim_prefix}/lib/x86_64-linux-gnu/libcmapsim_${name}.a")
  endif()
  add_library(cmapsim::${name} STATIC IMPORTED)
  set_target_properties(cmapsim::${name} PROPERTIES
    IMPORTED_LOCATION "${file}"
    INTERFACE_INCLUDE_DIRECTORIES "${_cmapsim_prefix}/include"
    INTERFACE_LINK_LIBRARIES "${ARGN}")
endfunction()

if(NOT TARGET cmapsim::cmapsim)
  add_executable(cmapsim::cmapsim IMPORTED)
  set_target_properties(cmapsim::cmapsim PROPERTIES IMPORTED_LOCATION "${_cmapsim_prefix}/bin/cmapsim")
  _cmapsim_import(test ${CMAKE_DL_LIBS})
  _cmapsim_import(fuzz "${_cmapsim_prefix}/lib/cmapsim/sim/fuzz/libcmapsim_fuzz_host.so"
    -Wl,--wrap=__ubsan_handle_dynamic_type_cache_miss,--wrap=__ubsan_handle_dynamic_type_cache_miss_abort)
  _cmapsim_import(fuzz_main cmapsim::fuzz)
endif()
unset(_cmapsim_prefix)

# Like add_test, but the command runs under `cmapsim run`, which gets the OPTIONS.
function(cmapsim_add_test)
  cmake_parse_arguments(PARSE_ARGV 0 given "" "NAME;WORKING_DIRECTORY" "COMMAND;OPTIONS")
  if(NOT DEFINED given_NAME OR NOT DEFINED given_COMMAND OR DEFINED given_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "cmapsim_add_test: expected NAME name COMMAND program [argument...] "
      "[OPTIONS option...] [WORKING_DIRECTORY directory]")
  endif()
  if(NOT DEFINED given_WORKING_DIRECTORY)
    set(given_WORKING_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}")
  endif()
  set(command "")
  foreach(word IN LISTS given_COMMAND)
    # A list would split an argument at its semicolons, and lose an empty one.
    string(REPLACE ";" "$<SEMICOLON>" word "${word}")
    if(word STREQUAL "")
      set(word "$<0:>")
    elseif(command STREQUAL "" AND word MATCHES "^[A-Za-z0-9_.:+-]+$")
      # The program may be a target, also one that is defined later.
      set(exists "$<TARGET_EXISTS:${word}>")
      set(word "$<${exists}:$<TARGET_FILE:${word}>>$<$<NOT:${exists}>:${word}>")
    endif()
    list(APPEND command "${word}")
  endforeach()
  add_test(NAME "${given_NAME}" WORKING_DIRECTORY "${given_WORKING_DIRECTORY}"
    COMMAND cmapsim::cmapsim run --pass-status ${given_OPTIONS} -- ${command})
  set_tests_properties("${given_NAME}" PROPERTIES SKIP_RETURN_CODE 77)
endfunction()
