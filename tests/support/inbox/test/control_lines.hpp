#pragma once

#include "inbox/statements/driver.hpp"
#include "inbox/store/control_table.hpp"

namespace inbox::test {

/// A database with nothing but a control table, and what it was asked.
struct control_lines {
  bool is_there = true;
  std::optional<failure> refuses{}; ///< to read the table
  std::vector<control_line> lines{};
  time_point now = host_now();
  int lookups = 0; ///< whether the table is there
  int reads = 0;

  expected<execution> execute(std::string_view text) {
    const bool is_lookup = text == "lookup";
    ++(is_lookup ? lookups : reads);
    if (!is_lookup && refuses)
      return std::unexpected(*refuses);
    row_set::builder rows{{"kind", "name", "value"}};
    if (is_lookup && is_there)
      for (int i = 0; i < 3; ++i)
        rows.add(value_view::of(std::int64_t{1}));
    if (!is_lookup)
      for (const auto& l : lines)
        for (const auto& text : {l.kind, l.name, l.value})
          rows.add(value_view::text(text));
    return execution{std::move(rows).finish(), 0};
  }
};

struct control_lines_dialect final : dialect {
  std::string_view name() const noexcept override { return "lines"; }
  std::string quote(std::string_view s) const override {
    return std::string{s};
  }
  std::string placeholder(std::size_t) const override { return "?"; }
  std::string table_lookup(const table_name&) const override {
    return "lookup";
  }
  // None of these is asked for.
  expected<shared_statements> build(const subscription& s) const override {
    return std::make_shared<const statement_set>(s);
  }
  expected<statement> insert(const table&, std::span<const std::uint16_t>,
                             std::size_t) const override {
    return statement{};
  }
  std::size_t insert_limit(std::size_t) const noexcept override { return 1; }
  expected<std::string> ddl(const subscription&) const override { return ""; }
};

class control_lines_connection final : public connection {
public:
  explicit control_lines_connection(control_lines& in) : in_{in} {}

  expected<execution> execute(std::string_view text,
                              std::span<const value>) override {
    return in_.execute(text);
  }
  // None of these is asked for.
  expected<server_facts> open() override { return server_facts{}; }
  expected<void> prepare(const shared_statements&) override { return {}; }
  trip_result run(const trip&, time_point) override { return {}; }
  expected<void> begin() override { return {}; }
  expected<void> commit() override { return {}; }
  void roll_back() noexcept override {}
  expected<time_point> clock() override { return in_.now; }
  bool is_lost() const noexcept override { return false; }
  void interrupt() noexcept override {}

private:
  control_lines& in_;
};

class lines_database final : public database {
public:
  explicit lines_database(control_lines& in) : in_{in} {}
  const dialect& speaks() const noexcept override { return speaks_; }
  std::unique_ptr<connection> connect() const override {
    return std::make_unique<control_lines_connection>(in_);
  }
  const std::string& description() const noexcept override { return name_; }

private:
  control_lines& in_;
  control_lines_dialect speaks_;
  std::string name_ = "lines";
};

} // namespace inbox::test
