#pragma once

#include "inbox/admin/mail.hpp"

#include "command.hpp"

namespace inboxctl {

struct mail_arguments {
  std::string queue;
  std::optional<std::string> id;
  bool is_by_key = false;
  bool is_actor = false; ///< `id` is exactly a durable actor's key.
  inbox::mail_options listing;
  inbox::set_aside_options aside;
  std::optional<std::int64_t> resend;
  std::optional<std::int64_t> discard;
  std::string topic;
  bool sets_hanging_aside = false;
  bool resends_all = false;
  bool with_told = false;
  bool dry_run = false;
};

/// Declares --limit, --after and --error.
void add_mail_filters(CLI::App& command, inbox::mail_options& listing);

/// Declares --dry-run and --with-told, which need the option `resend_all`.
void add_resend_options(CLI::App& command, mail_arguments& given,
                        const std::string& resend_all);

/// Makes the change that the arguments name, or else lists the messages.
inbox::expected<exit_code> run_mail(const mail_arguments& given,
                                    const surroundings& with);

} // namespace inboxctl
