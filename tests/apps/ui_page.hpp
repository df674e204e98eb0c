#pragma once

#include "inbox/test/unit.hpp"

#include <csignal>

#include <httplib.h>

#include "user.hpp"

namespace inbox::test {

/// Runs `inboxctl ui` on the queues of a place, and sends it requests.
class page {
public:
  using json = nlohmann::json;

  explicit page(const place& at, std::vector<std::string> options = {}) {
    options.insert(options.begin(), {"ui", "--listen", "0"});
    run_ = at.start(options);
    const std::string before = "open http://127.0.0.1:";
    const auto is_open = [&] { return run_->out().ends_with("\n"); };
    if (!eventually(is_open) || !run_->out().starts_with(before))
      CAF_FAIL("it is not open: " << run_->out() << run_->err());
    const auto line = run_->out();
    port_ = std::stoi(line.substr(before.size()));
    const auto mark = line.find("#token=") + 7;
    token_ = line.substr(mark, line.size() - mark - 1);
  }

  httplib::Result get(const std::string& path,
                      const httplib::Headers& with = {}) const {
    return httplib::Client{"127.0.0.1", port_}.Get(path, with);
  }

  /// The response of an API route. The test fails unless its status is 200.
  json read(const std::string& path) const {
    const auto answer = get("/api/" + path);
    if (!answer || answer->status != 200)
      CAF_FAIL(path << ": " << (answer ? answer->body : "no answer"));
    return json::parse(answer->body);
  }

  httplib::Result post(const std::string& path, const json& what,
                       httplib::Headers with) const {
    return httplib::Client{"127.0.0.1", port_}.Post(
      "/api/" + path, with, what.dump(), "application/json");
  }

  httplib::Headers with_token() const {
    return {{"Authorization", "Bearer " + token_}};
  }

  /// Waits until the first queue satisfies `holds`, and returns it.
  template <class F>
  json until(F holds) const {
    json seen;
    const bool has_come = eventually([&] {
      seen = read("queues")["queues"][0];
      return seen["now"].is_object() && holds(seen);
    });
    CAF_MESSAGE(seen.dump());
    CAF_CHECK(has_come);
    return seen;
  }

  /// The ids of the rows in a state.
  std::vector<std::string> rows(const std::string& of) const {
    std::vector<std::string> ids;
    const auto told = read("rows?queue=" + of);
    for (const auto& row : told["rows"])
      ids.push_back(row["id"]);
    return ids;
  }

  /// The ids that a search finds, page by page.
  std::vector<std::string> search(const std::string& query,
                                  int page_size = 2) const {
    std::vector<std::string> ids;
    std::string cursor;
    do {
      const auto found = read("jobs?queue=" + query
                              + "&limit=" + std::to_string(page_size)
                              + "&cursor=" + cursor);
      for (const auto& job : found["jobs"])
        ids.push_back(job["id"]);
      cursor = found["next"];
    } while (!cursor.empty());
    return ids;
  }

  /// The response to a change that is made with the token.
  json change(const std::string& path, const json& ids) const {
    return json::parse(post(path, {{"ids", ids}}, with_token())->body);
  }

  std::string log() const { return run_->err(); }

  finished end() {
    run_->send(SIGTERM);
    return run_->wait();
  }

private:
  std::unique_ptr<under_way> run_;
  int port_ = 0;
  std::string token_;
};

} // namespace inbox::test
