/** `isLoyal` and `mayServe`: the two functions that read a node's state. */
import * as fc from "fast-check";
import { emptyArray, emptyQueue, majority, nodes, type NodeId } from "../../../../protocols/core/index.ts";
import { multiPaxos, type Lease, type Tenure } from "../../../../protocols/multi-paxos/index.ts";
import { wardLedger } from "../../../../protocols/services/index.ts";
import { generated } from "../../generated.ts";
import type { Trial } from "../../trial.ts";
import type { LeaseCalls, LeaseNode, LeaseRole } from "./port.ts";

export const following = (leader: NodeId | null, isPatient: boolean): LeaseRole => ({
  kind: "following",
  leader: leader === null ? null : { round: 2, node: leader },
  isPatient,
});

const campaigning = (node: NodeId): LeaseRole => ({
  kind: "campaigning",
  ballot: { round: 2, node },
  promises: [node],
  reported: emptyArray,
});

export const leading = (node: NodeId, lease: Lease | null, prepared = 0, isBusy = false): LeaseRole => ({
  kind: "leading",
  ballot: { round: 2, node },
  promises: [node],
  prepared,
  reported: emptyArray,
  inFlight: isBusy ? [{ value: { kind: "no-op" }, acceptors: [node] }] : [],
  sentBefore: 0,
  queue: emptyQueue,
  held: "no",
  seen: emptyArray,
  reconfigurations: emptyArray,
  heard: [node],
  unheard: 0,
  responsive: [node],
  lease,
});

export const leaseOf = (until: number, servesFrom = 0): Lease => ({
  servesFrom,
  loyalSince: emptyArray,
  until,
});

export const initialState: LeaseNode = multiPaxos({
  quorums: majority(nodes(3)),
  service: wardLedger,
}).initial(0);

const ids = [1, 2, 0, 226];
const pairs = ids.flatMap((node) => ids.map((candidate) => [node, candidate] as const));

export const loyalty = generated<LeaseCalls, readonly [NodeId, NodeId], null>({
  labels: () => null,
  examples: pairs,
  inputs: fc.tuple(fc.nat(12), fc.nat(12)),
  count: 4,
  faults: { isLoyal: "refuses" },
  play(module, [node, candidate], trial) {
    const ask = (who: string, role: LeaseRole, isLoyal: boolean): boolean =>
      trial.probe(() =>
        trial.check(isLoyal ? "refuses" : "promises", module.isLoyal(role, candidate) === isLoyal, () => ({
          sentence: `Node ${candidate} sends a prepare to ${who}, and isLoyal returns ${!isLoyal}.`,
          expected: `${isLoyal}, because the node ${isLoyal ? "must refuse" : "may promise"}`,
        })),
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
    ask(`node ${node}, which is a candidate itself`, campaigning(node), false);
    for (const lease of [null, leaseOf(0), leaseOf(900_000)])
      ask(`node ${node}, which is the leader`, leading(node, lease), true);
  },
});

/** A node at the moment of a read. In most of these, at most one condition of `mayServe` fails. */
const moments = fc.record({
  role: fc.constantFrom(...Array<"leader">(9).fill("leader"), "follower", "idle follower", "candidate"),
  lease: fc.constantFrom(...Array<"granted">(8).fill("granted"), "not begun", "none"),
  /** The time until the lease ends. */
  left: fc.constantFrom(1, 1, 1, 2, 400_000, 400_000, 0, -1, -2_000_000),
  isLate: fc.boolean(),
  next: fc.constantFrom(0, 1, 9, 10, 100),
  /** `next - servesFrom` and `prepared - tenures[0].number`. */
  applied: fc.constantFrom(0, 0, 0, 1, 8, -1, -9),
  prepared: fc.constantFrom(0, 0, 0, 1, 2, -1),
  tenure: fc.constantFrom(0, 1, 10),
  laterTenures: fc.nat(2),
  isBusy: fc.boolean(),
});

type Moment = typeof moments extends fc.Arbitrary<infer Value> ? Value : never;

function tenuresOf({ tenure, laterTenures, next }: Moment): readonly Tenure[] {
  // Slot 0 always belongs to the initial members.
  const first = next === 0 ? 0 : tenure;
  return nodes(1 + laterTenures).map((nth) => ({
    number: first + nth,
    from: first + nth === 0 ? 0 : next + 3 * nth,
    membership: first + nth === 0 ? { kind: "initial" } : { kind: "majority", nodes: [0, 1, 3 + nth] },
  }));
}

function play(module: LeaseCalls, moment: Moment, trial: Trial, start: number): void {
  const { next, lease: kind, isBusy } = moment;
  const tenures = tenuresOf(moment);
  const { number } = tenures[0]!;
  const prepared = Math.max(0, number + Math.min(moment.prepared, moment.laterTenures));
  const servesFrom = Math.max(0, next - moment.applied);
  // After two hours, the microseconds no longer fit into 32 bits.
  const end = start + (moment.isLate ? 7_200_000_000 : 0);
  const now = end - moment.left;
  const lease = kind === "none" ? null : leaseOf(kind === "granted" ? end : 0, servesFrom);
  const role = {
    leader: leading(0, lease, prepared, isBusy),
    follower: following(1, true),
    "idle follower": following(null, false),
    candidate: campaigning(0),
  }[moment.role];
  const mayServe = module.mayServe(
    { ...initialState, role, replica: { ...initialState.replica, next, tenures } },
    now,
  );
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
      `${facts}, but has completed phase 1 only for tenure ${prepared}, while tenure ${number} is in force`,
      "an earlier leader, with the new members alone, gets a write chosen",
    );
  else
    trial.check("serves", mayServe, () => ({
      sentence: `${facts}. Its replica.next is ${next} and servesFrom is ${servesFrom}. It has completed phase 1 for tenure ${prepared}, and the tenures are numbered [${tenures.map((one) => one.number).join(", ")}], of which the first is in force. ${isBusy ? "A proposal is in flight, and " : ""}mayServe returns false.`,
      expected: "true",
    }));
}

export const serving = generated<LeaseCalls, Moment, number>({
  labels: (random) => 1_000_000 * random.integer(3, 7),
  inputs: moments,
  count: 300,
  faults: { mayServe: "serves" },
  play,
});
