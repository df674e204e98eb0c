#pragma once

// All that a CAF application needs beside its database's own headers: the
// service, job queues, workflows, durable actors, nodes, and the actors
// and handles that connect them to its actor system.

// First, because it decides what the others include.
#include "inbox/inbox.hpp"

#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/caf_reports.hpp"
#include "inbox/actors/durable_handle.hpp"
#include "inbox/actors/host_options.hpp"
#include "inbox/actors/inspected.hpp"
#include "inbox/actors/queue_actor.hpp"
#include "inbox/actors/service/signal_watch.hpp"
#include "inbox/actors/spawn_service.hpp"
#include "inbox/durable.hpp"
#include "inbox/job_queue.hpp"
#include "inbox/workflow.hpp"

// The component "nodes" is optional.
#if __has_include("inbox/actors/node_port.hpp")
#include "inbox/actors/front_node.hpp"
#include "inbox/actors/node_options.hpp"
#include "inbox/actors/node_port.hpp"
#include "inbox/actors/worker_node.hpp"
#endif
