import {
  milliseconds,
  seconds,
  type Answered,
  type Duration,
  type NodeId,
  type Time,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import type { Scheduled, TraceEvent } from "../../../engine/sim/index.ts";
import type { LogSystem } from "../../scenarios/comparison/systems.ts";

/** A site: one of three buildings in Mumbai or, for the case with two continents, one of three cities. */
export type Place = "Bandra" | "Kurla" | "Dadar" | "Mumbai" | "Frankfurt" | "Singapore";

export const cityOf = (place: Place): Place =>
  place === "Frankfurt" || place === "Singapore" ? place : "Mumbai";

/** The one-way latency between two sites. */
export function siteLatency(from: Place, to: Place): Duration {
  if (from === to) return milliseconds(0.5);
  const cities = new Set([from, to].map(cityOf));
  if (cities.size === 1) return milliseconds(1);
  if (!cities.has("Singapore")) return milliseconds(55);
  return milliseconds(cities.has("Frankfurt") ? 80 : 30);
}

/** A fault. It always hits whichever node leads at that moment, so that no design can dodge it. */
export interface SiteFault {
  readonly at: Time;
  readonly what:
    /** The machine stays down until somebody repairs it. */
    | "the leader's machine dies"
    /** Every machine at the site crashes, and restarts two seconds later. */
    | "the leader's place has no power"
    /** The site is partitioned from the other machines for two seconds, but customers can still reach it. */
    | "the leader's place is cut off"
    /** The site is partitioned, and half a second later its machines and disks are destroyed permanently. */
    | "the leader's place burns";
}

export interface Case {
  readonly customersIn: readonly Place[];
  /** Writes per second; `reads` is the number of reads per second. */
  readonly writes: number;
  readonly reads: number;
  readonly blows: readonly SiteFault[];
  /** What a duplicate number or a stale read means in this business, such as "seats sold twice". */
  readonly damage: string;
  readonly goals: Goals;
}

export interface Goals {
  /** The longest acceptable time without an answer to any write. */
  readonly silence: Duration;
  /** The highest acceptable median write latency, which applies to each customer site. */
  readonly write: Duration;
  readonly read?: Duration;
  readonly machines: number;
}

export const cases = {
  "seat reservation": {
    damage: "seats sold twice",
    customersIn: ["Bandra", "Kurla", "Dadar"],
    writes: 50,
    reads: 0,
    blows: [
      { at: seconds(3), what: "the leader's place is cut off" },
      { at: seconds(6), what: "the leader's machine dies" },
      { at: seconds(10), what: "the leader's place has no power" },
    ],
    goals: { silence: seconds(1), write: milliseconds(10), machines: 3 },
  },
  "on-call rota": {
    damage: "calls to the wrong person",
    customersIn: ["Bandra", "Kurla"],
    writes: 5,
    reads: 200,
    blows: [
      { at: seconds(3), what: "the leader's place is cut off" },
      { at: seconds(6), what: "the leader's place has no power" },
      { at: seconds(10), what: "the leader's machine dies" },
    ],
    goals: { silence: seconds(1), write: milliseconds(10), read: milliseconds(4), machines: 3 },
  },
  "shop on two continents": {
    damage: "orders lost",
    customersIn: ["Mumbai", "Frankfurt"],
    writes: 50,
    reads: 0,
    blows: [
      { at: seconds(4), what: "the leader's place is cut off" },
      { at: seconds(9), what: "the leader's place burns" },
    ],
    goals: { silence: seconds(2), write: milliseconds(250), machines: 5 },
  },
} as const satisfies Record<string, Case>;

export type CaseName = keyof typeof cases;

/** A customer with one request. */
interface Customer {
  readonly place: Place;
  readonly isWrite: boolean;
  readonly askedAt: Time;
  /** The highest number that any write had returned before this request. A read that returns less is stale. */
  readonly known: number;
  /** The machine that has the request; `since` is when it was sent there. */
  readonly node: NodeId;
  readonly since: Time;
}

export interface Answer {
  readonly place: Place;
  readonly isWrite: boolean;
  readonly askedAt: Time;
  /** The machine that answered. */
  readonly node: NodeId;
  readonly at: Time;
  readonly took: Duration;
  readonly result: number;
  /** Whether this was a stale read. */
  readonly isOld: boolean;
}

/** How long a customer waits before retrying at another machine. */
const retryTimeout: Duration = milliseconds(600);

/**
 * Customers send requests to the nearest machine. A write takes the next number from a counter, such as a
 * seat number, and a read returns the latest one.
 */
export class Customers<V extends ProtocolTypes> {
  readonly answers: Answer[] = [];
  readonly #places: readonly Place[];
  readonly #system: LogSystem<V>;
  readonly #read: (client: number) => V["request"];
  readonly #waiting = new Map<number, Customer>();
  readonly #down = new Set<NodeId>();
  /** The counter's value in each machine's local copy. */
  readonly #copies: number[];
  #highestReturned = 0;
  #count = 0;

  constructor(places: readonly Place[], system: LogSystem<V>, read: (client: number) => V["request"]) {
    this.#places = places;
    this.#system = system;
    this.#read = read;
    this.#copies = places.map(() => 0);
  }

  readonly observe = (event: TraceEvent<V>): void => {
    if (event.kind === "crash") this.#down.add(event.node);
    if (event.kind === "start") {
      this.#down.delete(event.node);
      this.#copies[event.node] = 0;
    }
    if (event.kind !== "decide") return;
    const { logEventIn, answerIn } = this.#system;
    const applied = logEventIn(event.decision);
    if (applied?.kind === "applied") this.#copies[event.node]! += applied.executed.length;
    const answer = answerIn(event.decision) as Answered<number> | null;
    const customer = answer && this.#waiting.get(answer.client);
    if (!answer || !customer) return;
    this.#waiting.delete(answer.client);
    this.#answer(customer, event.node, event.at, answer.result);
  };

  arrive(to: "read" | "write", place: Place, now: Time): readonly Scheduled<V>["action"][] {
    return this.#ask(
      this.#count++,
      { place, isWrite: to === "write", askedAt: now, known: this.#highestReturned },
      now,
    );
  }

  /** A local read: the nearest machine answers immediately from its own copy. */
  readCopy(place: Place, now: Time): void {
    const node = this.#nearest(place, []);
    if (node === null) return;
    const customer = { place, isWrite: false, askedAt: now, known: this.#highestReturned, node, since: now };
    this.#answer(customer, node, now + siteLatency(place, this.#places[node]!), this.#copies[node]!);
  }

  /** Retries at another machine for each customer that has timed out or whose machine is down. */
  retry(now: Time): readonly Scheduled<V>["action"][] {
    return [...this.#waiting].flatMap(([client, customer]) =>
      customer.since + retryTimeout > now && !this.#down.has(customer.node)
        ? []
        : this.#ask(client, customer, now, [customer.node]),
    );
  }

  #ask(
    client: number,
    customer: Omit<Customer, "node" | "since">,
    now: Time,
    excluded: readonly NodeId[] = [],
  ): readonly Scheduled<V>["action"][] {
    const node = this.#nearest(customer.place, excluded) ?? 0;
    this.#waiting.set(client, { ...customer, node, since: now });
    const request = customer.isWrite
      ? { kind: "execute", client, sequence: 0, command: 1 }
      : this.#read(client);
    return [{ kind: "request", node, request }];
  }

  #nearest(place: Place, excluded: readonly NodeId[]): NodeId | null {
    const up = this.#places.flatMap((_, node) => (this.#down.has(node) ? [] : [node]));
    const others = up.filter((node) => !excluded.includes(node));
    const latencyTo = (node: NodeId): Duration => siteLatency(place, this.#places[node]!);
    return (others.length > 0 ? others : up).toSorted((a, b) => latencyTo(a) - latencyTo(b))[0] ?? null;
  }

  #answer(customer: Customer, node: NodeId, at: Time, result: number): void {
    const { place, isWrite, askedAt, known } = customer;
    // Add the round trip to the machine, because the simulator delivers requests instantly.
    const took = at - askedAt + 2 * siteLatency(place, this.#places[node]!);
    this.answers.push({ place, isWrite, askedAt, node, at, took, result, isOld: !isWrite && result < known });
    if (isWrite) this.#highestReturned = Math.max(this.#highestReturned, result);
  }
}
