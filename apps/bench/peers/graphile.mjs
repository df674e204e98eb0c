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
const producer = await graphile.makeWorkerUtils(common);
const run = new Run();
await graphile.run({ ...common, taskList: { jobs: run.handle }, preset: { worker: options.tuned ? tuned : {} } });
if (load === "paced") await run.paced((job) => producer.addJob("jobs", job));
else await run.batches((jobs) => producer.addJobs(jobs.map((payload) => ({ identifier: "jobs", payload }))));
