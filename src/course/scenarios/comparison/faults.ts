/** The faults of every measurement. Their victims are chosen when they strike, because only then is the leader known. */
import {
  markPure,
  type Action,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
  type Time,
} from "../../../protocols/core/index.ts";
import type { Moment } from "../../../engine/sim/index.ts";
import { isRecord } from "../../../text/index.ts";

type V = ProtocolTypes;

/** Some nodes crash, and restart unless `restartAt` is null. */
export interface Outage {
  readonly at: Time;
  readonly restartAt: Time | null;
  readonly victims: () => readonly NodeId[];
}

export function crashAndRestart({ at, restartAt, victims }: Outage): readonly Moment<never>[] {
  let down: readonly NodeId[] = [];
  const crash: Moment<never> = {
    at,
    actions: () => (down = victims()).map((node) => ({ kind: "crash", node })),
  };
  if (restartAt === null) return [crash];
  return [crash, { at: restartAt, actions: () => down.map((node) => ({ kind: "restart", node })) }];
}

/**
 * Turns a node of {@link withLiars} into a liar.
 * @param deceived the nodes that see its second face. All others, and the clients, see the first.
 * @param request what the second face is asked to do.
 */
export const lie = (node: NodeId, deceived: readonly NodeId[], request: unknown): Action<V> => ({
  kind: "request",
  node,
  request: { kind: "lie", deceived, request },
});

/** Whether a decision is that of a liar's second face, which no client sees. */
export const isSecondFace = (decision: unknown): boolean => isRecord(decision) && decision["face"] === 1;

interface Faces {
  /** One state, or two once the node lies. */
  readonly states: readonly unknown[];
  readonly deceived: readonly NodeId[];
}

/**
 * A liar is two correct copies of one node, each of which talks to half of the others (Bano et al., *Twins: BFT Systems Made
 * Robust*, 2020). That needs no knowledge of the protocol, whose `step` must not change a state in place.
 */
export function withLiars(protocol: Protocol<V>): Protocol<V> {
  const liars: Protocol<Omit<V, "state"> & { readonly state: Faces }> = {
    name: protocol.name,
    initial: (self) => ({ states: [protocol.initial(self)], deceived: [] }),
    step(faces, input, context) {
      const states = [...faces.states];
      let { deceived } = faces;
      let inputs = inputsOf(faces, input);
      if (input.kind === "request" && isRecord(input.request) && input.request["kind"] === "lie") {
        states.push(states[0]);
        deceived = input.request["deceived"] as readonly NodeId[];
        inputs = [null, { kind: "request", request: input.request["request"] }];
      }
      const effects = inputs.flatMap((own, face) => {
        if (own === null) return [];
        const next = protocol.step(states[face], own, context);
        states[face] = next.state;
        if (states.length === 1) return next.effects;
        return next.effects.flatMap((effect) => ofFace(effect, face, context.self, deceived));
      });
      return { state: { states, deceived }, effects };
    },
  };
  return markPure(liars, protocol) as Protocol<V>;
}

/** What each face receives. A timer that was set before the lie belongs to both. */
function inputsOf({ states, deceived }: Faces, input: Input<V>): readonly (Input<V> | null)[] {
  if (states.length === 1) return [input];
  const only = (face: unknown, own: Input<V>) => (face === 1 ? [null, own] : [own, null]);
  if (input.kind === "timer") {
    const [, face, timer] = /^face ([01]): (.*)/s.exec(input.timer) ?? [];
    return timer === undefined ? [input, input] : only(Number(face), { kind: "timer", timer });
  }
  if (input.kind !== "message") return only(0, input);
  const { face = Number(deceived.includes(input.from)), ...message } = input.message as {
    readonly face?: number;
  };
  return only(face, { ...input, message });
}

function ofFace(effect: Effect<V>, face: number, self: NodeId, deceived: readonly NodeId[]): Effect<V> | [] {
  switch (effect.kind) {
    case "set-timer":
    case "cancel-timer":
      return { ...effect, timer: `face ${face}: ${effect.timer}` };
    case "send":
      if (effect.to === self) return { ...effect, message: { ...(effect.message as object), face } };
      return Number(deceived.includes(effect.to)) === face ? effect : [];
    case "decide":
      return face === 0 ? effect : { ...effect, decision: { ...asRecord(effect.decision), face } };
    case "persist":
      return effect;
  }
}

const asRecord = (decision: unknown): object => (isRecord(decision) ? decision : { value: decision });
