import { milliseconds, seconds } from "../../protocols/core/index.ts";
import { leaderCrash } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { greaterThan, firstProblem, integerAtLeast } from "../sweeps/helpers.ts";

/**
 * The leader crashes under a steady load. Clients get no answers until the election timeout has passed, a new leader has been
 * elected, and that leader has re-proposed every value that may already have been chosen.
 */
export default experiment({
  name: "leader-crash",
  question: "How long do clients get no answers after the leader of a replicated log has crashed?",
  parameters: {
    nodes: [3, 5],
    /** In milliseconds: the minimum election timeout; the maximum is twice as long. */
    patience: [100, 200, 400],
    /** In milliseconds: the interval between a leader's heartbeats. */
    heartbeat: [25, 50],
  },
  measures: {
    gap: { title: "longest time without an answer", unit: "ms" },
    leaderless: { title: "time without a leader", unit: "ms" },
    unanswered: { title: "unanswered", unit: "commands" },
  },
  seeds: 50,
  plot: {
    kind: "lines",
    title: "A leader crashes: time without responses",
    x: "patience",
    y: ["gap"],
    words: {
      patience: { title: "election timeout", unit: "ms" },
      nodes: { title: "", unit: "nodes" },
      heartbeat: { title: "heartbeat every", unit: "ms" },
    },
  },
  refuses: ({ nodes, patience: electionTimeout, heartbeat }) =>
    firstProblem(
      integerAtLeast(3, { nodes }),
      greaterThan(0, "ms", { heartbeat }),
      // Otherwise followers would suspect a leader that is up.
      electionTimeout >= 2 * heartbeat
        ? null
        : `patience must be at least twice the heartbeat; got ${electionTimeout} and ${heartbeat}.`,
    ),
  run({ nodes, patience: electionTimeout, heartbeat }, seed) {
    const timeout = milliseconds(electionTimeout);
    // A leader has been elected by then, even if the first elections ended in split votes.
    const crashAt = seconds(1) + 3 * timeout;
    const { victim, gap, leaderless, asked, answered, problem } = leaderCrash.run({
      seed,
      nodes,
      patience: timeout,
      spread: timeout,
      heartbeat: milliseconds(heartbeat),
      crashAt,
      restartAt: null,
      endsAt: crashAt + 4 * timeout + seconds(1.2),
      trace: "off",
    }).summary;
    if (problem !== null) throw new Error(problem);
    if (victim === null) return { gap: null, leaderless: null, unanswered: asked - answered };
    return { gap: gap / 1_000, leaderless: leaderless / 1_000, unanswered: asked - answered };
  },
});
