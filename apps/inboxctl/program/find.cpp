#include "program/find.hpp"

#include <cstdlib>
#include <fstream>
#include <sstream>

#include <unistd.h>

namespace inboxctl {

namespace fs = std::filesystem;
using inbox::errc;

namespace {

bool is_program(const fs::path& file) {
  std::error_code ignored;
  return fs::is_regular_file(file, ignored) && access(file.c_str(), X_OK) == 0;
}

/// The file in PATH that is called so; empty for none.
std::string in_path(const std::string& name) {
  const char* path = std::getenv("PATH");
  std::istringstream folders{path ? path : "/usr/local/bin:/usr/bin:/bin"};
  for (std::string folder; std::getline(folders, folder, ':');) {
    const auto file = fs::absolute(fs::path{folder.empty() ? "." : folder}
                                   / name);
    if (is_program(file))
      return file.lexically_normal().string();
  }
  return {};
}

/// Takes the first word off, as the kernel does: a CR is no space to it.
std::string take_word(std::string& line) {
  constexpr auto spaces = " \t";
  line.erase(0, line.find_first_not_of(spaces));
  auto word = line.substr(0, line.find_first_of(spaces));
  line.erase(0, word.size());
  return word;
}

/// What keeps a script of this beginning from being started.
std::string trouble_with_script(const std::string& text) {
  if (!text.starts_with("#!"))
    return "it is a script whose first line names no interpreter, such as "
           "#!/bin/sh";
  auto line = text.substr(2, text.find('\n') - 2);
  const auto interpreter = take_word(line);
  const auto looked_up = take_word(line);
  if (!is_program(interpreter))
    return "its first line names the interpreter \"" + interpreter
           + "\", which does not exist";
  const bool is_looked_up = fs::path{interpreter}.filename() == "env"
                            && !looked_up.empty() && looked_up[0] != '-'
                            && looked_up.find('=') == std::string::npos;
  if (is_looked_up && in_path(looked_up).empty())
    return "its first line names the interpreter \"" + looked_up
           + "\", which is not in PATH";
  return {};
}

inbox::expected<std::string> look_up(const std::string& name,
                                     const fs::path& folder) {
  const bool by_path = name.find('/') != std::string::npos;
  const auto file = by_path
                      ? fs::absolute(folder / name).lexically_normal().string()
                      : in_path(name);
  if (file.empty())
    return inbox::refuse(errc::handler_failed,
                         "cannot run the program \"" + name
                           + "\": it is not in PATH; install it, or give its "
                             "path with a slash in it");
  if (const auto trouble = trouble_with(file); !trouble.empty())
    return inbox::refuse(errc::handler_failed, "cannot run the program \""
                                                 + name + "\" (" + file
                                                 + "): " + trouble);
  return file;
}

} // namespace

std::string trouble_with(const fs::path& file) {
  std::error_code ignored;
  if (!fs::exists(file, ignored))
    return "there is no such file";
  if (!fs::is_regular_file(file, ignored))
    return "it is not a regular file";
  if (!is_program(file))
    return "it is not executable; try chmod +x";
  // Text is a script; a program of any other kind has a NUL in its beginning.
  std::string beginning(256, '\0');
  std::ifstream in{file, std::ios::binary};
  in.read(beginning.data(), static_cast<std::streamsize>(beginning.size()));
  beginning.resize(static_cast<std::size_t>(in.gcount()));
  const bool is_text = beginning.find('\0') == std::string::npos;
  return in.is_open() && is_text ? trouble_with_script(beginning)
                                 : std::string{};
}

inbox::expected<program> find_program(std::vector<std::string> words,
                                      const fs::path& folder) {
  if (words.empty() || words.front().empty())
    return inbox::refuse(errc::invalid_setting,
                         "no program to run; set exec = [\"PROGRAM\", ...] "
                         "for the queue, or give --exec PROGRAM");
  const auto& name = words.front();
  auto file = look_up(name, folder);
  if (!file)
    return std::unexpected{std::move(file.error())};
  return program{std::move(*file), std::move(words)};
}

} // namespace inboxctl
