// Jobs that return a result and report progress, and a job that runs when
// others have ended. Creates results.db in the current directory.

#include <algorithm>
#include <iostream>

#include "inbox/inbox.hpp"
#include "inbox/sqlite/jobs.hpp"

using namespace std::chrono_literals;

namespace {

// [handler]
inbox::outcome count_words(const std::string& page, inbox::context& about) {
  if (page.empty())
    return inbox::drop("the page is empty");
  about.report({.done = 0, .total = page.size(), .message = "counting"});
  return inbox::ack_with_json(std::ranges::count(page, ' ') + 1);
}
// [handler]

// [children]
inbox::outcome add_up(inbox::admin& admin, const inbox::delivery& job) {
  const auto pages = admin.children(job.of(), job.shared_id());
  if (!pages)
    return inbox::retry(pages.error().to_string());
  int words = 0;
  for (const auto& page : *pages)
    if (page.result)
      words += std::stoi(*page.result);
    else
      std::clog << "page " << page.id << ": " << page.error << '\n';
  return inbox::ack_with_json(words);
}
// [children]

void run_demo() {
  const auto pool = inbox::sqlite::pool("results.db", {.wal = true});
  inbox::or_exit(inbox::migrate(pool));
  const inbox::job_queue<std::string> pages{"pages"};
  const inbox::job_queue<std::string> books{"books"};
  inbox::service service{pool};
  service.serve(pages, count_words);
  service.serve(books, [pool](const std::string&, inbox::context& about) {
    inbox::admin reader{pool};
    return add_up(reader, about.job());
  });
  inbox::or_exit(service.start());

  // [wait]
  inbox::admin admin{pool};
  const auto page = inbox::or_exit(pages.enqueue(admin, "to be or not"));
  std::cout << inbox::or_exit(pages.wait<int>(admin, page, 30s)) << " words\n";
  // [wait]

  // [run after]
  const auto book = inbox::or_exit(books.enqueue_after(
    admin, "Hamlet", {pages.as_children({"to be", "", "or not to be"})}));
  // [run after]
  std::cout << inbox::or_exit(books.wait<int>(admin, book, 30s)) << " in all\n";
  inbox::or_exit(service.stop());
}

} // namespace

int main() {
  try {
    run_demo();
  } catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
  }
}
