// graphile-worker. --tuned turns on its local queue and batched completion.
import { Run, load, options, fromNodePath, url } from "./load.mjs";

const graphile = fromNodePath("graphile-worker");
const common = { connectionString: url, logger: new graphile.Logger(() => () => {}) };
const tuned = {
  concurrentJobs: 24,
  maxPoolSize: 25,
  localQueue: { size: 500 },
  completeJobBatchDelay: 0,
  failJobBatchDelay: 0,
};
// Jobs that arrive one by one form batches only if the worker waits.
if (load === "transactions") {
  const localQueue = { size: 500, refetchDelay: { durationMs: 50, threshold: 499 } };
  Object.assign(tuned, { localQueue, completeJobBatchDelay: 250 });
}
const producer = await graphile.makeWorkerUtils(common);
const run = new Run();
await graphile.run({ ...common, taskList: { jobs: run.handle }, preset: { worker: options.tuned ? tuned : {} } });
const addJob = { name: "add_job", text: "SELECT 1 FROM graphile_worker.add_job('jobs', $1::json)" };
if (load === "transactions") await run.transactions((client, job) => client.query(addJob, [job]));
else if (load === "paced") await run.paced((job) => producer.addJob("jobs", job));
else await run.batches((jobs) => producer.addJobs(jobs.map((payload) => ({ identifier: "jobs", payload }))));
