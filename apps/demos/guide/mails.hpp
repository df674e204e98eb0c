// [file]
#pragma once

#include <iostream>
#include <syncstream>

#include "inbox/inbox.hpp"
#include "inbox/postgres/jobs.hpp"

using namespace std::chrono_literals;

struct mail {
  std::string to;
  std::string text;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(mail, to, text)
};

inline const inbox::job_queue<mail> mails{"mails"};

inline void send_mail(const mail& job) {
  std::osyncstream{std::clog} << "mail to " << job.to << ": " << job.text << '\n';
}
// [file]
