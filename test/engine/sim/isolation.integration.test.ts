import { describe, expect, test } from "vitest";
import { wholeProtocols } from "../../../src/tools/verify/index.ts";
import { at, drawStorm, play, runStorm, simulate, type Setup } from "../../../src/engine/sim/index.ts";
import {
  broadcast,
  majority,
  nodes,
  unchanged,
  type Effect,
  type Protocol,
  type ProtocolTypes,
} from "../../../src/protocols/core/index.ts";
import { isKnownPure } from "../../../src/protocols/core/purity.ts";
import { multiPaxos } from "../../../src/protocols/multi-paxos/index.ts";
import { wardLedger } from "../../../src/protocols/services/index.ts";
import { acceptorRole, singleDecree } from "../../../src/protocols/single-decree/index.ts";

interface Box {
  count: number;
}

interface Careless extends ProtocolTypes {
  readonly state: Box;
  readonly message: Box;
  readonly persisted: Box;
  readonly decision: Box;
  readonly request: "count" | "save" | "tell" | "decide";
}

const shared: Box = { count: 0 };

/** Never copies anything: it counts in place, and adopts the object that it finds on disk or in a message. */
const careless: Protocol<Careless> = {
  name: "careless",
  initial: () => shared,
  step(state, input) {
    if (input.kind === "start") return unchanged(input.persisted ?? state);
    if (input.kind === "message") return unchanged(input.message);
    if (input.kind === "timer") return unchanged(state);
    if (input.request === "count") state.count++;
    const effects: Record<Careless["request"], readonly Effect<Careless>[]> = {
      count: [],
      save: [{ kind: "persist", value: state }],
      tell: broadcast([1, 2], state),
      decide: [{ kind: "decide", decision: state }],
    };
    return { state, effects: effects[input.request] };
  },
};

const ask = (time: number, request: Careless["request"], node = 0) =>
  at(time, { kind: "request", node, request });
const reboot = (time: number) => [
  at(time, { kind: "crash", node: 0 }),
  at(time + 1, { kind: "restart", node: 0 }),
];
const run = (schedule: Setup<Careless>["schedule"] & {}, more: Partial<Setup<Careless>> = {}) =>
  simulate({ protocol: careless, nodes: 3, seed: 1, schedule, ...more });
const counts = (schedule: Setup<Careless>["schedule"] & {}) =>
  run(schedule).states.map((state) => state?.count);

describe("state that is changed in place", () => {
  test("is lost in a crash, even if the node has persisted that object before", () => {
    expect(counts([ask(1, "save"), ask(2, "count"), ...reboot(3)])).toEqual([0, 0, 0]);
  });

  test("survives a crash if it is persisted again, and only then", () => {
    const saved = [ask(1, "save"), ask(2, "count"), ask(3, "save"), ...reboot(4)];
    expect(counts([...saved, ask(6, "count"), ...reboot(7)])).toEqual([1, 0, 0]);
  });

  test("does not reach other nodes through the initial state", () => {
    expect(counts([ask(1, "count")])).toEqual([1, 0, 0]);
  });

  test("does not reach a message in flight, its sender or its other receivers", () => {
    const later = [1, 2, 3].map((nth) => ask(100_000 * nth, "count", 1));
    expect(counts([ask(1, "tell"), ask(2, "count"), ...later])).toEqual([1, 3, 0]);
  });

  test("does not rewrite earlier decisions", () => {
    const { decisions } = run([ask(1, "decide"), ask(2, "count"), ask(3, "decide")]);
    expect(decisions.map(({ decision }) => decision.count)).toEqual([0, 1]);
  });

  test("is seen by step invariants", () => {
    const constant = { name: "constant", holds: (before: Box, after: Box) => before.count === after.count };
    expect(run([ask(1, "count")], { stepInvariants: [constant] }).violation?.property).toBe("constant");
  });
});

test("an effect of an unknown kind is reported", () => {
  const effects = [{ kind: "settimer" } as never];
  const protocol: Protocol<ProtocolTypes> = {
    name: "typo",
    initial: () => 0,
    step: (state) => ({ state, effects }),
  };
  expect(() => simulate({ protocol, nodes: 1, seed: 1 })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: typo returns an unknown effect at node 0: settimer. The kind of an effect is "send", "persist", "set-timer", "cancel-timer" or "decide".]`,
  );
});

describe("an undefined field counts as missing, as in the model checker", () => {
  const gappy = { kind: "vote", value: undefined };
  const protocol: Protocol<ProtocolTypes> = {
    name: "gappy",
    initial: () => gappy,
    step: (state, input) =>
      input.kind === "start"
        ? {
            state: { inner: [gappy], keys: Object.keys(state as object) },
            effects: [
              { kind: "persist", value: gappy },
              { kind: "send", to: 0, message: gappy },
            ],
          }
        : {
            state,
            effects: [{ kind: "decide", decision: Object.keys(Object.values(input).at(-1) as object) }],
          },
  };

  test("in states, on disk, in messages and in requests", () => {
    const schedule = [at(1, { kind: "request", node: 0, request: gappy })];
    const { states, disks, decisions } = simulate({ protocol, nodes: 1, seed: 1, schedule });
    expect(states).toStrictEqual([{ inner: [{ kind: "vote" }], keys: ["kind"] }]);
    expect(disks).toStrictEqual([{ kind: "vote" }]);
    expect(decisions.map(({ decision }) => decision)).toEqual([["kind"], ["kind"]]);
  });

  test("in a script or a fault that names a message", () => {
    const link = { from: 0, to: 0, message: gappy };
    expect(play({ protocol, nodes: 1, script: [{ kind: "deliver", ...link }] }).decisions).toHaveLength(1);
    expect(simulate({ protocol, nodes: 1, seed: 1, messageFaults: [link] }).decisions).toEqual([]);
  });
});

describe("the package's own protocols run without copies", () => {
  test.each([...wholeProtocols])("and %s behaves the same with them", (_, stormTest) => {
    const { protocol, storms } = stormTest();
    const wrapped = { ...protocol };
    expect([isKnownPure(protocol), isKnownPure(wrapped)]).toEqual([true, false]);
    const [shared, copied] = [protocol, wrapped].map((protocol) =>
      runStorm({ protocol, properties: [], untilSteps: 600 }, drawStorm(storms, 3)),
    );
    expect(shared!.decisions).not.toEqual([]);
    expect(JSON.stringify(copied)).toBe(JSON.stringify(shared));
  });

  test("unless they have a custom service or role", () => {
    const quorums = majority(nodes(3));
    const extended = [
      multiPaxos({ quorums, service: { ...wardLedger } }),
      singleDecree({ quorums, roles: { acceptor: acceptorRole() } }),
    ];
    expect(extended.map(isKnownPure)).toEqual([false, false]);
  });
});
