// Bracha's reliable broadcast. The sender, node 0, is Byzantine and says everything to everybody.
// BUG=1: a node sends READY after 2f + 1 echoes, which is right only if n = 3f + 1.
import type { Model } from "../../../src/api/check.ts";
import { broadcast, unchanged, withNode } from "../../../src/api/core.ts";
import type { Effect, NodeId, Property, Protocol } from "../../../src/api/core.ts";

const BUG = process.env["BUG"] === "1",
  N = Number(process.env["N"] ?? 4),
  F = Math.floor((N - 1) / 3);
type Value = "a" | "b";
interface Bracha {
  readonly state: {
    readonly echoed: boolean;
    readonly ready: boolean;
    readonly delivered: boolean;
    readonly echoes: Record<Value, readonly NodeId[]>;
    readonly readies: Record<Value, readonly NodeId[]>;
  };
  readonly message: { readonly kind: "initial" | "echo" | "ready"; readonly value: Value };
  readonly request: never;
  readonly persisted: never;
  readonly timer: never;
  readonly decision: Value;
}
const honest = Array.from({ length: N - F }, (_, i) => i + F);
const enoughEchoes = (count: number) => (BUG ? count >= 2 * F + 1 : count > (N + F) / 2);

const protocol: Protocol<Bracha> = {
  name: "Bracha",
  initial: () => ({
    echoed: false,
    ready: false,
    delivered: false,
    echoes: { a: [], b: [] },
    readies: { a: [], b: [] },
  }),
  step(state, input, { self }) {
    if (self < F) {
      if (input.kind !== "start") return unchanged(state);
      return {
        state,
        effects: (["initial", "echo", "ready"] as const).flatMap((kind) =>
          (["a", "b"] as const).flatMap((value) => broadcast(honest, { kind, value })),
        ),
      };
    }
    if (input.kind !== "message") return unchanged(state);
    const { kind, value } = input.message;
    const effects: Effect<Bracha>[] = [];
    let next = state;
    if (kind === "initial" && input.from === 0 && !state.echoed) {
      next = { ...next, echoed: true };
      effects.push(...broadcast(honest, { kind: "echo", value } as const));
    }
    if (kind === "echo")
      next = { ...next, echoes: { ...next.echoes, [value]: withNode(next.echoes[value], input.from) } };
    if (kind === "ready")
      next = { ...next, readies: { ...next.readies, [value]: withNode(next.readies[value], input.from) } };
    if (!next.ready && (enoughEchoes(next.echoes[value].length) || next.readies[value].length > F)) {
      next = { ...next, ready: true };
      effects.push(...broadcast(honest, { kind: "ready", value } as const));
    }
    if (!next.delivered && next.readies[value].length > 2 * F) {
      next = { ...next, delivered: true };
      effects.push({ kind: "decide", decision: value });
    }
    return { state: next, effects };
  },
};
const consistency: Property<Bracha, readonly Value[]> = {
  name: "consistency",
  initial: [],
  observe: (values, _, event) =>
    event.kind === "decide" && !values.includes(event.decision) ? [...values, event.decision] : values,
  violation: (values) => (values.length > 1 ? "honest nodes delivered both a and b" : null),
};
export default {
  protocol,
  nodes: N,
  properties: [consistency],
  sometimes: [{ name: "a value is delivered", event: (_, event) => event.kind === "decide" }],
  network: { kind: "set" },
} satisfies Model<Bracha>;
