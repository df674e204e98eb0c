// Optimized copies of std::string's members, for the programs of a debug build.
// From C++23 on, libstdc++ does not provide them, and the unoptimized ones take
// a quarter of those programs' time. A linker keeps the first copy of a
// template that it reads, so inbox_program lists this object first.

#include <string>
#include <string_view>

using std::string;
using std::string_view;

template class std::basic_string<char>;
// NOLINTNEXTLINE(bugprone-std-namespace-modification): it changes no member.
template class std::basic_string_view<char>;

template string::basic_string(const char*, const std::allocator<char>&);
template string::basic_string(const string_view&, const std::allocator<char>&);
template string& string::append(const string_view&);
template string& string::operator+=(const string_view&);

template string std::operator+(const string&, const string&);
template string std::operator+(const string&, const char*);
template string std::operator+(const string&, string&&);
template string std::operator+(string&&, const string&);
template string std::operator+(string&&, const char*);
template string std::operator+(string&&, string&&);
template string std::operator+(const char*, const string&);
template string std::operator+(const char*, string&&);

template bool std::operator==(const string&, const string&) noexcept;
template bool std::operator==(const string&, const char*);
template auto std::operator<=>(const string&, const string&) noexcept
  -> std::strong_ordering;
