import type { AcceptorTransition } from "paxoslab/protocols/single-decree";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { durableAcceptor } from "#exercise/durable-acceptor/durable-acceptor.ts";

type Step = AcceptorTransition<string>;

const acceptor = durableAcceptor<string>();
// Node 1 proposes at the low ballot, and node 2 at the high one.
const low = { kind: "prepare", ballot: { round: 1, node: 1 } } as const;
const high = { kind: "prepare", ballot: { round: 2, node: 2 } } as const;

const writes = ({ effects }: Step) => effects.filter((effect) => effect.kind === "persist");
const promises = ({ effects }: Step) =>
  effects.filter((effect) => effect.kind === "send" && effect.message.kind === "promise");

test("a promise is written before it is sent", () => {
  const { effects } = acceptor.onPrepare(acceptor.initial, 1, low);

  expect(effects[0]?.kind).toBe("persist");
});

test("a promise survives a restart", () => {
  const disk = writes(acceptor.onPrepare(acceptor.initial, 2, high)).at(-1)?.value ?? acceptor.initial;

  expect(promises(acceptor.onPrepare(disk, 1, low))).toEqual([]);
});

test("neither a refusal nor a duplicate is written", () => {
  const { state } = acceptor.onPrepare(acceptor.initial, 2, high);

  expect(writes(acceptor.onPrepare(state, 1, low))).toEqual([]);
  expect(writes(acceptor.onPrepare(state, 2, high))).toEqual([]);
});

test(
  "passes the judge",
  () => assertPasses("#exercise/durable-acceptor/durable-acceptor.ts", import.meta.url),
  120_000,
);
