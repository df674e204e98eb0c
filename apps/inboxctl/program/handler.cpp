#include "program/handler.hpp"

#include "json_text.hpp"
#include "program/answer.hpp"
#include "program/batch_answer.hpp"
#include "program/call.hpp"

namespace inboxctl {

using inbox::errc;
using inbox::handled;
using inbox::shared_delivery;

namespace {

using shared_signal = std::shared_ptr<const inbox::stop_signal>;

/// What both kinds of handlers do.
class runner {
public:
  runner(program what, std::shared_ptr<spawner> spawns, inbox::log_sink log,
         std::stop_token stopping)
    : what_{std::move(what)},
      spawns_{std::move(spawns)},
      log_{std::move(log)},
      stopping_{std::move(stopping)},
      starts_{std::make_shared<outage>(log_)} {}

  handled run(const inbox::delivery& d, inbox::context& ctx) const {
    if (!starts_->may_start(ctx.stopping()) || d.has_expired(inbox::host_now()))
      return not_tried();
    auto answer = run_now(d, ctx);
    look_for_outage(d, answer);
    return answer;
  }

  std::vector<handled> run(std::span<const shared_delivery> rows,
                           const shared_signal& signal) const {
    if (!starts_->may_start(signal->token())
        || std::ranges::any_of(rows, [](const auto& job) {
             return job->has_expired(inbox::host_now());
           }))
      return std::vector<handled>(rows.size(), not_tried());
    auto answers = run_now(rows, signal);
    for (const auto& answer : answers)
      look_for_outage(*rows[0], answer);
    return answers;
  }

private:
  static handled not_tried() {
    return inbox::refuse(errc::not_started, "the program does not start");
  }

  void look_for_outage(const inbox::delivery& d, const handled& answer) const {
    if (!answer && answer.error().code() == errc::not_started)
      starts_->begin(d.of().name, answer.error().message());
  }

  handled run_now(const inbox::delivery& d, inbox::context& ctx) const {
    const auto headers = what_.headers ? what_.headers(d) : call_headers(d);
    const auto input = describe_delivery(d, ctx, &headers);
    if (!input)
      return std::unexpected{input.error()};
    const program_call call{d.of(),       d.id().to_display(), log_,
                            ctx.signal(), stopping_,           *starts_};
    auto ran = call.run(what_, *input, *spawns_);
    if (!ran)
      return std::unexpected{std::move(ran.error())};
    auto answer = read_answer(ran->end);
    if (!answer.warning.empty())
      call.warn(answer.warning);
    return std::move(answer.means);
  }

  /// Rows that do not read are answered here and left out.
  std::vector<handled> run_now(std::span<const shared_delivery> rows,
                               const shared_signal& signal) const {
    std::vector<handled> answers(rows.size(), handled{inbox::ack()});
    std::vector<std::size_t> places;
    std::vector<std::string> items;
    for (std::size_t i = 0; i < rows.size(); ++i)
      if (auto item = describe_item(*rows[i])) {
        places.push_back(i);
        items.push_back(std::move(*item));
      } else {
        answers[i] = std::unexpected{std::move(item.error())};
      }
    if (items.empty())
      return answers;
    const auto means = run_items(rows, places, items, *signal);
    for (std::size_t i = 0; i < places.size(); ++i)
      answers[places[i]] = means[i];
    return answers;
  }

  std::vector<handled> run_items(std::span<const shared_delivery> rows,
                                 const std::vector<std::size_t>& places,
                                 const std::vector<std::string>& items,
                                 const inbox::stop_signal& signal) const {
    const auto all = [&](handled one) {
      return std::vector<handled>(items.size(), one);
    };
    std::string ids;
    for (const auto place : places)
      ids += (ids.empty() ? "" : ",") + rows[place]->id().to_display();
    const auto& of = rows[0]->of();
    const auto input = describe_batch(of.name, items);
    if (!input)
      return all(std::unexpected{input.error()});
    const program_call call{of,     std::move(ids), log_,
                            signal, stopping_,      *starts_};
    auto ran = call.run(what_, *input, *spawns_, true);
    if (!ran)
      return all(std::unexpected{std::move(ran.error())});
    auto answer = read_batch_answer(*ran, items.size());
    if (!answer.warning.empty())
      call.warn(answer.warning);
    return std::move(answer.means);
  }

  program what_;
  std::shared_ptr<spawner> spawns_;
  inbox::log_sink log_;
  std::stop_token stopping_;
  std::shared_ptr<outage> starts_;
};

} // namespace

inbox::handler program_handler(program what, std::shared_ptr<spawner> spawns,
                               inbox::log_sink log, std::stop_token stopping) {
  return
    [by = runner{std::move(what), std::move(spawns), std::move(log),
                 std::move(stopping)}](
      const inbox::delivery& d, inbox::context& ctx) { return by.run(d, ctx); };
}

inbox::batch_handler program_batch_handler(program what,
                                           std::shared_ptr<spawner> spawns,
                                           inbox::log_sink log,
                                           std::stop_token stopping) {
  return {[by = runner{std::move(what), std::move(spawns), std::move(log),
                       std::move(stopping)}](
            std::span<const shared_delivery> rows,
            const shared_signal& signal) { return by.run(rows, signal); }};
}

} // namespace inboxctl
