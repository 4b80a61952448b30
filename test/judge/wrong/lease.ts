import type { LeaseModule } from "../../../src/judge/exercises/lease/port.ts";
import type { WrongTry } from "./tries.ts";

/** A whole file by the hints: functions use each other, so that one mistake reaches several. */
function lease(ideas: Partial<LeaseModule>): LeaseModule {
  const mustRefuse: LeaseModule["mustRefuse"] =
    ideas.mustRefuse ??
    ((role, candidate) =>
      role.kind === "leading" ||
      (role.kind === "following" && role.isTimerRunning && role.leader?.node !== candidate));
  const leaseFrom = ideas.leaseFrom ?? ((sentAt) => sentAt);
  const leaseLength =
    ideas.leaseLength ??
    (({ timeout, clockDrift }) => Math.floor((timeout * (1 - clockDrift)) / (1 + clockDrift)) - 1);
  const leaseUntil: LeaseModule["leaseUntil"] =
    ideas.leaseUntil ??
    ((answers, quorums, terms) => {
      const latest = answers
        .filter(({ node }) => quorums.acceptors.includes(node))
        .map(({ node, sentAt, answeredAt }) => ({ node, since: leaseFrom(sentAt, answeredAt) }))
        .toSorted((a, b) => b.since - a.since);
      for (const [nth, { since }] of latest.entries()) {
        const refusing = [...new Set(latest.slice(0, nth + 1).map(({ node }) => node))].toSorted(
          (a, b) => a - b,
        );
        if (quorums.isPhase2Quorum(refusing)) return since + leaseLength(terms);
      }
      return null;
    });
  const mayServe: LeaseModule["mayServe"] =
    ideas.mayServe ??
    (({ role, replica }, now) =>
      role.kind === "leading" &&
      role.lease !== null &&
      role.prepared >= replica.configurations[0]!.number &&
      replica.next >= role.lease.servesFrom &&
      now < role.lease.until);
  return { mustRefuse, leaseFrom, leaseLength, leaseUntil, mayServe };
}

export const tries: readonly WrongTry<LeaseModule>[] = [
  {
    name: "counts from the answer",
    module: lease({ leaseFrom: (_, answeredAt) => answeredAt }),
    causes: ["counts the lease from when the heartbeat was sent"],
  },
  {
    name: "believes that clocks are right",
    module: lease({ leaseLength: ({ timeout }) => timeout }),
    causes: ["keeps the lease safe when the leader's clock is slow and a follower's is fast"],
  },
  {
    name: "takes the drift off once",
    module: lease({ leaseLength: ({ timeout, clockDrift }) => Math.floor(timeout * (1 - clockDrift)) }),
    causes: ["keeps the lease safe when the leader's clock is slow and a follower's is fast"],
  },
  {
    name: "serves while its lease lasts, whatever it has applied",
    module: lease({
      mayServe: ({ role }, now) => role.kind === "leading" && role.lease !== null && now < role.lease.until,
    }),
    causes: ["serves no read before its replica is up to date"],
  },
  {
    name: "refuses all but its leader, even after its timeout",
    module: lease({
      mustRefuse: (role, candidate) =>
        role.kind === "leading" || (role.kind === "following" && role.leader?.node !== candidate),
    }),
    causes: ["may promise to its own leader, and to anybody once its timeout has expired"],
  },
  {
    name: "takes the last answer, whoever gave it",
    module: lease({
      leaseUntil: (answers, _, terms) => {
        const last = answers.at(-1);
        return last === undefined
          ? null
          : last.sentAt + Math.floor((terms.timeout * (1 - terms.clockDrift)) / (1 + terms.clockDrift)) - 1;
      },
    }),
    causes: ["holds the lease while a majority of the members refuses other candidates"],
  },
];
