// Verifies the mocks of GoogleMock that outlast a body, as those of a fixture do. The body's
// process never destroys them, and the test program does not see what the body has expected.
//
//   FindMocks(&testing::Mock::VerifyAndClearExpectations);     // in the test program
//   CallWithMocks(body, context);                              // in the body's process
#pragma once

namespace cmapsim {
inline namespace unit {

void FindMocks(bool (*verify)(void* mock));
// Calls the body. Unless that has failed or skipped, it then verifies the body's expectations.
void CallWithMocks(void (*body)(void* context), void* context);

}  // namespace unit
}  // namespace cmapsim
