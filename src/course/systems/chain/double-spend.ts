import { byzantineGroup } from "../../../protocols/byzantine/index.ts";
import { milliseconds, nodes, seconds, type NodeId, type Time } from "../../../protocols/core/index.ts";
import { hotStuff, type HotStuff } from "../../../protocols/hotstuff/index.ts";
import { simulate } from "../../../engine/sim/index.ts";
import { partition, submit } from "../../scenarios/schedule.ts";
import { coinService, longestChain, type Coins, type LongestChain, type Payment } from "./node.ts";

export const wardStakes: Stakes = { Bandra: 4, Kurla: 3, Andheri: 2, Dadar: 1 };

export interface DoubleSpendOptions {
  /**
   * The number of votes, out of ten, that finalise a block. The default is seven, which is more than two
   * thirds. With "longest chain" there is no voting.
   */
  readonly rule?: number | "longest chain";
}

/** One shop's view of its payment. */
export interface Shop {
  readonly shop: string;
  readonly asked: Time;
  /** When the shop came to believe that it owns the coin, or null if it never did. */
  readonly paid: Time | null;
  /** When it learned that the coin belongs to the other shop, or null if it never did. */
  readonly lost: Time | null;
}

/** A period in which a shop holds one belief, as a bar in a span chart. */
interface Belief {
  readonly row: string;
  readonly kind: "waits" | "has the coin" | "has no coin";
  readonly from: Time;
  readonly until: Time;
}

export interface DoubleSpend {
  readonly shops: readonly Shop[];
  readonly beliefs: readonly Belief[];
  /** The period of the network partition. */
  readonly apart: { readonly from: Time; readonly until: Time };
  readonly endedAt: Time;
}

const partitionPeriod = { from: milliseconds(500), until: seconds(6) };
const paymentAt = seconds(1);
const endedAt = seconds(10);

/** A double spend: the same coin is paid to shops in Bandra and in Andheri while the two are partitioned. */
export function doubleSpend({ rule = 7 }: DoubleSpendOptions = {}): DoubleSpend {
  const seats = seatsOf(wardStakes);
  const isWithBandra = (node: NodeId): boolean => seats[node] === "Bandra";
  const everybody = nodes(seats.length);
  const sides = [everybody.filter(isWithBandra), everybody.filter((node) => !isWithBandra(node))];
  const shops = ["Bandra", "Andheri"].map((shop, client) => ({ shop, client, node: seats.indexOf(shop) }));
  const payment = (to: string): Payment => ({ coin: "a coin", to });
  const faults = partition("the sea link is closed", sides, partitionPeriod.from, partitionPeriod.until);
  const setup = { nodes: seats.length, seed: 1, untilTime: endedAt };
  const observations: { readonly node: NodeId; readonly at: Time; readonly owner: string | null }[] = [];
  if (rule === "longest chain") {
    const run = simulate<LongestChain>({
      ...setup,
      // The customary six confirmations are the payment's own block and five that follow it.
      protocol: longestChain({ nodes: seats.length, confirmations: 5 }),
      schedule: [...faults, ...shops.map(({ shop, node }) => submit(node, payment(shop), paymentAt))],
    });
    for (const { node, at, decision } of run.decisions)
      observations.push({ node, at, owner: decision.owner });
  } else {
    const group = { ...byzantineGroup(seats.length), quorum: rule };
    // A commit needs three consecutive successful views, but a view fails if its leader is on the other side of the partition.
    // Each leader therefore keeps its role for several views (`tenure`).
    const protocol = hotStuff({ group, service: coinService, tenure: 4, timing: { doublings: 1 } });
    const payments = shops.map(({ shop, client, node }) =>
      submit(node, { kind: "execute", client, sequence: 1, command: payment(shop) }, paymentAt),
    );
    const run = simulate<HotStuff<Coins, Payment, string>>({
      ...setup,
      protocol,
      schedule: [...faults, ...payments],
    });
    for (const { node, at, decision } of run.decisions) {
      if (decision.kind === "answered") observations.push({ node, at, owner: decision.result });
    }
  }
  const views = shops.map(({ shop, node }): Shop => {
    const shopObservations = observations.filter((observation) => observation.node === node);
    const paid = shopObservations.find(({ owner }) => owner === shop)?.at ?? null;
    const lost = shopObservations.findLast(({ owner }) => owner !== null && owner !== shop)?.at ?? null;
    return { shop, asked: paymentAt, paid, lost };
  });
  return { apart: partitionPeriod, endedAt, shops: views, beliefs: views.flatMap(beliefsOf) };
}

function beliefsOf({ shop: row, asked: paymentAt, paid, lost }: Shop): readonly Belief[] {
  const end = lost ?? endedAt;
  return [
    { row, kind: "waits", from: paymentAt, until: paid ?? end },
    ...(paid === null ? [] : [{ row, kind: "has the coin", from: paid, until: end } as const]),
    ...(lost === null ? [] : [{ row, kind: "has no coin", from: lost, until: endedAt } as const]),
  ];
}

/** Each validator's stake. */
export type Stakes = Readonly<Record<string, number>>;

/**
 * Gives each validator one seat per unit of stake, and lists the seats in proposer order. Each seat has one
 * vote, so votes and turns to propose are both proportional to stake.
 *
 * The order is CometBFT's weighted round robin (*Proposer Selection Procedure* in its specification): in each
 * round every priority grows by the validator's stake, and the validator with the highest priority proposes
 * and has the total stake subtracted.
 *
 * @throws RangeError if a stake is not a positive whole number.
 */
export function seatsOf(stakes: Stakes): readonly string[] {
  const names = Object.keys(stakes);
  for (const name of names) {
    const stake = stakes[name]!;
    if (!Number.isSafeInteger(stake) || stake < 1)
      throw new RangeError(`A stake must be a positive whole number, but ${name} has ${stake}.`);
  }
  const total = names.reduce((sum, name) => sum + stakes[name]!, 0);
  const priorities = new Map(names.map((name) => [name, 0]));
  return Array.from({ length: total }, () => {
    for (const name of names) priorities.set(name, priorities.get(name)! + stakes[name]!);
    const proposer = names.reduce((best, name) =>
      priorities.get(name)! > priorities.get(best)! ? name : best,
    );
    priorities.set(proposer, priorities.get(proposer)! - total);
    return proposer;
  });
}
