import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference, since, quorumSince, lasting } from "../../../src/judge/exercises/lease/mutants.ts";

export const planted = variationsOf(reference, {
  "reads the first twenty answers": since((answers, quorums) => quorumSince(answers.slice(0, 20), quorums)),
  "serves no read once it is prepared for a later configuration": {
    mayServe: ({ role, replica }, now) =>
      role.kind === "leading" &&
      role.lease !== null &&
      role.prepared === replica.configurations[0]!.number &&
      replica.next >= role.lease.servesFrom &&
      now < role.lease.until,
  },
});

export const contrived = variationsOf(reference, {
  "counts from the answer if it came very late": {
    leaseFrom: (sentAt, answeredAt) => (answeredAt - sentAt > 1_000_000 ? answeredAt : sentAt),
  },
  "replaces a drift of 0 by 5 %": lasting(({ timeout, clockDrift }) =>
    reference.leaseLength({ timeout, clockDrift: clockDrift || 0.05 }),
  ),
  "serves no read before slot 0 is applied": {
    mayServe: (state, now) => state.replica.next > 0 && reference.mayServe(state, now),
  },
  "treats configuration 0 as not prepared": {
    mayServe: (state, now) =>
      state.role.kind === "leading" && state.role.prepared > 0 && reference.mayServe(state, now),
  },
});
