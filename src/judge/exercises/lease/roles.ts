/** `mustRefuse` and `mayServe`: the two functions that read a node's state. */
import * as fc from "fast-check";
import { emptyArray, majority, nodes, type NodeId } from "../../../protocols/core/index.ts";
import { multiPaxos, noOp, type Lease, type Tenure } from "../../../protocols/multi-paxos/index.ts";
import { wardLedger } from "../../../protocols/services/index.ts";
import { generated } from "../../core/generated.ts";
import { range } from "../../core/labels.ts";
import { campaigning, leading } from "../../core/node-roles.ts";
import { sparseOf } from "../../core/slots.ts";
import type { Trial } from "../../core/trial.ts";
import type { LeaseCalls, LeaseNode, LeaseRole } from "./port.ts";

export const leaseOf = (until: number, servesFrom = 0): Lease => ({
  servesFrom,
  loyalSince: emptyArray,
  until,
});

export const following = (leader: NodeId | null, isTimerRunning: boolean): LeaseRole => ({
  kind: "following",
  leader: leader === null ? null : { round: 2, node: leader },
  isTimerRunning,
});

const fresh = multiPaxos({ quorums: majority(nodes(3)), service: wardLedger }).initial(0);
const { tenures: configurations, ...freshReplica } = fresh.replica;

export const initialState: LeaseNode = {
  ...fresh,
  replica: { ...freshReplica, configurations },
  snapshot: { ...freshReplica, configurations },
  role: following(null, true),
};

const ids = [1, 2, 0, 226];
const pairs = ids.flatMap((node) => ids.map((candidate) => [node, candidate] as const));

export const refusals = generated<LeaseCalls, readonly [NodeId, NodeId], null>({
  labels: () => null,
  examples: pairs,
  inputs: fc.tuple(fc.nat(12), fc.nat(12)),
  count: 4,
  large: [
    [1, 2 ** 16 + 1],
    [2 ** 16 + 1, 2 ** 16 + 1],
  ],
  faults: { mustRefuse: "refuses" },
  play(module, [node, candidate], trial) {
    const ask = (who: string, role: LeaseRole, mustRefuse: boolean): boolean =>
      trial.probe(() =>
        trial.check(
          mustRefuse ? "refuses" : "promises",
          module.mustRefuse(role, candidate) === mustRefuse,
          () => ({
            sentence: `Node ${candidate} sends a prepare to ${who}, and mustRefuse returns ${!mustRefuse}.`,
            expected: `${mustRefuse}, because the node ${mustRefuse ? "must refuse" : "may promise"}`,
          }),
        ),
      );
    ask(
      `a follower of node ${node} whose timeout is still running`,
      following(node, true),
      node !== candidate,
    );
    ask(`a follower of node ${node} whose timeout has expired`, following(node, false), false);
    ask("a follower that has just started, and whose timeout is still running", following(null, true), true);
    ask("a follower without a leader whose timeout has expired", following(null, false), false);
    if (node === candidate) return;
    for (const promises of [[node], [node, candidate].sort((a, b) => a - b)]) {
      ask(`node ${node}, which is a candidate itself`, campaigning(node, { promises }), false);
      const contact = { promises, heard: promises, responsive: promises, unheard: 2 - promises.length };
      for (const lease of [null, leaseOf(0), leaseOf(900_000, 3)])
        ask(`node ${node}, which is the leader`, leading(node, { ...contact, lease }), true);
    }
  },
});

/** A node at the moment of a read. In most of these, at most one condition of `mayServe` fails. */
const moments = fc.record({
  role: fc.constantFrom(...Array<"leader">(9).fill("leader"), "follower", "idle follower", "candidate"),
  lease: fc.constantFrom(...Array<"granted">(8).fill("granted"), "not begun", "none"),
  /** The time until the lease ends. */
  left: fc.constantFrom(1, 1, 1, 2, 400_000, 400_000, 0, -1, -2_000_000),
  epoch: fc.constantFrom<"usual" | "late" | "zero" | "overflow">("usual", "usual", "late", "zero"),
  next: fc.constantFrom<number>(0, 1, 9, 10, 100),
  /** How far `next` is above the lease's `servesFrom`. */
  applied: fc.constantFrom(0, 0, 0, 1, 8, -1, -9),
  /** The role's `prepared`, relative to the number of the configuration that is in force. */
  prepared: fc.constantFrom(0, 0, 0, 1, 2, -1),
  configuration: fc.constantFrom<number>(0, 1, 10),
  laterConfigurations: fc.nat(2),
  /** The distance in slots between configurations. */
  gap: fc.constantFrom(3, 1),
  // The remaining fields must make no difference.
  node: fc.constantFrom(0, 1),
  /** How many slots the log extends beyond the applied ones. A leader has these in flight. */
  unapplied: fc.constantFrom(0, 0, 1, 9),
  hasSnapshot: fc.boolean(),
  hasReports: fc.boolean(),
  hasContact: fc.boolean(),
});

type Moment = typeof moments extends fc.Arbitrary<infer Value> ? Value : never;

const servable: Moment = {
  role: "leader",
  lease: "granted",
  left: 1,
  epoch: "usual",
  next: 10,
  applied: 0,
  prepared: 0,
  configuration: 0,
  laterConfigurations: 1,
  gap: 3,
  node: 0,
  unapplied: 0,
  hasSnapshot: false,
  hasReports: false,
  hasContact: true,
};

/** The two numbers of each comparison lie on either side of a power of two, in both orders. */
const overflows: readonly Moment[] = [
  { ...servable, epoch: "overflow" },
  { ...servable, epoch: "overflow", left: -1 },
  { ...servable, next: 2 ** 24, applied: 1 },
  { ...servable, next: 2 ** 24 - 1, applied: -1 },
  { ...servable, next: 2 ** 24, configuration: 2 ** 16 - 1, prepared: 1 },
  { ...servable, next: 2 ** 24, configuration: 2 ** 16, prepared: -1 },
];

function configurationsOf({ configuration, laterConfigurations, next, gap }: Moment): readonly Tenure[] {
  // Slot 0 always belongs to the initial members.
  const first = next === 0 ? 0 : configuration;
  return nodes(1 + laterConfigurations).map((nth) => ({
    number: first + nth,
    from: first + nth === 0 ? 0 : Math.max(1, next + gap * nth - (nth === 0 ? gap - 1 : 0)),
    membership: first + nth === 0 ? { kind: "initial" } : { kind: "majority", nodes: [0, 1, 3 + nth] },
  }));
}

function nodeOf(moment: Moment, lease: Lease | null, prepared: number): LeaseNode {
  const { node, next, unapplied } = moment;
  const proposal = { ballot: { round: 2, node }, value: noOp };
  const heard = moment.hasContact ? [0, 1, 2] : [node];
  const roles: Record<Moment["role"], LeaseRole> = {
    leader: leading(node, {
      lease,
      prepared,
      inFlight: range(unapplied).map(() => ({ value: noOp, acceptors: [node] })),
      reported: sparseOf(moment.hasReports ? [proposal] : [], Math.max(0, (lease?.servesFrom ?? 0) - 1)),
      promises: [0, 1],
      heard,
      responsive: heard,
      unheard: moment.hasContact ? 0 : 2,
    }),
    follower: following(2, true),
    "idle follower": following(null, false),
    candidate: campaigning(node),
  };
  const replica = { ...initialState.replica, next, configurations: configurationsOf(moment) };
  const logStart = Math.max(0, next - 1);
  return {
    ...initialState,
    role: roles[moment.role],
    promised: proposal.ballot,
    log: sparseOf(
      range(next - logStart + unapplied).map(() => proposal),
      logStart,
    ),
    logStart,
    replica,
    snapshot: moment.hasSnapshot ? replica : { ...initialState.snapshot, next: logStart },
  };
}

function play(module: LeaseCalls, moment: Moment, trial: Trial, start: number): void {
  const { next, lease: kind } = moment;
  const configurations = configurationsOf(moment);
  const { number } = configurations[0]!;
  const prepared = Math.max(0, number + Math.min(moment.prepared, moment.laterConfigurations));
  const servesFrom = Math.max(0, next - moment.applied);
  // Time 0 is falsy, and after two hours, the microseconds no longer fit into 32 bits.
  const end = {
    usual: start,
    late: start + 7_200_000_000,
    zero: Math.max(1, moment.left),
    overflow: 2 ** 32 + Math.min(0, moment.left),
  }[moment.epoch];
  const now = end - moment.left;
  const lease = kind === "none" ? null : leaseOf(kind === "granted" ? end : 0, servesFrom);
  const state = nodeOf(moment, lease, prepared);
  const { role } = state;
  const mayServe = module.mayServe(state, now);
  const staleRead = (rule: string, situation: string, write: string): boolean =>
    trial.invariant(rule, !mayServe, () => ({
      sentence: `${situation}, and mayServe returns true. This is a stale read in the following run: ${write} in slot ${next} and acknowledges it, and a client then reads from this node, which has not applied that slot.`,
      expected: "false",
    }));
  const facts = `At time ${now}, a leader has a lease until ${end}`;
  if (role.kind !== "leading")
    staleRead("lease", `The node is ${role.kind}`, "the leader gets a write chosen");
  else if (kind !== "granted")
    staleRead(
      "lease",
      `A leader has no lease (${lease === null ? "role.lease is null" : "role.lease.until is 0"})`,
      "the others elect a new leader, which gets a write chosen",
    );
  else if (now >= end)
    trial.check("lease", !mayServe, () => ({
      sentence: `${facts}, and mayServe returns true.`,
      expected: "false",
    }));
  else if (next < servesFrom)
    staleRead(
      "up to date",
      `${facts}, but replica.next (${next}) is below servesFrom (${servesFrom})`,
      "the previous leader gets a write chosen",
    );
  else if (prepared < number)
    staleRead(
      "up to date",
      `${facts}, but has completed phase 1 only for configuration ${prepared}, while configuration ${number} is in force`,
      "an earlier leader, with the new members alone, gets a write chosen",
    );
  else
    trial.check("serves", mayServe, () => ({
      sentence: `${facts}. Its replica.next is ${next} and servesFrom is ${servesFrom}. It has completed phase 1 for configuration ${prepared}, and the configurations are numbered [${configurations.map((one) => one.number).join(", ")}], of which the first is in force. ${moment.unapplied > 0 ? "Later slots are in flight, and " : ""}mayServe returns false.`,
      expected: "true",
    }));
}

export const serving = generated<LeaseCalls, Moment, number>({
  labels: (random) => 1_000_000 * random.integer(3, 7),
  inputs: moments,
  count: 450,
  large: overflows,
  faults: { mayServe: "serves" },
  play,
});
