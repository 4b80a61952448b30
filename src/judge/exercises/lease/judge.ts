import { boolean, finite, nullable, number, pipe } from "valibot";
import type { Time } from "../../../protocols/core/index.ts";
import { exerciseWithPort } from "../../core/exercise.ts";
import { allOf, ifSuspect } from "../../core/generated.ts";
import { quorumsSource } from "../../core/quorum-specs.ts";
import { mutants } from "./mutants.ts";
import { port, type LeaseNode, type LeaseRole } from "./port.ts";
import { refusals, serving } from "./roles.ts";
import { takeoverRuns } from "./takeover.ts";
import { endWithMajorities, endWithOtherQuorums, lengths, start } from "./timing.ts";

/** Fractions are allowed, so that an unrounded length fails one check instead of invalidating every answer that contains it. */
const time = pipe(number(), finite());

/** An arbitrary timeout, for deriving the start of a lease from the lesson's function, which returns only the end. */
const anyTimeout = 1_000_000;

const withMajorities = "holds the lease while a majority of the members refuses other candidates";
const withOtherQuorums = "uses the given quorums, which need not be majorities";

/** The fields that the stub declares, which are all that a printed call may pass. */
function declaredRole(role: LeaseRole): object {
  if (role.kind === "following") return role;
  if (role.kind === "campaigning") return { kind: role.kind };
  const lease = role.lease && { until: role.lease.until, servesFrom: role.lease.servesFrom };
  return { kind: role.kind, prepared: role.prepared, lease };
}

function declaredState(state: LeaseNode): object {
  const { next } = state.replica;
  const configurations = state.replica.configurations.map(({ number, from }) => ({ number, from }));
  return { role: declaredRole(state.role), replica: { next, configurations } };
}

/** Gray and Cheriton, *Leases* (1989), section 3.1; Ongaro's thesis (2014), section 6.4.1. */
export const exercise = exerciseWithPort(port, {
  harm: "a client gets a stale read",
  answers: {
    mustRefuse: boolean(),
    leaseFrom: time,
    leaseLength: time,
    leaseUntil: nullable(time),
    mayServe: boolean(),
  },
  sources: {
    mustRefuse: (source, role, candidate) => `mustRefuse(${source(declaredRole(role))}, ${candidate})`,
    mayServe: (source, state, now) => `mayServe(${source(declaredState(state))}, ${now})`,
    leaseUntil: (source, answers, quorums, terms) =>
      `leaseUntil(${source(answers)}, ${quorumsSource(quorums)}, ${source(terms)})`,
  },
  points: 17,
  cases: [
    {
      name: "refuses other candidates while it leads, or until its timeout expires",
      points: 1,
      needs: ["may promise to its own"],
      hint: { none: "The contract states the rule." },
      why: "The lease rests on these refusals: the leader serves reads alone because it knows that no rival can collect a quorum of promises.",
      run: refusals("refuses"),
    },
    {
      name: "may promise to its own leader, and to anybody once its timeout has expired",
      points: 1,
      needs: ["refuses other candidates while"],
      hint: { none: "The contract states the rule." },
      why: "A refusal that protects no lease only delays the next election, or prevents it altogether.",
      run: refusals("promises"),
    },
    {
      name: "counts the lease from when the heartbeat was sent",
      points: 1,
      needs: ["holds the lease while", "uses the given quorums"],
      hint: 1,
      why: "The heartbeat may have arrived at once and the reply taken all the time, in which case the follower's timeout started when the heartbeat was sent.",
      run: start,
    },
    {
      name: "keeps the lease safe when the leader's clock is slow and a follower's is fast",
      points: 2,
      needs: ["makes the lease as long"],
      hint: 1,
      why: "A fast follower's timeout expires after timeout / (1 + ε) of real time, and a slow leader's clock shows only 1 − ε of that.",
      run: lengths("safe length"),
    },
    {
      name: "makes the lease as long as is safe, in whole microseconds",
      points: 1,
      needs: ["keeps the lease safe"],
      hint: 1,
      why: "A lease that is shorter than necessary lapses more often between heartbeats, and reads have to wait for the next one.",
      run: lengths("full length"),
    },
    {
      name: withMajorities,
      points: 2,
      hint: 2,
      why: "The lease must end as soon as the members whose timeouts may have expired could elect another leader. Each member counts once, and other nodes do not count.",
      run: endWithMajorities,
    },
    {
      name: withOtherQuorums,
      points: 1,
      hint: 2,
      why: "Every phase-1 quorum must contain a member that refuses other candidates. A phase-2 quorum of such members guarantees that, but a majority or a phase-1 quorum may not.",
      run: endWithOtherQuorums,
    },
    {
      name: "serves reads locally during its lease",
      points: 1,
      needs: ["serves no read without a valid lease", "serves no read before its replica is up to date"],
      hint: 3,
      why: "This is the purpose of the lease: a read is answered at once, without a message to any other node.",
      run: serving("serves"),
    },
    {
      name: "serves no read without a valid lease",
      points: 2,
      needs: ["serves reads locally during its lease"],
      hint: 3,
      why: "Only a valid lease assures a node that no other leader is getting writes chosen without it.",
      run: serving("lease"),
    },
    {
      name: "serves no read before its replica is up to date",
      points: 2,
      needs: ["serves reads locally during its lease"],
      hint: 3,
      why: "A lease keeps other leaders out from now on, but says nothing about the writes that earlier leaders have already acknowledged.",
      run: serving("up to date"),
    },
    {
      name: "serves no stale read during a partition, with the worst clock drift",
      points: 0,
      isRun: true,
      why: "While a leader is partitioned, the others elect a new one and go on writing. By then the old leader must have stopped serving reads.",
      run: allOf(takeoverRuns(60), ifSuspect(takeoverRuns(1_200))),
    },
  ],
  mutants,
  lessonFunctions: {
    leaseUntil: {
      parameters: 4,
      without: [withMajorities, withOtherQuorums],
      build: (until: (sentAt: Time, answeredAt: Time, timeout: number, drift: number) => Time) => ({
        leaseFrom: (sentAt, answeredAt) =>
          until(sentAt, answeredAt, anyTimeout, 0) - until(0, 0, anyTimeout, 0),
        leaseLength: ({ timeout, clockDrift }) => until(0, 0, timeout, clockDrift),
      }),
    },
  },
});
