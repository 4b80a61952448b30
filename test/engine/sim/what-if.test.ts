import { expect, test } from "vitest";
import { simulate, type Setup } from "../../../src/engine/sim/index.ts";
import { whatIf, type Change } from "../../../src/engine/sim/what-if.ts";
import { majority, milliseconds, nodes } from "../../../src/protocols/core/index.ts";
import { singleDecree, type SingleDecree } from "../../../src/protocols/single-decree/index.ts";
import { ask, play, send } from "./puppet.ts";

const setup: Setup<SingleDecree<string>> = {
  protocol: singleDecree<string>({ quorums: majority(nodes(3)) }),
  nodes: 3,
  seed: 1,
  schedule: [{ at: 0, action: { kind: "request", node: 0, request: { kind: "propose", value: "drains" } } }],
};
const { trace } = simulate(setup);

const prepareTo = (node: number): number => {
  const sent = trace.events.find((event) => event.kind === "send" && event.to === node);
  return sent?.kind === "send" ? sent.id : -1;
};

/** What became of the changes, of the first message to node 1, and how many nodes decided. */
function outcomeOf(changes: readonly Change[]): object {
  const result = whatIf(trace, changes);
  const fate = result?.trace.events.find(
    (event) => (event.kind === "drop" || event.kind === "deliver") && event.id === prepareTo(1),
  );
  return {
    changed: result?.changed.map(({ kind }) => kind),
    fate: fate?.kind,
    at: fate?.at,
    deciders: new Set(result?.trace.events.flatMap((event) => (event.kind === "decide" ? [event.node] : [])))
      .size,
  };
}

test("whatIf returns the same trace if there are no changes", () => {
  expect(whatIf(trace, [])?.trace).toBe(trace);
  expect(simulate(setup).trace).toEqual(trace);
});

test("whatIf cycles a message through lost, late and unchanged", () => {
  const change: Change = { kind: "message", id: prepareTo(1) };
  const usual = outcomeOf([]) as { at: number };
  expect(outcomeOf([change])).toEqual({ changed: ["lost"], fate: "drop", at: 0, deciders: 3 });
  expect(outcomeOf([change, change])).toMatchObject({
    changed: ["lost", "late"],
    fate: "deliver",
    deciders: 3,
  });
  expect((outcomeOf([change, change]) as { at: number }).at).toBeGreaterThan(4 * usual.at);
  expect(whatIf(trace, [change, change, change])?.trace).toEqual(trace);
});

test("whatIf crashes a node, and restarts it on a second change", () => {
  const crashes: readonly Change[] = [0, 1].map((node) => ({ kind: "node", node, at: 1 }));
  expect(outcomeOf(crashes)).toMatchObject({ changed: ["crash", "crash"], deciders: 0 });
  const restart: Change = { kind: "node", node: 1, at: milliseconds(1) };
  expect(outcomeOf([...crashes, restart])).toMatchObject({ changed: ["crash", "crash", "restart"] });
});

test("whatIf returns null for a trace that did not come from the simulator", () => {
  expect(whatIf({ ...trace }, [])).toBeNull();
});

test("simulate rejects invalid messageFaults with the reason", () => {
  const message = { kind: "prepare" as const, ballot: { round: 1, node: 0 } };
  const broken = (fault: object) => () =>
    simulate({ ...setup, messageFaults: [{ from: 0, to: 1, message, ...fault }] });
  expect(broken({ to: 3 })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: A message fault refers to node 3; the nodes are 0 to 2.]`,
  );
  expect(broken({ nth: 0 })).toThrow("messageFaults.nth counts identical messages from 1; got 0.");
  expect(broken({ delay: 0.5 })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: messageFaults.delay must be a non-negative whole number of microseconds; got 0.5.]`,
  );
});

test.each([[[1, 2]], [[2, 1]]])(
  "messageFaults on identical messages apply in whatever order they are listed: %j",
  (which) => {
    const { trace } = play({
      schedule: [1, 2, 3].map((at) => ask(at, 0, send(1, "hello"))),
      messageFaults: which.map((nth) => ({ from: 0, to: 1, message: "hello", nth })),
    });
    const lost = trace.events.flatMap((event) => (event.kind === "drop" ? [event.id] : []));
    expect(lost).toEqual([0, 1]);
  },
);
