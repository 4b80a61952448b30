import type { Service } from "paxoslab/core";
import type { ClientCommand, Value } from "paxoslab/protocols/multi-paxos";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { execute, initial, onAsked, onChosen } from "#exercise/replica/replica.ts";

/** Appends each command to a string, and returns the new length. */
const text: Service<string, string, number> = {
  name: "text",
  initial: "",
  apply: (old, letter) => ({ state: old + letter, result: old.length + 1 }),
};

const a = { client: 1, sequence: 0, command: "a" };
const b = { client: 2, sequence: 0, command: "b" };
const batch = (...commands: ClientCommand<string>[]): Value<string> => ({ kind: "commands", commands });

test("a command that is chosen twice is executed once", () => {
  const first = execute(initial(text).replica, batch(a), text);

  const second = execute(first.replica, batch(a, b), text);

  expect(second.replica).toMatchObject({ next: 2, service: "ab" });
  expect(second.executed).toMatchObject([{ ...b, result: 2 }]);
});

test("a slot that arrives early waits for the gap to close", () => {
  const early = onChosen(initial(text), 1, batch(b), text);
  expect(early.state.replica.service).toBe("");

  const closed = onChosen(early.state, 0, batch(a), text);
  expect(closed.state.replica.service).toBe("ab");
});

test("only the client that asked here is answered", () => {
  const asked = onAsked(initial(text), b);

  const { answers } = onChosen(asked.state, 0, batch(a, b), text);

  expect(answers).toMatchObject([{ client: 2, sequence: 0, result: 2 }]);
});

test("a client that retries gets the original result", () => {
  const { state } = onChosen(initial(text), 0, batch(a, b), text);

  expect(onAsked(state, a).answers).toMatchObject([{ client: 1, sequence: 0, result: 1 }]);
});

test("passes the judge", () => assertPasses("#exercise/replica/replica.ts", import.meta.url), 120_000);
