// DBOS workflows of three steps, started directly and not through a queue.
import { Run, fromNodePath, url } from "./load.mjs";

const { DBOS } = fromNodePath("@dbos-inc/dbos-sdk");
const workflow = DBOS.registerWorkflow(async () => {
  for (const name of ["one", "two", "three"]) await DBOS.runStep(async () => 1, { name });
}, { name: "three_steps" });
DBOS.setConfig({
  name: "bench",
  systemDatabaseUrl: url,
  systemDatabasePoolSize: 16,
  runAdminServer: false,
  enableOTLP: false,
  logLevel: "error",
});
await DBOS.launch();
await new Run().requests(workflow);
