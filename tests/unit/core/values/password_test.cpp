#define CAF_SUITE password
#include "inbox/values/password.hpp"

#include <filesystem>
#include <format>
#include <fstream>

#include <sys/stat.h>
#include <unistd.h>

#include "inbox/test/unit.hpp"

using namespace inbox;
using namespace std::string_literals;
using test::refusal;
using test::unbox;

namespace {

struct credential_file {
  ~credential_file() { ::unlink(path.c_str()); }

  void write(const std::string& bytes) const {
    std::ofstream{path, std::ios::binary} << bytes;
  }

  std::string path = std::filesystem::temp_directory_path()
                     / std::format("inbox-credential-{}", ::getpid());
};

} // namespace

CAF_TEST(a file gives the same credential however it was saved) {
  const credential_file file;
  for (const auto* bytes : {" p w ", " p w \n", " p w \r\n", " p w \r",
                            "\ufeff p w ", " \n p w \r\n \t\n"}) {
    file.write(bytes);
    CAF_CHECK_EQUAL(unbox(read_secret_file(file.path)), "p w");
    CAF_CHECK_EQUAL(unbox(password_from_file(file.path)()), " p w ");
  }
}

CAF_TEST(an error names the file and the cause but not the credential) {
  const credential_file file;
  const std::pair<std::string, std::string> cases[] = {
    {"", "empty"},
    {"\ufeff \r\n", "empty"},
    {"hunter\nhunter", "more than one line"},
    {"hunter\xe9", "line 1 is not UTF-8"},
    {"\xff\xfeh\0u\0"s, "UTF-16"},
    {"hunter\0"s, "NUL"},
  };
  for (const auto& [bytes, cause] : cases) {
    file.write(bytes);
    for (const auto& why : {refusal(read_secret_file(file.path)),
                            refusal(password_from_file(file.path)())}) {
      CAF_CHECK(why.message().contains(file.path));
      CAF_CHECK(why.message().contains(cause));
      CAF_CHECK(!why.to_string().contains("hunter"));
    }
  }
}

CAF_TEST(a password file that is missing or a pipe refuses the login) {
  const credential_file file;
  const auto read = password_from_file(file.path);
  CAF_CHECK_EQUAL(refusal(read()).code(), errc::login_refused);
  CAF_CHECK(refusal(read()).message().contains("No such file"));
  CAF_REQUIRE_EQUAL(::mkfifo(file.path.c_str(), 0600), 0);
  CAF_CHECK(refusal(read()).message().contains("not a regular file"));
}
