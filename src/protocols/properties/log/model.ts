import type { NodeId } from "../../core/index.ts";
import type { Model } from "../../core/model.ts";
import type { Context, Effect, Protocol, ProtocolTypes } from "../../core/protocol.ts";
import { appliedInOrder, atMostOnce, logAgreement, type LogLens } from "./agreement.ts";

/** The bounds that all models of replicated logs have in common. */
export interface CommonBounds<C> {
  readonly nodes: number | readonly string[];
  /** One command for each client, with the node to which it is submitted, once. That node must lead at some point. */
  readonly asked: readonly { readonly node: NodeId; readonly command: C }[];
  readonly crashes?: number;
}

/** The nodes, requests, faults and properties that all models of a {@link reduced} log share. */
export function logModel<V extends ProtocolTypes>(
  { nodes, asked, crashes = 0 }: CommonBounds<unknown>,
  lens: LogLens<V>,
): Required<
  Pick<Model<V>, "nodes" | "requests" | "properties" | "crashes" | "requestOrder" | "deadMessages">
> {
  return {
    nodes,
    requests: asked.map(({ node, command }, client) => ({
      node,
      request: { kind: "execute", client, sequence: 0, command },
    })),
    properties: [logAgreement(lens), appliedInOrder(lens), atMostOnce(lens)],
    crashes: { most: crashes, strikes: "between steps" },
    // Commands at the same node are interchangeable, so one order of submission is enough.
    requestOrder: "listed",
    // There are so many combinations of messages that finding the dead ones would take longer than the search.
    deadMessages: "kept",
  };
}

type Logging = ProtocolTypes & {
  readonly message: { readonly kind: string };
  readonly decision: { readonly kind: string };
};

interface Reduction<V extends Logging> {
  /** The kinds of messages that are never sent. */
  readonly omitted: readonly V["message"]["kind"][];
  /** Normalises a state by resetting the fields that the reduced protocol never reads. */
  readonly normalise: (state: V["state"], context: Context) => V["state"];
  /** The only timer that remains. It runs while `mayTimeOut` holds, and may fire at any moment. */
  readonly timer: V["timer"];
  readonly mayTimeOut: (state: V["state"], context: Context) => boolean;
}

/**
 * Reduces the state space of a replicated log so that it can be searched exhaustively. Each model explains why its
 * omissions cannot hide a violation. Replies to clients are always omitted, because no log property reads them.
 */
export function reduced<V extends Logging>(
  protocol: Protocol<V>,
  { omitted, normalise, timer: timerName, mayTimeOut }: Reduction<V>,
): Protocol<V> {
  const isKept = (effect: Effect<V>): boolean => {
    switch (effect.kind) {
      case "persist":
        return true;
      case "send":
        return !omitted.includes(effect.message.kind);
      case "decide":
        return effect.decision.kind !== "answered";
      case "set-timer":
      case "cancel-timer":
        return false;
    }
  };
  return {
    ...protocol,
    step(state, input, context) {
      const { state: next, effects } = protocol.step(state, input, context);
      requirePersistFirst(effects);
      const kept = effects.filter(isKept);
      const isIgnored = input.kind === "message" || input.kind === "request";
      if (isIgnored && next === state && kept.length === 0) return { state, effects: [] };
      const timer: Effect<V> = mayTimeOut(next, context)
        ? { kind: "set-timer", timer: timerName, after: { min: 0, max: 0 } }
        : { kind: "cancel-timer", timer: timerName };
      return { state: normalise(next, context), effects: [...kept, timer] };
    },
  };
}

/**
 * Checks that a step persists at most once, and before its other effects.
 *
 * A model then need not crash a node in the middle of a step, because a crash immediately after the step covers that case.
 * The messages that would have stayed unsent are in flight instead, where they may be delayed forever. The step's decisions
 * are made rather than lost, but any violation that occurs without them also occurs with them.
 *
 * @throws Error if the step persists later, because crashes between steps would then not cover all crashes.
 */
export function requirePersistFirst<V extends ProtocolTypes>(effects: readonly Effect<V>[]): void {
  if (effects.findLastIndex(({ kind }) => kind === "persist") <= 0) return;
  throw new Error(
    "A step persists after another effect, so a model that crashes nodes only between steps would miss some runs.",
  );
}
