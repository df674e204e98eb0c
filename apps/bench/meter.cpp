#include "meter.hpp"

#include <algorithm>
#include <ctime>
#include <fstream>
#include <print>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include <sys/resource.h>
#include <unistd.h>

#include "process_tree.hpp"

namespace bench {

namespace {

using in_seconds = std::chrono::duration<double>;

meter::clock::duration to_duration(double seconds) {
  return std::chrono::round<meter::clock::duration>(in_seconds{seconds});
}

double machine_cpu() {
  std::string label;
  double user = 0, nice = 0, system = 0, idle = 0, disk = 0, irq = 0, soft = 0;
  std::ifstream{"/proc/stat"} >> label >> user >> nice >> system >> idle >> disk
    >> irq >> soft;
  return (user + nice + system + irq + soft)
         / static_cast<double>(sysconf(_SC_CLK_TCK));
}

void print_figure(std::string_view name, double value) {
  if (value > 0)
    std::print(" {}={:.{}f}", name, value, value < 100 ? 2 : 0);
}

} // namespace

cpu_times cpu_times::now(int server_pid) {
  const auto server = family_cpu(server_pid).value_or(inbox::duration{});
  return {.library = static_cast<double>(std::clock()) / CLOCKS_PER_SEC,
          .server = in_seconds{server}.count(),
          .total = machine_cpu()};
}

cpu_times cpu_times::since(const cpu_times& start) const {
  return {.library = library - start.library,
          .server = server - start.server,
          .total = total - start.total};
}

int measurement::report() {
  if (delays.empty()) {
    std::print(stderr, "no work ended after the warm-up\n");
    return 1;
  }
  std::ranges::sort(delays);
  const auto count = static_cast<double>(delays.size());
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  std::print("per_second={:.0f}", count / seconds);
  print_figure("ms", delays[delays.size() / 2] * 1e3);
  print_figure("memory_mb", static_cast<double>(usage.ru_maxrss) / 1024);
  print_figure("library_us", cpu.library * 1e6 / count);
  print_figure("server_us", cpu.server * 1e6 / count);
  print_figure("total_us", cpu.total * 1e6 / count);
  print_figure("claims", static_cast<double>(claims) / count);
  std::print("\n");
  return 0;
}

meter::meter(const meter_settings& settings)
  : start_{clock::now() + to_duration(settings.warm_up)},
    end_{start_ + to_duration(settings.seconds)},
    cpu_{std::async(std::launch::async, &meter::measure_cpu, this,
                    settings.server_pid)} {}

void meter::await_warm_up() const {
  std::this_thread::sleep_until(start_);
}

void meter::await_end() const {
  std::this_thread::sleep_until(end_);
}

void meter::on_done(clock::time_point sent) {
  ++done_;
  const auto now = clock::now();
  if (now <= start_ || now >= end_)
    return;
  const std::lock_guard lock{mutex_};
  delays_.push_back(in_seconds{now - sent}.count());
}

measurement meter::finish() {
  const auto cpu = cpu_.get();
  const std::lock_guard lock{mutex_};
  return {.seconds = in_seconds{end_ - start_}.count(),
          .delays = std::exchange(delays_, {}),
          .cpu = cpu};
}

cpu_times meter::measure_cpu(int server_pid) const {
  await_warm_up();
  const auto start = cpu_times::now(server_pid);
  await_end();
  return cpu_times::now(server_pid).since(start);
}

} // namespace bench
