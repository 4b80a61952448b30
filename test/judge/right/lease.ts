import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { lasting, reference, since, times } from "../../../src/judge/exercises/lease/mutants.ts";

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "takes two microseconds off for rounding": lasting(
    ({ timeout, clockDrift }) => Math.floor((timeout * (1 - clockDrift)) / (1 + clockDrift)) - 2,
  ),
  "divides first": lasting(
    ({ timeout, clockDrift }) => Math.floor(timeout * ((1 - clockDrift) / (1 + clockDrift))) - 1,
  ),
  "looks at whose ballot it follows only while its timer runs": {
    mustRefuse: (role, node) => {
      if (role.kind === "following") return role.isTimerRunning && (role.leader?.node ?? -1) !== node;
      return role.kind !== "campaigning";
    },
  },
  "tries each moment at which somebody restarted its timer": since((answers, quorums) => {
    const enough = times(answers).filter((moment) => {
      const refusing = quorums.acceptors.filter((member) =>
        answers.some(({ node, sentAt }) => node === member && sentAt >= moment),
      );
      return quorums.isPhase2Quorum(refusing.toSorted((one, other) => one - other));
    });
    return enough.length === 0 ? null : Math.max(...enough);
  }),
});
