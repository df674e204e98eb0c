#pragma once

// Part of "inbox/actors/caf.hpp", which includes it: what an actor system is
// given before it exists.

#include <string>

#pragma push_macro("slots") // a macro in Qt, and a name in CAF
#undef slots
#include <caf/actor_system_config.hpp>
#include <caf/config.hpp>

#if CAF_MAJOR_VERSION == 0
#include <caf/atom.hpp>
#endif
#pragma pop_macro("slots")

namespace inbox::actors {

/// Lets a system run its actors on one thread that sleeps between them. CAF's
/// default is several, which look for work at one another's.
inline void share_one_thread(caf::actor_system_config& config) {
#if CAF_MAJOR_VERSION > 0
  config.set("caf.scheduler.policy", "sharing");
  config.set("caf.scheduler.max-threads", std::size_t{1});
#else
  config.set("scheduler.policy", caf::atom("sharing"));
  config.set("scheduler.max-threads", std::size_t{1});
#endif
}

/// Gives a system one of CAF's modules.
template <class Module>
void load(caf::actor_system_config& config) {
#if CAF_MAJOR_VERSION > 0
  Module::init_global_meta_objects();
#endif
  config.load<Module>();
}

/// What the loaded module `openssl` shows of itself, and wants of others. Files
/// in PEM form.
inline void set_certificates(caf::actor_system_config& config,
                             const std::string& own, const std::string& key,
                             const std::string& authority) {
#if CAF_MAJOR_VERSION > 0
  config.set("caf.openssl.certificate", own);
  config.set("caf.openssl.key", key);
  config.set("caf.openssl.cafile", authority);
#else
  config.openssl_certificate = own;
  config.openssl_key = key;
  config.openssl_cafile = authority;
#endif
}

} // namespace inbox::actors
