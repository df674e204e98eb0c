#include "inbox/postgres/c_api.hpp"

#include "inbox/postgres/caller.hpp"
#include "inbox/postgres/errors.hpp"
#include "inbox/postgres/link.hpp"
#include "inbox/statements/insertion.hpp"

namespace inbox::postgres {

namespace {

text_result to_text_result(const PGresult* found) {
  text_result result;
  for (int row = 0; row < PQntuples(found); ++row) {
    auto& cells = result.rows.emplace_back();
    for (int column = 0; column < PQnfields(found); ++column)
      cells.emplace_back(PQgetvalue(found, row, column));
  }
  if (!result.rows.empty())
    result.first_type = PQftype(found, 0);
  return result;
}

class libpq_caller final : public caller_connection {
public:
  explicit libpq_caller(PGconn* handle)
    : handle_{handle},
      commits_each_{PQtransactionStatus(handle) == PQTRANS_IDLE} {}

  bool commits_each() const override { return commits_each_; }

  std::string transaction_advice() const override {
    return "none is open on this PGconn; run BEGIN first";
  }

private:
  expected<text_result> execute(const std::string& text, const texts& values,
                                reuse prepared) override {
    if (auto ready = check_ready(); !ready)
      return std::unexpected(std::move(ready).error());
    const auto result = send(text, values, prepared);
    const auto status = PQresultStatus(result.get());
    if (status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK)
      return to_text_result(result.get());
    if (!result)
      return refuse(errc::connection_lost, scrub(PQerrorMessage(handle_), {}));
    return std::unexpected(postgres::failure_of(result.get(), {}));
  }

  expected<std::string> encoding() const override {
    const auto* name = PQparameterStatus(handle_, "client_encoding");
    return name ? name : "UTF8";
  }

  /// libpq would discard the results that the caller has not read yet.
  expected<void> check_ready() const {
    if (handle_ == nullptr)
      return refuse(errc::invalid_setting, "the PGconn is null; connect first");
    if (PQtransactionStatus(handle_) == PQTRANS_ACTIVE
        || PQpipelineStatus(handle_) != PQ_PIPELINE_OFF)
      return refuse(errc::invalid_setting,
                    "the PGconn has unread results or is in pipeline mode; "
                    "finish that first, or use insert_statement");
    return {};
  }

  /// The last statement is still prepared, as the unnamed one. Behind a pooler,
  /// that holds only within a transaction.
  result_ptr send(const std::string& text, const texts& values,
                  reuse prepared) {
    std::vector<const char*> pointers;
    for (const auto& one : values)
      pointers.push_back(one ? one->c_str() : nullptr);
    const auto count = static_cast<int>(pointers.size());
    if (prepared == reuse::yes && !commits_each_ && text == last_text_)
      return result_ptr{PQexecPrepared(handle_, "", count, pointers.data(),
                                       nullptr, nullptr, 0)};
    last_text_ = text;
    return result_ptr{PQexecParams(handle_, text.c_str(), count, nullptr,
                                   pointers.data(), nullptr, nullptr, 0)};
  }

  PGconn* handle_;
  bool commits_each_;
  std::string last_text_;
};

} // namespace

expected<row_id> detail::enqueue(PGconn* handle, const table& target,
                                 const new_rows& row, enqueue_options options) {
  libpq_caller caller{handle};
  return insert_row(caller, target, row, options);
}

expected<std::vector<row_id>> detail::enqueue_many(PGconn* handle,
                                                   const table& target,
                                                   const new_rows& rows,
                                                   enqueue_options options) {
  libpq_caller caller{handle};
  return insert_rows(caller, target, rows, options);
}

expected<signal_result> detail::send_signal(PGconn* handle,
                                            const subscription& queue,
                                            const job_signal& signal) {
  libpq_caller caller{handle};
  return insert_signal(caller, queue, signal, host_now());
}

expected<row_id> enqueue(PGconn* handle, const subscription& queue,
                         const new_row& row, enqueue_options options,
                         time_point now) {
  return detail::enqueue(handle, queue.description,
                         rows_of(queue, {&row, 1}, now), options)
    .transform_error(naming(queue));
}

expected<std::vector<row_id>> enqueue_many(PGconn* handle,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           enqueue_options options,
                                           time_point now) {
  return detail::enqueue_many(handle, queue.description,
                              rows_of(queue, rows, now), options)
    .transform_error(naming(queue));
}

} // namespace inbox::postgres
