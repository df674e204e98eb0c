# The counters of workerd_counter.mjs, each in its own SQLite file. workerd.mjs
# names the folder of those files.
using Workerd = import "/workerd/workerd.capnp";

const config :Workerd.Config = (
  services = [
    (name = "counters", worker = .counters),
    (name = "storage", disk = (writable = true)),
    # Replaces the default service of this name, so that no address is reachable.
    (name = "internet", network = (allow = [])),
  ],
  sockets = [(name = "http", address = "127.0.0.1:0", http = (), service = "counters")],
);

const counters :Workerd.Worker = (
  compatibilityDate = "2026-01-01",
  modules = [(name = "counter", esModule = embed "workerd_counter.mjs")],
  bindings = [(name = "counters", durableObjectNamespace = "Counter")],
  durableObjectNamespaces = [
    (className = "Counter", uniqueKey = "counters", enableSql = true, preventEviction = true),
  ],
  durableObjectStorage = (localDisk = "storage"),
);
