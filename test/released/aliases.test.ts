import { expect, it } from "vitest";
import * as monitoring from "../../src/api/monitoring.ts";
import * as sim from "../../src/api/sim.ts";
import * as verify from "../../src/api/verify.ts";

/** Names of released versions, and what they are called today. */
it.each([
  ["weather", sim.weather, sim.runStorm],
  ["AlarmPost", monitoring.AlarmPost, monitoring.AlarmMonitor],
  ["dangers", monitoring.dangers, monitoring.actualBreaches],
  ["judge", monitoring.judge, monitoring.scoreRule],
  ["check", verify.check, verify.verify],
  ["verdict", verify.verdict, verify.verificationResult],
  ["verdictText", verify.verdictText, verify.resultText],
])("the released name %s is an alias of its replacement", (_, old, current) => {
  expect(old).toBe(current);
});
