import {
  anyModel,
  faultsOf,
  sameData,
  type ClientRequest,
  type Model,
  type NodeId,
  type ProtocolTypes,
  type Transition,
} from "../../protocols/core/index.ts";
import { awaitsAnswer } from "../../engine/check/index.ts";
import type { ModelReferee } from "../../engine/rounds/index.ts";
import type { Referee } from "../../engine/sim/index.ts";

/**
 * A step filter that keeps a randomised run within the model's `within`, request order, fault budgets and timer
 * setting. Loss is unlimited unless links are FIFO or delays are bounded, because a lost message is indistinguishable
 * from one still in flight.
 */
export function refereeOf<V extends ProtocolTypes>(model: Model<V>): Referee<V> {
  return modelReferee(anyModel(model));
}

/** The referee of {@link refereeOf}, whose bookkeeping a search can take back. */
export function modelReferee(model: Model<ProtocolTypes>): ModelReferee {
  const { requests = [], requestOrder = "any", network, time } = model;
  const faultsLeft = {
    ...faultsOf(model),
    ...(network?.kind !== "fifo" && time?.delay?.max === undefined && { loss: Infinity }),
    ...(network?.kind === "set" && { duplication: Infinity }),
  };
  /** The FIFO links on which a delivery has been refused. That message is still in flight, so no later one may pass it. */
  const blocked = new Set<string>();
  const referee: ModelReferee = {
    allowance: {
      requestsLeft: requests,
      faultsLeft,
      ...(requestOrder === "one at a time" && { awaited: [] }),
    },
    isCrashStop: model.crashes?.permanent === true,
    admits(node, input, transition) {
      if (input.kind === "timer" && model.timers === "off") return false;
      const index = input.kind === "request" ? indexOf({ node, request: input.request }) : null;
      const link = input.kind === "message" && network?.kind === "fifo" ? `${input.from} ${node}` : null;
      if (index === -1 || (link !== null && blocked.has(link))) return false;
      if (!isWithin(model, node, transition)) {
        if (link !== null) blocked.add(link);
        return false;
      }
      const { requestsLeft, awaited } = referee.allowance;
      if (index !== null) {
        const waits = awaited &&
          awaitsAnswer(model, node) && { awaited: [...awaited, node].sort((a, b) => a - b) };
        referee.allowance = {
          ...referee.allowance,
          requestsLeft: requestsLeft.toSpliced(index, 1),
          ...waits,
        };
      }
      if (awaited !== undefined && transition.effects.some(({ kind }) => kind === "decide"))
        referee.allowance = { ...referee.allowance, awaited: awaited.filter((other) => other !== node) };
      return true;
    },
    allows(fault) {
      const [left, key] = [referee.allowance.faultsLeft, fault === "crash" ? "crashes" : fault] as const;
      if (left[key] === 0) return false;
      referee.allowance = { ...referee.allowance, faultsLeft: { ...left, [key]: left[key] - 1 } };
      return true;
    },
  };
  /** The position of a request among those that are left, or -1 if it may not be submitted now. */
  function indexOf(wanted: ClientRequest<ProtocolTypes>): number {
    const { requestsLeft, awaited } = referee.allowance;
    if (awaited?.includes(wanted.node) === true) return -1;
    const index = requestsLeft.findIndex((left) => sameData(left, wanted));
    const isNext = index === requestsLeft.findIndex(({ node }) => node === wanted.node);
    return requestOrder === "any" || isNext ? index : -1;
  }
  return referee;
}

function isWithin(
  { within }: Model<ProtocolTypes>,
  node: NodeId,
  { state, effects }: Transition<ProtocolTypes>,
): boolean {
  if (within?.state?.(state, node) === false) return false;
  return effects.every(
    (effect) => effect.kind !== "send" || (within?.message?.(effect.message, node, effect.to) ?? true),
  );
}
