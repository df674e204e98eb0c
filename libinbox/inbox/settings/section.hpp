#pragma once

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "inbox/settings/tree.hpp"
#include "inbox/values/text/lists.hpp"
#include "inbox/values/time.hpp"
#include "inbox/values/value.hpp"

namespace inbox::settings {

/// One table of a configuration file, read key by key. A key that is absent
/// leaves its target as it is; the first fault is kept and later reads change
/// nothing that matters. The keys asked for are the legal ones.
class section {
public:
  /// @param name as written between the brackets; "" is the file itself.
  /// @param file and `from` outlive the section.
  section(const std::string& file, std::string name, const node& from);

  void read(std::string_view key, std::string& into);
  void read(std::string_view key, bool& into);
  void read(std::string_view key, double& into);
  /// A string or a whole number.
  void read(std::string_view key, value& into);
  /// A list of strings.
  void read(std::string_view key, std::vector<std::string>& into);
  /// One string, or a list of them.
  void read_one_or_more(std::string_view key, std::vector<std::string>& into);
  /// A whole number, `least` or more.
  void read(std::string_view key, std::uint32_t& into, std::uint32_t least);
  /// A string such as "30s", `least` or longer.
  void read(std::string_view key, duration& into, duration least);

  /// Reads into a fresh value.
  template <class T, class... Least>
  void read(std::string_view key, std::optional<T>& into, Least... least) {
    T value{};
    read(key, value, least...);
    if (has(key))
      into = std::move(value);
  }

  /// One word of a list, translated to the value beside it.
  template <class T, std::size_t N>
  void read(std::string_view key, T& into,
            const std::array<std::pair<std::string_view, T>, N>& words) {
    std::string text;
    read(key, text);
    if (!has(key) || fault_)
      return;
    const auto legal = std::views::keys(words);
    if (const auto at = std::ranges::find(legal, text); at != legal.end())
      into = at.base()->second;
    else
      refuse(key, std::string{key} + " is \"" + text
                    + "\"; legal values: " + comma_list(legal));
  }

  /// Tables within this one, in the file's order: every member, under any
  /// name.
  std::vector<section> sections();
  /// The keys of a section whose keys are the user's to choose.
  std::vector<std::string_view> keys() const;
  /// The table under `key`, if there is one.
  std::optional<section> inner(std::string_view key);

  bool has(std::string_view key) const { return find(key) != nullptr; }
  /// The last part of the name.
  const std::string& key() const noexcept { return key_; }
  /// "inboxctl.toml:12", of a key or of the section itself.
  std::string where(std::string_view key = {}) const;

  /// Keeps a fault, placed at `key`, or at the section when it lacks that.
  void refuse(std::string_view key, std::string why,
              errc code = errc::invalid_setting);
  /// Keeps the fault of an inner section.
  void take(expected<void> of_inner);

  /// @returns the first fault, or a key that was not asked for.
  expected<void> finish() const;

private:
  const node* find(std::string_view key) const;
  const node* ask(std::string_view key);
  std::uint32_t line(std::string_view key) const;
  std::string named(std::string why) const;
  expected<void> check_keys() const;

  const std::string* file_;
  std::string name_;
  std::string key_;
  const node::members* members_;
  std::uint32_t line_;
  std::vector<std::string_view> legal_;
  std::optional<failure> fault_;
};

} // namespace inbox::settings
