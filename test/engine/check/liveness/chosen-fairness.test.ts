import { expect, test } from "vitest";
import { explore, type Model } from "../../../../src/engine/check/index.ts";
import type { Protocol } from "../../../../src/protocols/core/index.ts";

/** A lamp that its timer switches on and off, and a button that works only while it is on. */
interface Lamp {
  readonly state: "off" | "on" | "done";
  readonly message: "press";
  readonly request: "press";
  readonly persisted: never;
  readonly timer: "switch";
  readonly decision: never;
}

const turn = { kind: "set-timer", timer: "switch", after: { min: 1, max: 1 } } as const;
const lamp: Protocol<Lamp> = {
  name: "lamp",
  initial: () => "off",
  step(state, input) {
    if (state === "done") return { state, effects: [] };
    if (input.kind === "start") return { state, effects: [turn] };
    if (input.kind === "timer") return { state: state === "on" ? "off" : "on", effects: [turn] };
    if (input.kind === "request") return { state, effects: [{ kind: "send", to: 0, message: "press" }] };
    return { state: "done", effects: [{ kind: "cancel-timer", timer: "switch" }] };
  },
};

const verdict = (fairness?: Model<Lamp>["fairness"]): string => {
  const { violation } = explore<Lamp>({
    protocol: lamp,
    nodes: 1,
    requests: [{ node: 0, request: "press" }],
    eventually: [{ name: "done", holds: ({ nodes }) => nodes[0]!.state === "done" }],
    ...(fairness && { fairness }),
  });
  return violation === null ? "held" : "violated";
};

test("`fairness` can exempt a single kind of action", () => {
  expect(verdict()).toBe("held");
  expect(verdict(() => "weak")).toBe("held");
  expect(verdict(({ kind }) => (kind === "timer" ? "none" : "strong"))).toBe("held");
  expect(verdict(({ kind }) => (kind === "request" ? "none" : "strong"))).toBe("violated");
  expect(verdict(({ kind }) => (kind === "deliver" ? "none" : "strong"))).toBe("violated");
});

/** Writes down that it was asked. */
interface Notebook {
  readonly state: null;
  readonly message: never;
  readonly request: "write";
  readonly persisted: "written";
  readonly timer: never;
  readonly decision: never;
}

test.each([
  ["strong", "held"],
  ["weak", "violated"],
] as const)(
  "a request to a node that keeps crashing: with %s fairness, liveness is reported as %s",
  (fairness, expected) => {
    const { violation } = explore<Notebook>({
      protocol: {
        name: "notebook",
        initial: () => null,
        step: (state, input) => ({
          state,
          effects: input.kind === "request" ? [{ kind: "persist", value: "written" }] : [],
        }),
      },
      nodes: 1,
      requests: [{ node: 0, request: "write" }],
      crashes: { most: Infinity, restart: "sooner or later" },
      eventually: [{ name: "written", holds: ({ nodes }) => nodes[0]!.disk === "written" }],
      fairness: ({ kind }) => (kind === "request" ? fairness : "strong"),
    });
    expect(violation === null ? "held" : "violated").toBe(expected);
  },
);
