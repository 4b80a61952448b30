import { seconds } from "../../../../protocols/core/index.ts";
import { leaderCrash } from "../../../../course/scenarios/monitoring/leader-crash.ts";

/**
 * Tabulates the savings and the cost of a thrifty leader, which sends proposals only to a quorum, in runs
 * with and without a follower crash.
 */
export const thriftCosts = () =>
  (["nobody", "follower"] as const).flatMap((crashes) =>
    [false, true].map((isThrifty) => {
      const { metrics } = leaderCrash.run({ ...shortRun, crashes, isThrifty, trace: "off" }).summary;
      const { accept, accepted } = metrics.messages.kinds;
      const { p50, max } = metrics.proposals.timeToDecide;
      const phase2 = (accept?.sent ?? 0) + (accepted?.sent ?? 0);
      return {
        "who crashes": crashes,
        "proposals go to": isThrifty ? "a quorum" : "all",
        "phase 2 messages a command": Number((phase2 / metrics.proposals.asked).toFixed(1)),
        "half are answered within (ms)": Number((p50 / 1000).toFixed(1)),
        "the slowest took (ms)": Math.round(max / 1000),
      };
    }),
  );

const shortRun = { rate: 100, crashAt: seconds(1.5), restartAt: null, endsAt: seconds(3) };
