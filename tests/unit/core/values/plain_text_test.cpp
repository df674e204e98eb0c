#define CAF_SUITE plain_text
#include "inbox/values/text/plain_text.hpp"

#include "inbox/test/unit.hpp"

using namespace inbox;
using namespace std::string_literals;

CAF_TEST(a byte order mark and line ends do not change a text) {
  for (const auto* bytes : {"x\u00e9\n\ny\n", "x\u00e9\r\n\r\ny\r\n",
                            "x\u00e9\r\ry\r", "\ufeffx\u00e9\n\r\ny\r"})
    CAF_CHECK_EQUAL(test::unbox(to_plain_text(bytes)), "x\u00e9\n\ny\n");
  CAF_CHECK_EQUAL(test::unbox(to_plain_text("\ufeff")), "");
}

CAF_TEST(a CRLF that is split between pieces is one line end) {
  line_end_filter filter;
  std::string text;
  for (const auto* piece : {"x\r", "", "\n", "\ny\r", "z"})
    text += filter.add(piece);
  CAF_CHECK(text == "x\n\ny\nz");
}

CAF_TEST(other encodings are refused with the line and the cause) {
  const auto error = [](std::string_view bytes) {
    return test::refusal(to_plain_text(bytes)).message();
  };
  CAF_CHECK_EQUAL(error("x\r\ny\rZo\xeb"), "line 3 is not UTF-8 text");
  for (const auto& wide :
       {"\xff\xfex\0"s, "\xfe\xff\0x"s, "x\0\n\0"s, "\0x\0\n"s})
    CAF_CHECK_EQUAL(
      error(wide),
      "line 1 is not UTF-8 text (it has NUL bytes, as UTF-16 does)");
}
