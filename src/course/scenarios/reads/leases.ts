import {
  formatDuration,
  milliseconds,
  type Duration,
  type Phrasebook,
  type Property,
  type Protocol,
  type Time,
  type Model,
} from "../../../protocols/core/index.ts";
import { defaultRules } from "../../../protocols/multi-paxos/index.ts";
import { decide, send, setTimer } from "../effects.ts";
import type { WardRules } from "../multi-paxos/ward-log.ts";
import { bandra, kurla } from "../wards.ts";

/** A minimal lease protocol, with one heartbeat, one acknowledgement ("promise") and one read. */
interface LeaseProtocol {
  /** When the leader's lease expires, by its own clock. */
  readonly state: { readonly until: Time };
  readonly message: { readonly kind: "heartbeat" | "promise"; readonly sentAt: Time };
  readonly request: "begin" | "ask";
  readonly persisted: never;
  readonly timer: "patience";
  readonly decision: "answers" | "pays";
}

const timeout = milliseconds(100);
const drift = 0.25;

/**
 * A minimal model of a leader lease, for the model checker. Bandra leads. As soon as Kurla's grant expires,
 * Kurla becomes leader and makes a payment; a third node, which is not modelled, is assumed to vote for it.
 *
 * @param rules - Overrides of the Multi-Paxos lease rules.
 */
export function leaseModel(rules: Pick<WardRules, "leaseFrom" | "leaseLength"> = {}): Model<LeaseProtocol> {
  const { leaseFrom, leaseLength } = { ...defaultRules(), ...rules };
  const protocol: Protocol<LeaseProtocol> = {
    name: "a lease",
    initial: () => ({ until: 0 }),
    step(state, input, { now }) {
      if (input.kind === "request" && input.request === "begin")
        return { state, effects: [send(kurla, { kind: "heartbeat", sentAt: now })] };
      if (input.kind === "request") return { state, effects: now < state.until ? [decide("answers")] : [] };
      if (input.kind === "timer") return { state, effects: [decide("pays")] };
      if (input.kind === "start") return { state, effects: [] };
      const { kind, sentAt } = input.message;
      if (kind === "promise")
        return { state: { until: leaseFrom(sentAt, now) + leaseLength(timeout, drift) }, effects: [] };
      return { state, effects: [setTimer("patience", timeout), send(bandra, { kind: "promise", sentAt })] };
    },
  };
  return {
    protocol,
    nodes: ["Bandra", "Kurla"],
    requests: [
      { node: bandra, request: "begin" },
      { node: bandra, request: "ask" },
    ],
    properties: [noStaleRead],
    sometimes: [
      {
        name: "Bandra answers by its lease",
        event: (node, event) => node === bandra && event.kind === "decide",
      },
      { name: "Kurla pays", event: (node, event) => node === kurla && event.kind === "decide" },
    ],
    time: { tick: milliseconds(5), drift, delay: { max: milliseconds(20) }, until: milliseconds(200) },
    phrases,
  };
}

const noStaleRead: Property<LeaseProtocol, "nothing paid" | "paid" | "old answer"> = {
  name: "no old answer",
  initial: "nothing paid",
  watches: ["decide"],
  observe(status, _, event) {
    if (event.kind !== "decide" || status === "old answer") return status;
    if (event.decision === "pays") return "paid";
    return status === "paid" ? "old answer" : status;
  },
  violation: (status) =>
    status === "old answer"
      ? "Bandra serves a read from its replica after Kurla has committed a payment"
      : null,
};

const messageNames = { heartbeat: "heartbeat", promise: "grant" } as const;

const phrases: Partial<Phrasebook<LeaseProtocol>> = {
  label: ({ kind }) => messageNames[kind],
  letter: ({ kind }) => `the ${messageNames[kind]}`,
  wish: (request) => (request === "begin" ? "to lead" : "for the balance"),
  decision: (decision) =>
    decision === "pays" ? "takes over and commits a payment" : "answers from its replica",
  card: {
    disk: () => ({}),
    memory: ({ until }) => ({
      "lease on its clock": until === 0 ? "none" : `until ${formatDuration(until)}`,
    }),
  },
};

/**
 * Splits a function that computes a lease's expiry into the protocol's two rules: its start and its length.
 */
export const leaseRulesFrom = (
  until: (sentAt: Time, answeredAt: Time, timeout: Duration, drift: number) => Time,
): WardRules => ({
  leaseFrom: (sentAt, answeredAt) => until(sentAt, answeredAt, 0, 0),
  leaseLength: (timeout, drift) => until(0, 0, timeout, drift),
});
