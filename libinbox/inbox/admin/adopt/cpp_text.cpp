// A plan as a C++ struct with its description.

#include "inbox/admin/adopt/planner.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox::adopt {

namespace {

/// Keywords, common macros, and the names that the generated code uses.
constexpr std::string_view reserved_names
  = " alignas alignof and and_eq asm assert auto bitand bitor bool break case "
    "catch char char16_t char32_t char8_t class co_await co_return co_yield "
    "compl concept const const_cast consteval constexpr constinit continue "
    "decltype default delete do double dynamic_cast else enum errno explicit "
    "export extern false float for friend goto if inbox int linux long mutable "
    "namespace new noexcept not not_eq nullptr operator or or_eq private "
    "protected public register reinterpret_cast requires return short signed "
    "sizeof static static_assert static_cast std stderr stdin stdout struct "
    "switch template this thread_local throw true try typedef typeid typename "
    "typeof union unix unsigned using virtual void volatile wchar_t while xor "
    "xor_eq ";

/// Lower-case ASCII with single underscores between the words.
std::string cpp_identifier(std::string_view name) {
  std::string text;
  for (const unsigned char c : name)
    if (c < 0x80 && std::isalnum(c) != 0)
      text += ascii_lower(static_cast<char>(c));
    else if (!text.empty() && text.back() != '_')
      text += '_';
  if (text.ends_with('_'))
    text.pop_back();
  if (text.empty() || std::isdigit(static_cast<unsigned char>(text[0])) != 0)
    text.insert(0, "field");
  const bool is_reserved = reserved_names.find(" " + text + " ")
                           != reserved_names.npos;
  return is_reserved ? text + "_value" : text;
}

/// Octal escapes have a fixed length, so the next character cannot extend one.
std::string cpp_literal(std::string_view text) {
  std::string literal = "\"";
  for (const unsigned char c : text) {
    if (c < 0x20 || c >= 0x7f) {
      literal += '\\';
      for (const int shift : {6, 3, 0})
        literal += static_cast<char>('0' + ((c >> shift) & 7));
      continue;
    }
    if (c == '"' || c == '\\' || (c == '?' && literal.back() == '?'))
      literal += '\\';
    literal += static_cast<char>(c);
  }
  return literal + '"';
}

/// Empty for a type that no member can hold.
std::string_view member_type(column_type type) {
  switch (type) {
    case column_type::integer: return "std::int64_t";
    case column_type::real: return "double";
    case column_type::boolean: return "bool";
    case column_type::text:
    case column_type::json: return "std::string";
    case column_type::bytes: return "std::vector<std::byte>";
    case column_type::time: return "inbox::time_point";
    case column_type::unknown: break;
  }
  return {};
}

/// The roles that only the library uses need no member.
bool needs_member(column_role role) {
  using enum column_role;
  return role == id || role == group || role == partition_key
         || role == unique_key || role == payload || role == data;
}

class cpp_writer {
public:
  explicit cpp_writer(const plan& proposed)
    : plan_(proposed),
      struct_name_{cpp_identifier(proposed.table.name() + "_row")},
      taken_names_{struct_name_} {}

  std::string write() && {
    for (const auto& column : plan_.columns)
      add_column(column);
    add_settings();
    return concat({"#pragma once\n\n#include \"inbox/describe.hpp\"\n\nstruct ",
                   struct_name_, " {\n", members_,
                   "};\n\nconsteval auto inbox_table(std::type_identity<",
                   struct_name_, ">) {\n  using namespace inbox::role;\n",
                   "  return inbox::describe<", struct_name_, ", ",
                   cpp_literal(plan_.table.qualified()), ">(\n    ", parts_,
                   ");\n}\n", serving_comment()});
  }

private:
  void add_part(const std::string& part) {
    append_item(parts_, part, ",\n    ");
  }

  void add_column(const planned_column& planned) {
    const auto& column = planned.described;
    const bool is_member = needs_member(column.role)
                           && !member_type(column.type).empty();
    if (!is_member && column.role == column_role::data) {
      members_ += concat({"  // Column ", cpp_literal(column.name),
                          " needs an inbox::column for its type.\n"});
      return;
    }
    add_part(concat({column.is_header ? "header" : to_string(column.role), "<",
                     is_member ? add_member(planned) : cpp_literal(column.name),
                     ">(", is_generated(column) ? "generated" : "", ")"}));
  }

  /// An insert writes the members that the user has filled in.
  static bool is_generated(const table_column& column) {
    return column.generated && !column.is_header;
  }

  /// @returns the template arguments that name the member and its column.
  std::string add_member(const planned_column& planned) {
    const auto& column = planned.described;
    auto name = cpp_identifier(column.name);
    for (int n = 2; std::ranges::count(taken_names_, name) > 0; ++n)
      name = concat({cpp_identifier(column.name), "_", std::to_string(n)});
    taken_names_.push_back(name);
    const auto type = member_type(column.type);
    const bool is_optional = planned.may_be_null
                             && column.role != column_role::group;
    members_ += concat({"  ", is_optional ? "std::optional<" : "", type,
                        is_optional ? "> " : " ", name, "{};\n"});
    return concat({"&", struct_name_, "::", name,
                   name == column.name ? "" : ", " + cpp_literal(column.name)});
  }

  void add_settings() {
    if (plan_.find(column_role::attempt) && plan_.attempts_from == 0)
      add_part("attempts_from<0>()");
    const auto* status = plan_.find(column_role::status);
    if (!status)
      return;
    std::string values;
    for (const auto& text : plan_.statuses)
      append_item(values, status->described.type == column_type::integer
                            ? std::to_string(to_integer(text).value_or(0))
                            : cpp_literal(text));
    add_part(concat({"status_values<", values, ">()"}));
  }

  std::string serving_comment() const {
    const auto settings = plan_.max_attempts
                            ? concat({", {.max_attempts = ",
                                      std::to_string(*plan_.max_attempts), "}"})
                            : "";
    std::string text = "\n// To serve it:\n";
    for (const auto& queue : plan_.queues)
      text += concat({"//   service.serve<", struct_name_, ">(",
                      cpp_literal(queue.name), ", handler", settings, ");\n"});
    return text;
  }

  const plan& plan_;
  std::string struct_name_;
  std::vector<std::string> taken_names_;
  std::string members_;
  std::string parts_;
};

} // namespace

std::string to_cpp(const plan& proposed) {
  return cpp_writer{proposed}.write();
}

} // namespace inbox::adopt
