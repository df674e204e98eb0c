// A libpqxx transaction as a target.

#include <pqxx/except>

#include "inbox/postgres/caller.hpp"
#include "inbox/postgres/errors.hpp"
#include "inbox/postgres/signal.hpp"
#include "inbox/statements/insertion.hpp"

namespace inbox::postgres {

namespace {

/// What the server says, without the detail, which may quote a row.
failure failure_of(const std::exception& e, const std::string& sqlstate) {
  std::string_view text{e.what()};
  text = text.substr(0, text.find('\n'));
  if (const auto at = text.find(":  "); at != std::string_view::npos)
    text.remove_prefix(at + 3);
  return failure{classify(sqlstate, text), std::string{text}}.with_native(
    sqlstate);
}

/// Turns the exceptions of libpqxx into failures. In libpqxx 6, a conflict has
/// no SQLSTATE.
template <class F>
auto guarded(F call) -> decltype(call()) {
  try {
    return call();
  } catch (const pqxx::broken_connection& e) {
    return refuse(errc::connection_lost, scrub(e.what(), {}));
  } catch (const pqxx::serialization_failure& e) {
    return std::unexpected(failure_of(e, "40001"));
  } catch (const pqxx::deadlock_detected& e) {
    return std::unexpected(failure_of(e, "40P01"));
  } catch (const pqxx::sql_error& e) {
    return std::unexpected(failure_of(e, std::string{e.sqlstate()}));
  } catch (const std::exception& e) {
    return refuse(errc::statement, scrub(e.what(), {}));
  }
}

text_result to_text_result(const pqxx::result& found) {
  text_result result;
  for (const auto& row : found) {
    auto& cells = result.rows.emplace_back();
    for (const auto& cell : row)
      cells.emplace_back(cell.c_str(), cell.size());
  }
  if (!found.empty())
    result.first_type = found.column_type(0);
  return result;
}

class pqxx_caller final : public caller_connection {
public:
  explicit pqxx_caller(pqxx::transaction_base& transaction)
    : transaction_{transaction} {}

  bool commits_each() const override {
    return dynamic_cast<const pqxx::dbtransaction*>(&transaction_) == nullptr;
  }

  std::string transaction_advice() const override {
    return "pqxx::nontransaction is not one; use pqxx::work";
  }

  bool belongs_to(void* client) const override {
    return &static_cast<pqxx::transaction_base*>(client)->conn()
           == &transaction_.conn();
  }

private:
  static constexpr const char* name = "inbox_enqueue";

  /// Avoids `exec`, because libpqxx 6 aborts the transaction when that fails.
  expected<text_result> execute(const std::string& text, const texts& values,
                                reuse prepared) override {
    return guarded([&]() -> expected<text_result> {
      return to_text_result(prepared == reuse::yes
                              ? run_reusable(text, values)
                              : run_with(transaction_, text, values));
    });
  }

  expected<std::string> encoding() const override {
    return guarded([this]() -> expected<std::string> {
      return transaction_.conn().get_client_encoding();
    });
  }

  expected<void> deallocate() override {
    return guarded([this]() -> expected<void> {
      unprepare();
      return {};
    });
  }

  /// The server takes longer to parse an insert of 1,000 rows than to run it.
  pqxx::result run_reusable(const std::string& text, const texts& values) {
    if (text != last_text_) {
      unprepare();
      last_text_ = text;
      return run_with(transaction_, text, values);
    }
    if (!is_prepared_)
      transaction_.conn().prepare(name, text);
    is_prepared_ = true;
    return run_prepared(transaction_, name, values);
  }

  void unprepare() {
    if (is_prepared_)
      transaction_.conn().unprepare(name);
    is_prepared_ = false;
  }

  pqxx::transaction_base& transaction_;
  std::string last_text_;
  bool is_prepared_ = false;
};

} // namespace

expected<row_id> detail::enqueue(pqxx::transaction_base& in, const table& to,
                                 const new_rows& row, enqueue_options how) {
  pqxx_caller caller{in};
  return insert_row(caller, to, row, how);
}

expected<std::vector<row_id>> detail::enqueue_many(pqxx::transaction_base& in,
                                                   const table& to,
                                                   const new_rows& rows,
                                                   enqueue_options how) {
  pqxx_caller caller{in};
  return insert_rows(caller, to, rows, how);
}

expected<row_id> enqueue(pqxx::transaction_base& in, const subscription& queue,
                         const new_row& row, enqueue_options how,
                         time_point now) {
  return detail::enqueue(in, queue.description, rows_of(queue, {&row, 1}, now),
                         how)
    .transform_error(naming(queue));
}

expected<std::vector<row_id>> enqueue_many(pqxx::transaction_base& in,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           enqueue_options how,
                                           time_point now) {
  return detail::enqueue_many(in, queue.description, rows_of(queue, rows, now),
                              how)
    .transform_error(naming(queue));
}

expected<signal_result> send_signal(pqxx::transaction_base& transaction,
                                    const subscription& queue,
                                    const job_signal& signal, time_point now) {
  pqxx_caller caller{transaction};
  return insert_signal(caller, queue, signal, now);
}

} // namespace inbox::postgres
