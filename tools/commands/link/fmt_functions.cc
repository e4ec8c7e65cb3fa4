// Defines the functions of libfmt.so, which has no static counterpart on Debian and would load
// libstdc++.so. With FMT_HEADER_ONLY, each source that formats text would compile them instead.
#include <fmt/format-inl.h>

namespace fmt::detail {

// fmt/format.h declares these as extern templates, or does not define them.
template dragonbox::decimal_fp<float> dragonbox::to_decimal(float) noexcept;
template dragonbox::decimal_fp<double> dragonbox::to_decimal(double) noexcept;
template thousands_sep_result<char> thousands_sep_impl(locale_ref);
template char decimal_point_impl(locale_ref);
#if FMT_VERSION / 10000 == 10
template void vformat_to(buffer<char>&, string_view, vformat_args<>::type, locale_ref);
#endif

}  // namespace fmt::detail
