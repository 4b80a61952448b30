import { describe, expect, expectTypeOf, test } from "vitest";
import { player } from "../../../../src/figures/player/index.ts";
import { steadyNetwork } from "../../../../src/course/scenarios/index.ts";
import { simulate } from "../../../../src/engine/sim/index.ts";
import { withClients, type Model, type WithClients } from "../../../../src/engine/check/index.ts";
import {
  linearizability,
  register,
  type RegisterOperation,
} from "../../../../src/protocols/properties/index.ts";
import { verify } from "../../../../src/tools/verify/index.ts";
import {
  choose,
  formatData,
  milliseconds,
  Process,
  protocolOf,
  type NodeId,
  type ProcessTypes,
  at,
} from "../../../../src/protocols/core/index.ts";

class Tally extends Process<Tally, { total: number }> {
  static durable = ["amounts"] as const;
  amounts = new Map<NodeId, number[]>();
  seen = new Set<number>();
  starts = 0;
  get total() {
    return [...this.amounts.values()].flat().reduce((sum, amount) => sum + amount, 0);
  }
  onStart() {
    this.starts++;
  }
  onGive({ amount }: { amount: number }) {
    this.broadcast("add", { amounts: [amount] });
    this.setTimer("report", { min: milliseconds(50), max: milliseconds(50) });
  }
  onAdd({ amounts }: { amounts: number[] }, from: NodeId) {
    this.seen.add(amounts[0]!);
    this.amounts.set(from, amounts);
    this.save();
    amounts.push(...(from === 9 ? [1] : []));
  }
  onReport() {
    this.decide({ total: this.total });
  }
}

type V = ProcessTypes<Tally>;
const protocol = protocolOf(Tally, 3);
const context = { self: 1, now: 0 };
const add = (state: V["state"], from: NodeId, amount: number) =>
  protocol.step(state, { kind: "message", from, message: { kind: "add", amounts: [amount] } }, context);

test("runs in the simulator, where a restart keeps only the durable fields, and on the stage", () => {
  const run = simulate({
    protocol,
    nodes: 3,
    seed: 1,
    network: steadyNetwork,
    schedule: [
      at<V>(0, { kind: "request", node: 0, request: { kind: "give", amount: 5 } }),
      at<V>(milliseconds(100), { kind: "crash", node: 1 }),
      at<V>(milliseconds(110), { kind: "restart", node: 1, disk: "kept" }),
      at<V>(milliseconds(120), { kind: "request", node: 1, request: { kind: "give", amount: 7 } }),
    ],
  });
  expect(run.decisions.map(({ node, decision }) => [node, decision.total])).toEqual([
    [0, 5],
    [1, 12],
  ]);
  const labels = player(run, { title: "Two gifts" }).playback.cards.flatMap(
    ({ picture }) => picture?.disk.map(([label]) => label) ?? [],
  );
  expect(new Set(labels)).toEqual(new Set(["amounts"]));
});

test("a restart resets what was not saved, and then calls onStart", () => {
  const started = protocol.step(
    protocol.initial(1),
    { kind: "start", persisted: { amounts: [[0, [5]]] } },
    context,
  );
  expect(started).toEqual({ state: { amounts: [[0, [5]]], seen: [], starts: 1 }, effects: [] });
});

test("a state shows a Set or a Map sorted, and notes the order in which it was filled", () => {
  const oneWay = add(add(protocol.initial(1), 2, 10).state, 0, 9).state;
  const sorted = add(add(protocol.initial(1), 0, 9).state, 2, 10).state;
  expect(oneWay).toEqual({ ...sorted, "(types)": '[["Map 1,0","amounts"],["Set 1,0","seen"]]' });
  expect(oneWay.seen).toEqual([9, 10]);
});

test("a handler changes neither its input nor what it has already saved", () => {
  const message = { kind: "add" as const, amounts: [4] };
  const { state, effects } = protocol.step(
    protocol.initial(1),
    { kind: "message", from: 9, message },
    context,
  );
  expect([message.amounts, state.amounts]).toEqual([[4], [[9, [4, 1]]]]);
  expect(effects).toEqual([{ kind: "persist", value: { amounts: [[9, [4]]] } }]);
});

test("the types follow from the fields and the handlers", () => {
  expectTypeOf<keyof V["state"]>().toEqualTypeOf<"amounts" | "seen" | "starts">();
  expectTypeOf<V["state"]["seen"]>().toEqualTypeOf<readonly number[]>();
  expectTypeOf<V["message"]["kind"]>().toEqualTypeOf<"give" | "add" | "report">();
  expectTypeOf<V["timer"]>().toEqualTypeOf<"report">();
  expectTypeOf<V["decision"]>().toEqualTypeOf<{ total: number }>();
  class Wrong extends Process<Wrong> {
    onPing({ count }: { count: number }) {
      // @ts-expect-error There is no such handler.
      this.send(0, "pong", { count });
      // @ts-expect-error The field has another type.
      this.broadcast("ping", { count: "1" });
      // @ts-expect-error The fields are missing.
      this.send(0, "ping");
    }
  }
  expect(protocolOf(Wrong, 1).name).toBe("Wrong");
});

test("a subclass adds messages and timers, which are typed like its base's", () => {
  class Base extends Process<Base> {
    onPing({ count }: { count: number }) {
      this.decide(count);
    }
  }
  class Extended extends Base {
    #reason = "busy" as const;
    onRetry() {
      this.broadcast("nack", { reason: this.#reason });
      this.send(0, "ping", { count: 1 });
      this.setTimer("retry", { min: 1, max: 1 });
    }
    onNack({ reason }: { reason: "busy" }) {
      this.decide(reason);
      // @ts-expect-error The field has another type.
      this.send(0, "nack", { reason: "idle" });
      // @ts-expect-error A timer has no fields.
      this.cancelTimer("nack");
    }
  }
  const { initial, step } = protocolOf(Extended, 1);
  const { effects } = step(initial(0), { kind: "timer", timer: "retry" }, { self: 0, now: 0 });
  expect(effects).toMatchObject([
    { message: { kind: "nack" } },
    { message: { kind: "ping" } },
    { timer: "retry" },
  ]);
});

test("a subclass that overrides broadcast or send chooses the receivers", () => {
  class Base extends Process<Base> {
    onGo() {
      this.broadcast("ping", { count: 1 });
    }
    onPing({ count }: { count: number }) {
      this.decide(count);
    }
  }
  /* oxlint-disable typescript/no-explicit-any -- as the manual writes it */
  class Thrifty extends Base {
    override broadcast(kind: any, fields?: any) {
      this.send(1, kind, fields);
    }
  }
  class Shy extends Base {
    override send(to: number, kind: any, fields?: any) {
      if (to === 1) super.send(to, kind, fields);
    }
  }
  /* oxlint-enable typescript/no-explicit-any */
  for (const Class of [Thrifty, Shy] as (typeof Base)[]) {
    const { initial, step } = protocolOf(Class, 3);
    const { effects } = step(initial(0), { kind: "timer", timer: "go" }, { self: 0, now: 0 });
    expect(effects).toEqual([{ kind: "send", to: 1, message: { kind: "ping", count: 1 } }]);
  }
});

test("a state shows nested collections as sorted arrays, and so does its type", () => {
  class Nested extends Process<Nested> {
    votes: Set<number> | null = null;
    rounds = new Map<string, { heard: Set<number> }>();
    onFill() {
      this.votes = new Set([2, 1]);
      this.rounds.set("b", { heard: new Set([10, 9]) }).set("a", { heard: new Set() });
    }
  }
  const nested = protocolOf(Nested, 1);
  const { state } = nested.step(nested.initial(0), { kind: "request", request: { kind: "fill" } }, context);
  expect([state.votes, state.rounds]).toEqual([
    [1, 2],
    [
      ["a", { heard: [] }],
      ["b", { heard: [9, 10] }],
    ],
  ]);
  expectTypeOf(state.votes).toEqualTypeOf<readonly number[] | null>();
  expectTypeOf(state.rounds[0]![1].heard).toEqualTypeOf<readonly number[]>();
  expect(formatData(state)).not.toContain("(types)");
});

test("a class answers clients and makes choices, and may have its own `reply` and `choose`", async () => {
  class Register extends Process<Register> {
    static durable = ["value"] as const;
    private value = 0;
    onCall(
      { sequence, operation }: { sequence: number; operation: RegisterOperation<number> },
      client: NodeId,
    ) {
      if (operation.kind === "write") this.value = this.choose(operation.value);
      this.reply(client, sequence, operation.kind === "write" ? "ok" : this.value);
    }
    private choose(value: number) {
      return choose(this, [value, 7]);
    }
    private reply(client: NodeId, sequence: number, result: unknown) {
      this.send(client, "reply", { sequence, result });
      // @ts-expect-error A reply needs its sequence number.
      return () => this.send(client, "reply", { result });
    }
  }
  const { counterexample } = await verify({
    ...withClients(protocolOf(Register, 1), {
      servers: 1,
      clients: { A: [{ kind: "write", value: 1 }, { kind: "read" }] },
    }),
    properties: [linearizability(register(0))],
  } satisfies Model<WithClients<ProcessTypes<Register>>>);
  expect(counterexample?.run.decisions.map(({ decision }) => decision)).toEqual(["ok", 7]);
});

describe("says what is wrong with", () => {
  class Misspelt extends Process<Misspelt> {
    static durable = ["cuont"];
    count = 0;
  }
  class Hasty extends Process<Hasty> {
    onSave() {
      this.save();
    }
    onTell({ payload }: { payload: never }) {
      this.send(0, "tell", payload);
    }
    onHelp() {
      void this.onWait();
    }
    async onWait() {
      await Promise.resolve(this.id);
    }
  }
  const ask = (request: unknown) =>
    protocolOf(Hasty, 1).step({}, { kind: "request", request: request as never }, context);
  test.each([
    ["another class", () => protocolOf(Map as never, 3), "needs a class that extends Process"],
    [
      "a class in place of a protocol",
      () => withClients(Tally as never, { servers: 3, clients: {} }),
      "protocolOf",
    ],
    ["a list of nodes", () => protocolOf(Tally, [0, 1] as never), "needs the number of nodes"],
    ["an unknown durable field", () => protocolOf(Misspelt as never, 3), 'Misspelt.durable lists "cuont"'],
    ["a write without durable fields", () => ask({ kind: "save" }), "must list the fields to save"],
    ["an async handler", () => ask({ kind: "wait" }), "Hasty.onWait must not be async"],
    ["a call of an async method", () => ask({ kind: "help" }), "Hasty.onWait must not be async"],
    [
      "a number as a payload",
      () => ask({ kind: "tell", payload: 5 }),
      'message "tell" cannot be sent with 5',
    ],
    ["an array as a payload", () => ask({ kind: "tell", payload: [5] }), "cannot be sent with [5]"],
    ["a Map as a payload", () => ask({ kind: "tell", payload: new Map() }), "cannot be sent with a Map"],
    [
      "a payload with another kind",
      () => ask({ kind: "tell", payload: { kind: "save" } }),
      "a field called `kind`",
    ],
    ["an unknown kind", () => ask({ kind: "fly" }), "Hasty has no method onFly for the request"],
    ["a request without a kind", () => ask("fly"), "which has no kind"],
  ])("%s", (_, act, message) => expect(act).toThrow(message));
});
