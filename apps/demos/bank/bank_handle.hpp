#pragma once

// What a CAF node needs to send requests to the accounts.

#include <caf/all.hpp>

#include "bank.hpp"

// [types]
#include "inbox/actors/durable_handle.hpp"

auto inspect(auto& f, deposit& x) { return inbox::inspect_fields(f, "deposit", x.cents); }
auto inspect(auto& f, transfer& x) { return inbox::inspect_fields(f, "transfer", x.to, x.cents); }
auto inspect(auto& f, balance& x) { return inbox::inspect_fields(f, "balance", x.cents); }

CAF_BEGIN_TYPE_ID_BLOCK(bank, caf::first_custom_type_id)
  CAF_ADD_TYPE_ID(bank, (deposit))
  CAF_ADD_TYPE_ID(bank, (transfer))
  CAF_ADD_TYPE_ID(bank, (balance))
CAF_END_TYPE_ID_BLOCK(bank)

using bank_handle = inbox::durable_handle<decltype(accounts)>;
// [types]
