import {
  broadcast,
  milliseconds,
  nodes,
  unchanged,
  type Context,
  type Effect,
  type Input,
  type NodeId,
  type Phrasebook,
  type Property,
  type Protocol,
  type Transition,
} from "../../../protocols/core/index.ts";
import { decide } from "../effects.ts";
import type { YourTurn } from "../scene.ts";
import { simulateCommittee, submit } from "../schedule.ts";
import { committee } from "../wards.ts";

/** Wards that warn each other of a flood (lesson 00). A ward that is warned closes its gate. */
export interface FloodGates {
  readonly state: { readonly isWarned: boolean };
  readonly message: { readonly kind: "warning" };
  readonly request: { readonly kind: "sees the flood" | "is reached by the flood" };
  readonly persisted: never;
  readonly timer: never;
  readonly decision: "closes its gate";
}

/** A node's step function, called when it sees the flood or receives a warning. */
export type WardStep = (
  state: FloodGates["state"],
  input: Input<FloodGates>,
  context: Context,
) => Transition<FloodGates>;

export const closeGate: Effect<FloodGates> = decide("closes its gate");

/** Sends a warning to every other node. */
export const callOthers = (self: NodeId, wards: number = committee.length): readonly Effect<FloodGates>[] =>
  broadcast(
    nodes(wards).filter((ward) => ward !== self),
    { kind: "warning" },
  );

const floodPhrases: Phrasebook<FloodGates> = {
  label: () => "the warning",
  letter: () => "the warning",
  act: () => "passes on the warning",
  wish: ({ kind }) => (kind === "sees the flood" ? "to raise the alarm" : "to hold back the water"),
  occasion: (kind, ward) =>
    kind === "sees the flood" ? `${ward} sees the flood` : `The water reaches ${ward}`,
  decision: () => "closes its gate",
  card: { disk: () => ({}), memory: ({ isWarned }) => ({ gate: isWarned ? "closed" : "open" }) },
};

/** How figures label this protocol's decision. */
export const floodWords = { decision: (): string => "closes its gate", decided: "closes its gate" };

/**
 * Wraps a step function as a protocol. The "is reached by the flood" request is never passed to `step`: it exists only so that a
 * property can check whether the gate was closed in time.
 */
function floodGates(step: WardStep): Protocol<FloodGates> {
  return {
    name: "flood gates",
    initial: () => ({ isWarned: false }),
    phrases: floodPhrases,
    step(state, input, context) {
      const isMessageOrRequest = input.kind === "message" || input.kind === "request";
      const isFlood = input.kind === "request" && input.request.kind === "is reached by the flood";
      return isMessageOrRequest && !isFlood ? step(state, input, context) : unchanged(state);
    },
  };
}

/**
 * The course's first scene. The learner plays Kurla, which Bandra has warned; Bandra's warning to Andheri is
 * lost.
 */
export function floodTonight(): YourTurn<FloodGates> {
  const wards = 3;
  const ward = (passesOn: boolean): Protocol<FloodGates> =>
    floodGates((state, input, { self }) => {
      if (state.isWarned) return unchanged(state);
      const warnings = passesOn || input.kind === "request" ? callOthers(self, wards) : [];
      return { state: { isWarned: true }, effects: [closeGate, ...warnings] };
    });
  const run = simulateCommittee<FloodGates>(wards, {
    protocol: ward(true),
    schedule: [
      submit(0, { kind: "sees the flood" }),
      ...nodes(wards).map((node) => submit(node, { kind: "is reached by the flood" }, milliseconds(60))),
    ],
    messageFaults: [{ from: 0, to: 2, message: { kind: "warning" } }],
    properties: [noFloodedWard],
  });
  return [
    run,
    {
      title: "A flood is coming. Will every ward close its gate in time?",
      goal: "You are Kurla, and you want all three wards to close their gates in time.",
      success: "All three gates are closed in time.",
      you: "Kurla",
      ask: [
        {
          on: { kind: "warning" },
          question: "Bandra calls you: “The flood is coming!” What do you do?",
          choices: { "Close my gate, and leave the calls to Bandra.": ward(false) },
          right: "Close my gate, and call the others too.",
          rule: "no node knows which messages have arrived, so every node that hears the warning relays it.",
        },
      ],
    },
  ];
}

interface FloodMonitor {
  readonly closed: readonly NodeId[];
  readonly flooded: NodeId | null;
}

const noFloodedWard: Property<FloodGates, FloodMonitor> = {
  name: "no ward is flooded",
  initial: { closed: [], flooded: null },
  observe(seen, node, event) {
    if (event.kind === "decide") return { ...seen, closed: [...seen.closed, node] };
    const isFlood = event.kind === "request" && event.request.kind === "is reached by the flood";
    return isFlood && !seen.closed.includes(node) ? { ...seen, flooded: node } : seen;
  },
  violation: ({ flooded }) =>
    flooded === null ? null : `${committee[flooded]} did not close its gate in time, and is flooded`,
};
