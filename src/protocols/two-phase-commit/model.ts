import { committee, family } from "../core/family.ts";
import { milliseconds, nodes } from "../core/index.ts";
import type { Model } from "../core/model.ts";
import { agreementOn } from "../properties/index.ts";
import { twoPhaseCommit, type TwoPhaseCommit } from "./index.ts";

/**
 * Checks that all participants reach the same outcome. The network is a message set, because inquiries can repeat
 * forever.
 */
export const twoPhaseCommitFamily = family({
  name: "two-phase-commit",
  title: "Two-phase commit: atomic, but blocks while the coordinator is down",
  knobs: [
    { name: "nodes", meaning: "nodes, including the coordinator", byDefault: 3, min: 2, max: 5 },
    { name: "crashes", meaning: "maximum crashes per run; nodes may restart", byDefault: 1, min: 0, max: 3 },
  ],
  model({ nodes: count, crashes }): Model<TwoPhaseCommit<string>> {
    const [coordinator = 0, ...participants] = nodes(count);
    return {
      protocol: twoPhaseCommit({ coordinator, participants, patience: milliseconds(100) }),
      nodes: committee.slice(0, count),
      requests: [{ node: coordinator, request: { kind: "propose", value: "the fund" } }],
      properties: [agreementOn(({ outcome }) => outcome)],
      sometimes: (["commit", "abort"] as const).map((outcome) => ({
        name: `a participant ends in ${outcome}`,
        event: (_, event) => event.kind === "decide" && event.decision.outcome === outcome,
      })),
      network: { kind: "set" },
      crashes: { most: crashes },
    };
  },
});
