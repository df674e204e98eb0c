// [producer]
#pragma once

#include "mails.hpp"

struct order {
  std::int64_t id = 0;
  std::string customer;
  std::string item;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(order, id, customer, item)
};

inline order place_order(pqxx::work& tx, const std::string& customer,
                         const std::string& item) {
  inbox::or_exit(mails.enqueue(tx, {.to = customer, .text = "you ordered a " + item}));
  const auto rows = tx.exec("INSERT INTO orders (customer, item) VALUES ("
                            + tx.quote(customer) + ", " + tx.quote(item)
                            + ") RETURNING id");
  return {.id = rows[0][0].as<std::int64_t>(), .customer = customer, .item = item};
}
// [producer]

// [handler]
struct payment {
  std::int64_t order_id = 0;
  int cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(payment, order_id, cents)
};

inline const inbox::job_queue<payment> payments{"payments"};

inline void book_payment(const payment& job, inbox::transaction<inbox::postgres_db>& tx) {
  inbox::postgres::exec_prepared(tx, "UPDATE orders SET paid = paid + $1 WHERE id = $2",
                                 job.cents, job.order_id);
}
// [handler]
