import { itemsFrom, sameBallot, milliseconds, type Protocol } from "../../../../protocols/core/index.ts";
import type { Run } from "../../../../engine/sim/index.ts";
import {
  type WardRules,
  clientRequest,
  openFund,
  pay,
  type WardLog,
} from "../../../../course/scenarios/multi-paxos/ward-log.ts";
import { submit } from "../../../../course/scenarios/schedule.ts";
import { kurla } from "../../../../course/scenarios/wards.ts";
import { threeWards, knowsUpTo, play } from "../../../../course/scenarios/multi-paxos/three-wards.ts";

/** A planted bug: a replica applies the next slot that it knows to be chosen, skipping any gap before it. */
export const appliesPastGaps: WardRules = {
  appliesNext({ log, replica }, ballot, chosenBelow) {
    const entry = itemsFrom(log, replica.next).find(({ item }) => sameBallot(item.ballot, ballot));
    return entry !== undefined && entry.index < chosenBelow ? entry.index : null;
  },
};

/** A planted bug: the node treats a retried payment as a new one. */
export const takesCopiesForNew: Pick<Protocol<WardLog>, "step"> = {
  step(state, input, context) {
    const isPayment = input.kind === "request" && input.request.kind === "execute";
    const altered = isPayment
      ? { ...input, request: { ...input.request, sequence: input.request.sequence + 1 } }
      : input;
    return threeWards().step(state, altered, context);
  },
};

/**
 * Bandra, the former leader, is down after acknowledging client 2's payment. Andheri has accepted that
 * payment in slot 2, and Kurla, which takes over, has accepted another in slot 4. Neither has anything in
 * slot 3.
 */
export const successor = (): Run<WardLog> =>
  play({
    asked: [openFund(500), pay(120), pay(80), pay(60), pay(150)],
    wards: [
      { accepted: [0, 1, 2, 3, 4], chosenBelow: 3 },
      { accepted: [0, 1, 4], chosenBelow: 2 },
      { accepted: [0, 1, 2], chosenBelow: 2 },
    ],
  });

/**
 * Bandra executed client 2's payment, but the answer was lost, so the client retries at Kurla, the new
 * leader.
 */
export const askedAgain = (): Run<WardLog> => {
  const asked = [openFund(500), pay(120), pay(150)];
  const all = knowsUpTo(2);
  return play({
    asked,
    wards: [all, all, all],
    schedule: [submit(kurla, clientRequest(2, asked[2]!), milliseconds(50))],
  });
};
