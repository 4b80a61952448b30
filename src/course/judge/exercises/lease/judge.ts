import { boolean, nullable } from "valibot";
import type { Random, Time } from "../../../../protocols/core/index.ts";
import type { WardRules } from "../../../scenarios/multi-paxos/ward-log.ts";
import { bmcReadStorm } from "../../../scenarios/reads/read-storm.ts";
import { firstFinding, inScenario, unsafe, alwaysAnswers } from "../../cases.ts";
import { exerciseWithPort, type Case, type Problem, type OldRun as Run } from "../../exercise.ts";
import { whole } from "../../shapes.ts";
import { clock, loyaltyCases } from "./cases.ts";
import { mutants } from "./mutants.ts";
import { port, type LeaseCalls, type LeaseModule, type WardRole } from "./port.ts";
import { campaigning, drawServingLeader, following, leading, stateOf, type ServingLeader } from "./inputs.ts";

/** When a leader may answer from its own copy. */
const servingCases: readonly Case<LeaseCalls>[] = [
  {
    name: "answers alone during its lease",
    points: 1,
    hint: 3,
    why: "This is the purpose of the lease: the answer comes at once, and nobody else is asked.",
    run: onServingLeaders(true, ({ lease, node, number }, random) => [
      {
        what: `A leader that is prepared for configuration ${number + 1} already, where configuration ${number} is in force`,
        role: leading(node, lease, number + 1),
      },
      { what: "A leader with a lease and everything applied" },
      { what: "A leader with a lease and everything applied", now: lease.until - random.integer(2, 400_000) },
    ]),
  },
  {
    name: "does not answer if the lease is over, or if there is none",
    costs: "half",
    points: 2,
    hint: 3,
    why: "Another leader may have been elected, and this node may not know it.",
    run: onServingLeaders(false, ({ lease, node, number }, random) => [
      { what: "A leader whose lease ends right now", now: lease.until },
      { what: "A leader whose lease is over", now: lease.until + random.integer(1, 1_000_000) },
      {
        what: "A leader that has not had a lease yet",
        role: leading(node, { ...lease, until: 0 }, number),
        now: lease.until,
      },
      { what: "A leader where there are no leases", role: leading(node, null, number) },
      { what: "A follower", role: following(node, true) },
      { what: "A candidate", role: campaigning(node, 3) },
    ]),
  },
  {
    name: "does not answer before its copy is up to date",
    costs: "half",
    points: 2,
    hint: 3,
    why: "What it found at its election may be chosen, and clients may know it. And members that its phase 1 has not reached may know more.",
    run: onServingLeaders(false, ({ lease, node, number, next }, random) => [
      {
        what: `A leader that has to apply all slots before ${next + 1}, and has applied those before ${next}`,
        role: leading(node, { ...lease, servesFrom: next + 1 }, number),
      },
      {
        what: `A leader that has to apply all slots before ${next + 9}, and has applied those before ${next}`,
        role: leading(node, { ...lease, servesFrom: next + 9 }, number),
        now: lease.until - random.integer(1, 100_000),
      },
      {
        what: `A leader that is prepared for configuration ${number}, where configuration ${number + 1} is in force`,
        role: leading(node, lease, number),
        inCharge: number + 1,
      },
    ]),
  },
];

/** By default the leader that may answer, just before its lease ends. */
interface Moment {
  readonly what: string;
  readonly role?: WardRole;
  /** The number of the configuration that is in force. */
  readonly inCharge?: number;
  readonly now?: number;
}

function onServingLeaders(
  mayServe: boolean,
  draw: (leader: ServingLeader, random: Random) => readonly Moment[],
): Run<LeaseCalls> {
  return alwaysAnswers(mayServe, {
    inputs(random, nth) {
      // At first all numbers are 0.
      const leader = drawServingLeader(random, nth === 0);
      const { state, lease, number, next } = leader;
      return draw(leader, random).map(({ what, role, inCharge = number, now = lease.until - 1 }) => ({
        what,
        now,
        state: role === undefined ? state : stateOf(role, inCharge, next),
      }));
    },
    times: 6,
    ask: (module, { state, now }) => module.mayServe(state, now),
    says: ({ what, now }, got) =>
      `${what}, by its clock at ${clock(now)}: it ${mayServe ? "may" : "may not"} answer from its own copy; mayServe answers ${got}.`,
  });
}

/** Any length will do to find out from when a lease counts. */
const anyPatience = 1_000_000;

export const exercise = exerciseWithPort(port, {
  harm: "a client can get an answer that is out of date",
  lessonExports: { leaseRules: () => ({}) },
  answers: {
    isLoyal: boolean(),
    leaseFrom: whole,
    leaseLength: whole,
    leaseUntil: nullable(whole),
    mayServe: boolean(),
  },
  cases: [
    ...loyaltyCases,
    ...servingCases,
    {
      name: "gives no answer that is out of date, with clocks as wrong as they may be",
      points: 3,
      isRun: true,
      why: "While a leader is cut off, another one is elected and pays from the fund. Clients of the old leader must not see the old balance.",
      run: (module, random) => {
        // In storms with even seeds, the leader with the slowest allowed clock is cut off again and again.
        const seeds = [0, 1].map((odd) => 2 * random.integer(1, 100_000) + odd);
        return firstFinding(seeds, (seed) => night(module, seed));
      },
    },
  ],
  mutants,
  lessonFunctions: {
    leaseUntil: {
      parameters: 4,
      build: (until: (sentAt: Time, answeredAt: Time, patience: number, drift: number) => Time) => ({
        leaseFrom: (sentAt, answeredAt) =>
          until(sentAt, answeredAt, anyPatience, 0) - until(0, 0, anyPatience, 0),
        leaseLength: ({ patience, clockDrift }) => until(0, 0, patience, clockDrift),
      }),
    },
  },
});

type Ruling = Pick<LeaseModule, "isLoyal" | "leaseFrom" | "leaseLength" | "mayServe">;

/** Uses the exercise's functions as rules of the protocol, like its `leaseRules`. */
export function leaseRulesOf({ isLoyal, leaseFrom, leaseLength, mayServe }: Ruling) {
  return {
    isLoyal,
    leaseFrom,
    leaseLength: (patience: number, clockDrift: number) => leaseLength({ patience, clockDrift }),
    mayServe,
  } satisfies WardRules;
}

const night = (module: LeaseCalls, seed: number): Problem =>
  inScenario(`In the night of seed ${seed}`, () => {
    const { problem } = bmcReadStorm.run({ seed, rules: leaseRulesOf(module) }).summary;
    const [first] = problem?.split(/(?<=\.) /) ?? [];
    return first === undefined ? null : unsafe(`a client gets an answer that is out of date. ${first}`);
  });
