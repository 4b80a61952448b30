import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { NodeId, Observation, ProtocolTypes } from "../../../../src/protocols/core/index.ts";
import {
  checkLinearizability,
  historyFrom,
  linearizability,
  register,
  type ClientLens,
  type HistoryEvent,
  type RegisterOperation,
  type RegisterResult,
} from "../../../../src/protocols/properties/index.ts";
import { always } from "../../../support/always.ts";
import { subjects, type Subject } from "./histories.ts";

/** Clients that are nodes: they send what they ask, and receive what they are told. */
interface Clients extends ProtocolTypes {
  readonly message: { readonly ask: unknown } | { readonly tell: unknown };
}

const lens: ClientLens<Clients, unknown, unknown> = (client, event) => {
  if (event.kind === "send" && "ask" in event.message)
    return { kind: "invoke", client, operation: event.message.ask };
  if (event.kind === "message" && "tell" in event.message)
    return { kind: "return", client, result: event.message.tell };
  return null;
};

interface Observed {
  readonly node: NodeId;
  readonly event: Observation<Clients>;
}

const observed = (event: HistoryEvent<unknown, unknown>): Observed => ({
  node: event.client,
  event:
    event.kind === "invoke"
      ? { kind: "send", to: 9, message: { ask: event.operation } }
      : { kind: "message", from: 9, message: { tell: event.result } },
});

function watch(subject: Pick<Subject, "specification">, events: readonly HistoryEvent<unknown, unknown>[]) {
  const property = linearizability(subject.specification, lens);
  let memory = property.initial;
  for (const [place, { node, event }] of events.map(observed).entries()) {
    memory = property.observe(memory, node, event);
    const problem = property.violation(memory);
    if (problem !== null) return { memory, problem, place };
  }
  return { memory, problem: null, place: events.length };
}

const aRegister = { specification: register(0) as Subject["specification"] };
const invokes = (client: number, operation: RegisterOperation<number>) =>
  ({ kind: "invoke", client, operation }) as const;
const returns = (client: number, result: RegisterResult<number>) =>
  ({ kind: "return", client, result }) as const;
const read = { kind: "read" } as const;
const write = (value: number) => ({ kind: "write", value }) as const;

/** Logs of a few clients; some ask again without an answer, some are told what is wrong. */
function logs({
  specification,
  operations,
}: Subject): fc.Arbitrary<readonly HistoryEvent<unknown, unknown>[]> {
  const steps = fc.array(
    fc.record({
      client: fc.nat(2),
      operation: operations,
      isEarly: fc.boolean(),
      isWrong: fc.constantFrom(false, true),
      givesUp: fc.constantFrom(false, false, false, false, false, true),
      choice: fc.nat(3),
    }),
    { minLength: 4, maxLength: 20, size: "max" },
  );
  return steps.map((all) => {
    const states = new Map<string, unknown>();
    const apply = (operation: unknown, choice: number): unknown => {
      const part = specification.partition?.(operation) ?? "";
      const state = states.has(part) ? states.get(part) : specification.initial(part);
      const outcomes = specification.outcomes(state, operation);
      const outcome = outcomes[choice % outcomes.length]!;
      states.set(part, outcome.state);
      return outcome.result;
    };
    const waiting = new Map<
      number,
      { readonly operation: unknown; readonly early: { readonly result: unknown } | null }
    >();
    return all.map(
      ({ client, operation, isEarly, isWrong, givesUp, choice }): HistoryEvent<unknown, unknown> => {
        const call = waiting.get(client);
        if (call === undefined || givesUp) {
          waiting.set(client, { operation, early: isEarly ? { result: apply(operation, choice) } : null });
          return { kind: "invoke", client, operation };
        }
        waiting.delete(client);
        const { result } = call.early ?? { result: apply(call.operation, choice) };
        const start = specification.initial(specification.partition?.(call.operation) ?? "");
        const stale = specification.outcomes(start, call.operation)[0]!.result;
        return { kind: "return", client, result: isWrong ? stale : result };
      },
    );
  });
}

describe.each(subjects.map((subject) => [subject.specification.name, subject] as const))(
  "%s",
  (_, subject) => {
    test("the monitor reports a violation at the first event that breaks linearizability", async () => {
      const seen = { broken: 0, held: 0 };
      await always(
        fc.property(logs(subject), (events) => {
          const { problem, place } = watch(subject, events);
          const verdictAfter = (count: number) =>
            checkLinearizability(historyFrom(events.slice(0, count)), subject.specification).kind;
          expect(verdictAfter(place)).toBe("linearizable");
          if (problem !== null) expect(verdictAfter(place + 1)).toBe("not linearizable");
          seen[problem === null ? "held" : "broken"]++;
        }),
        400,
      );
      expect(seen.broken).toBeGreaterThan(20);
      expect(seen.held).toBeGreaterThan(20);
    });
  },
);

describe("the linearizability monitor's memory", () => {
  test("returns to its initial value if no call is pending and the register is unchanged", () => {
    const { memory } = watch(aRegister, [
      invokes(0, write(0)),
      returns(0, "ok"),
      invokes(1, read),
      returns(1, 0),
    ]);
    expect(memory).toEqual(linearizability(aRegister.specification, lens).initial);
  });

  test("is equal for histories that allow the same continuations", () => {
    const short = [invokes(0, write(1)), invokes(1, read), returns(0, "ok"), invokes(0, write(2))];
    const long = [
      invokes(1, read),
      invokes(0, write(7)),
      returns(0, "ok"),
      invokes(0, write(1)),
      returns(0, "ok"),
      invokes(0, write(2)),
    ];
    const after = (...events: readonly HistoryEvent<unknown, unknown>[]) => watch(aRegister, events).memory;
    // In the long one the read may still return 7, so the memories differ until it is answered.
    expect(after(...long)).not.toEqual(after(...short));
    expect(after(...long, returns(1, 1))).toEqual(after(...short, returns(1, 1)));
  });

  test("stays the same object for an internal event or a reply without a call", () => {
    const property = linearizability(aRegister.specification, lens);
    expect(property.observe(property.initial, 0, { kind: "timer", timer: "retry" })).toBe(property.initial);
    const { node, event } = observed(returns(0, 3));
    expect(property.observe(property.initial, node, event)).toBe(property.initial);
  });
});

test("the monitor reports which results would have been valid", () => {
  const { problem } = watch(aRegister, [
    invokes(0, write(1)),
    returns(0, "ok"),
    invokes(0, write(2)),
    invokes(1, read),
    returns(1, 0),
  ]);
  expect(problem).toMatchInlineSnapshot(
    `"no order explains client 1's read → 0: it could have returned 1 or 2"`,
  );
});

test("the monitor lets an abandoned call take effect late, but not be undone", () => {
  const givenUp = [invokes(0, write(1)), invokes(0, read), returns(0, 0), invokes(0, read), returns(0, 1)];
  expect(watch(aRegister, givenUp).problem).toBeNull();
  expect(watch(aRegister, [...givenUp, invokes(1, read), returns(1, 0)]).problem).toBe(
    "no order explains client 1's read → 0: it could have returned 1",
  );
});

test("the monitor does not match an earlier call's reply to the current call", () => {
  const events: readonly HistoryEvent<RegisterOperation<number>, RegisterResult<number>>[] = [
    { ...invokes(0, write(1)), call: "first" },
    { ...returns(0, "ok"), call: "first" },
    { ...invokes(0, read), call: "second" },
    { ...returns(0, "ok"), call: "first" },
    { ...returns(0, 1), call: "second" },
  ];
  const property = linearizability<ProtocolTypes, number, RegisterOperation<number>, RegisterResult<number>>(
    register(0),
    (node) => events[node]!,
  );
  const memory = events.reduce(
    (before, _, place) => property.observe(before, place, { kind: "timer", timer: "" }),
    property.initial,
  );
  expect(property.violation(memory)).toBeNull();
  expect(memory.objects).toMatchObject([{ waiting: [], worlds: [{ state: 1 }] }]);
  expect(historyFrom(events)).toMatchObject([
    { invokedAt: 0, returnedAt: 1, result: "ok" },
    { invokedAt: 2, returnedAt: 4, result: 1 },
  ]);
});
