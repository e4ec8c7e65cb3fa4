// What standard.h has, and what tests use beside it.
#ifndef CMAPSIM_TOOLS_BAZEL_STANDARD_TEST_H  // g++ warns of #pragma once in what it precompiles
#define CMAPSIM_TOOLS_BAZEL_STANDARD_TEST_H

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "tools/bazel/standard.h"

#endif  // CMAPSIM_TOOLS_BAZEL_STANDARD_TEST_H
