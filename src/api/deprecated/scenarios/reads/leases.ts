import type { Duration, Time } from "../../../../protocols/core/index.ts";

/** One bar in a span chart. */
export interface LeaseBar {
  readonly row: string;
  readonly from: Time;
  readonly until: Time;
  readonly kind: string;
}

export interface LeaseMark {
  readonly row: string;
  readonly at: Time;
  readonly kind: string;
}

export interface LeaseExample {
  readonly spans: readonly LeaseBar[];
  readonly marks: readonly LeaseMark[];
  /** The kinds of bar that represent a safety violation. */
  readonly faults: readonly string[];
}

const [promiseHeld, leaseValid, leaseUnsafe] = [
  "Kurla keeps its promise",
  "the leader is sure of it",
  "sure, and wrong",
] as const;

export interface HeartbeatTimes {
  readonly sentAt: Time;
  readonly heardAt: Time;
  readonly answeredAt: Time;
  /** How long after a heartbeat the follower refuses to promise anything to another node. */
  readonly patience: Duration;
}

/**
 * Charts the lease from one heartbeat, counted from when it was sent (safe) and from when its reply arrived
 * (unsafe).
 */
export function leaseByCount({
  sentAt,
  heardAt,
  answeredAt,
  patience: timeout,
}: HeartbeatTimes): LeaseExample {
  const promise = "Kurla's promise";
  const [fromSending, fromAnswer] = ["counted from the sending", "counted from the answer"];
  const end = heardAt + timeout;
  return {
    spans: [
      { row: promise, from: heardAt, until: end, kind: promiseHeld },
      { row: fromSending, from: answeredAt, until: sentAt + timeout, kind: leaseValid },
      { row: fromAnswer, from: answeredAt, until: end, kind: leaseValid },
      { row: fromAnswer, from: end, until: answeredAt + timeout, kind: leaseUnsafe },
    ],
    marks: [
      ...[fromSending, fromAnswer].flatMap((row) => [
        { row, at: sentAt, kind: "heartbeat sent" },
        { row, at: answeredAt, kind: "answer back" },
      ]),
      { row: promise, at: heardAt, kind: "heartbeat received" },
    ],
    faults: [leaseUnsafe],
  };
}

/** The longest safe lease when clock rates are off by at most the fraction `drift`. */
export const longestLease = (timeout: Duration, drift: number): Duration =>
  (timeout * (1 - drift)) / (1 + drift);

/**
 * Charts the worst case: the heartbeat is instantaneous, the follower's clock is fast by `drift`, and the
 * leader's is slow by `drift`.
 */
export function leaseOnWorstClocks(timeout: Duration, drift: number): LeaseExample {
  const percent = `${100 * drift} %`;
  const [fast, slow] = [timeout / (1 + drift), timeout / (1 - drift)];
  const noMarginRow = `${percent}: no margin, slow clock`;
  const safeLease = longestLease(timeout, drift) / (1 - drift);
  return {
    spans: [
      { row: `${percent}: promise, fast clock`, from: 0, until: fast, kind: promiseHeld },
      { row: noMarginRow, from: 0, until: fast, kind: leaseValid },
      { row: noMarginRow, from: fast, until: slow, kind: leaseUnsafe },
      { row: `${percent}: with margin, slow clock`, from: 0, until: safeLease, kind: leaseValid },
    ],
    marks: [],
    faults: [leaseUnsafe],
  };
}
