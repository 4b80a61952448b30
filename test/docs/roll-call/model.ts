import { committee, family } from "../../../src/protocols/core/family.ts";
import type { NodeId, Property } from "../../../src/protocols/core/index.ts";
import type { Model } from "../../../src/protocols/core/model.ts";
import { rollCall, type RollCall } from "./index.ts";

export const rollCallFamily = family({
  name: "roll-call",
  title: "A roll call: the chair decides when everybody has answered",
  knobs: [{ name: "nodes", meaning: "members, the first of them the chair", byDefault: 3, min: 2, max: 5 }],
  model: ({ nodes }) => rollCallModel(nodes),
});

/** One message may arrive twice. */
export function rollCallModel(members: number): Model<RollCall> {
  return {
    protocol: rollCall(members),
    nodes: committee.slice(0, members),
    requests: [{ node: 0, request: "call the roll" }],
    network: { kind: "unordered", duplication: 1 },
    properties: [everybodyAnswered(members)],
    sometimes: [{ name: "somebody decides", event: (_, event) => event.kind === "decide" }],
  };
}

interface Memory {
  readonly answered: readonly NodeId[];
  readonly isEarly: boolean;
}

function everybodyAnswered(members: number): Property<RollCall, Memory> {
  return {
    name: "it decides when everybody has answered",
    initial: { answered: [], isEarly: false },
    observe(memory, _, event) {
      if (event.kind === "decide") return { ...memory, isEarly: memory.answered.length < members };
      if (event.kind !== "message" || event.message !== "I am") return memory;
      if (memory.answered.includes(event.from)) return memory;
      return { ...memory, answered: [...memory.answered, event.from].toSorted((a, b) => a - b) };
    },
    violation: ({ isEarly }) => (isEarly ? "it decided too early" : null),
  };
}
