// The actions that end or delete a job or an actor. They stand below its dialog's
// content, away from the actions that repair it.

import {cancelAction, changeJobs} from "./actions.js";
import {erase} from "./erase.js";
import {stateOf} from "./job_parts.js";
import {button, element} from "./words.js";

/**
 * @param {string} id
 * @param {string} label
 * @param {string} effect
 * @param {() => Promise<void>} onclick
 */
const dangerRow = (id, label, effect, onclick) => element("div", {"data-key": id},
  element("p", {id: `${id}-effect`}, effect),
  button({id, class: "danger", "aria-describedby": `${id}-effect`}, label, onclick));

/**
 * @param {import("./mail_actions.js").View & {onErase: () => void}} view
 * @param {import("./job_parts.js").Queue} queue
 * @param {import("./job_parts.js").Job} job
 */
export function dangerZone(view, queue, job) {
  const [label, effect] = job.is_actor
    ? ["Remove", "Ends the actor: the next message starts an empty one. Its state and mail stay stored until they are pruned."]
    : ["Cancel", queue.features.keeps_finished ? "Ends the job without another attempt. It stays stored until it is pruned."
                                               : "Deletes the job without another attempt."];
  const cancelRow = dangerRow("cancel-job", label, effect, async () => {
    if (await changeJobs(cancelAction, queue, [job], view.status))
      view.onChange();
  });
  const data = job.is_actor ? "the actor's state, timers, mail and replies" : "the job with its payload, result, steps and mail";
  const eraseRow = dangerRow("erase-job", "Erase", `Deletes ${data} for good.`, async () => {
    if (await erase(view, job))
      view.onErase();
  });
  return [element("h3", {}, "Dangerous actions"), cancelAction.states.includes(stateOf(job)) ? cancelRow : "", eraseRow];
}
