import * as fc from "fast-check";
import { expect, test } from "vitest";
import { checkLinearizability, type Call } from "../../../../src/protocols/properties/index.ts";
import {
  describeOperation,
  describeResult,
} from "../../../../src/protocols/properties/linearizability/specification.ts";
import { ordersByBruteForce } from "./brute-force.ts";
import { histories, subjects, type Subject } from "./histories.ts";

type AnyCall = Call<unknown, unknown>;

/** Reads an explanation back, and tests each sentence by brute force. Returns whether it names a source. */
function checkExplanation({ specification }: Subject, history: readonly AnyCall[]): boolean {
  const verdict = checkLinearizability(history, specification);
  if (verdict.kind !== "not linearizable") return false;
  const { explanation, couldReturn, part, calls, sources } = verdict.counterexample;
  const blamed = history[verdict.counterexample.blamed]!;
  const end = blamed.returnedAt!;
  const ofObject = history.filter(({ operation }) => (specification.partition?.(operation) ?? "") === part);
  // What was known when the call returned. Of calls that return at the same time, the earlier in the list comes first.
  const known = ofObject
    .filter(({ invokedAt }) => invokedAt <= end)
    .map((call): AnyCall => {
      const returnedAt = call.returnedAt ?? Infinity;
      return returnedAt < end || (returnedAt === end && call.client <= blamed.client)
        ? call
        : { ...call, returnedAt: null };
    });
  // In these histories, each client makes one call.
  const named = (text = ""): readonly AnyCall[] =>
    [...text.matchAll(/client (\d+), /g)].map(([, client]) =>
      known.find((call) => call.client === Number(client))!,
    );
  const orders = (some: readonly AnyCall[], isOptional?: (call: AnyCall) => boolean) => [
    ...ordersByBruteForce(some, specification, isOptional),
  ];

  expect(orders(known)).toEqual([]);
  const withoutAnswer = orders(known, (call) => call === blamed);
  expect(withoutAnswer).not.toEqual([]);

  for (const call of named(/Completed before it was invoked: (.*?)\. [A-Z]/.exec(explanation)?.[1]))
    expect(call.returnedAt).toBeLessThan(blamed.invokedAt);
  for (const call of named(/at the same time: (.*?)\.(?: [A-Z]|$)/.exec(explanation)?.[1]))
    expect(call.returnedAt).toBeGreaterThanOrEqual(blamed.invokedAt);
  for (const call of named(explanation)) {
    const words = describeOperation(specification, call.operation, call.returnedAt === null ? null : call);
    expect(explanation).toContain(`client ${call.client}, ${words}`);
  }
  for (const result of couldReturn ?? []) {
    expect(orders(known.map((call) => (call === blamed ? { ...blamed, result } : call)))).not.toEqual([]);
    expect(explanation).toContain(describeResult(specification, blamed.operation, result));
  }
  if (explanation.includes("whether or not the other calls")) {
    expect(explanation).toContain(`the other calls (${ofObject.length - calls.length})`);
    expect(orders(ofObject, ({ client }) => !calls.includes(client))).toEqual([]);
  }

  const [, origin, after, later] =
    /could come from (.*?)(?: \(after (.*)\))?, but .* before (client \d+, )/.exec(explanation) ?? [];
  if (origin === undefined) return false;
  const [[source], causes, [superseding]] = [named(origin), named(after), named(later)];
  for (const order of withoutAnswer.filter((some) => some.includes(source!)))
    expect(order.indexOf(source!)).toBeLessThan(order.indexOf(superseding!));
  expect([...calls, ...sources]).toContain(source!.client);
  if (after?.endsWith("other calls") === true) return true;
  const chain = [...causes, source!, blamed];
  expect(orders(chain)).toContainEqual(chain);
  for (const call of [...causes, source]) expect(orders(chain.filter((other) => other !== call))).toEqual([]);
  return true;
}

/** Moves one call to the end, where its result is likely to be stale. */
const withLateCall = (history: readonly AnyCall[], late: AnyCall): readonly AnyCall[] =>
  history.map((call) =>
    call === late && call.returnedAt !== null ? { ...call, invokedAt: 20, returnedAt: 21 } : call,
  );

test("every claim in the explanation of a counterexample is true, on random histories", async () => {
  let withSource = 0;
  for (const subject of subjects) {
    const isTrue = fc.property(histories(subject, 6), (history) => {
      for (const variant of [history, ...history.map((call) => withLateCall(history, call))])
        withSource += Number(checkExplanation(subject, variant));
    });
    await fc.assert(isTrue, { seed: 1, numRuns: 60 });
  }
  expect(withSource).toBeGreaterThan(30);
});
