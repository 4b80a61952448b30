import { describe, expect, it } from "vitest";
import {
  explore,
  withClients,
  type ClientCall,
  type ClientReply,
  type CrashModel,
  type Report,
  type WithClients,
} from "../../../../src/engine/check/index.ts";
import { unchanged, type NodeId, type Protocol } from "../../../../src/protocols/core/index.ts";
import {
  fifoQueue,
  keyValueMap,
  linearizability,
  locks,
  register,
  typicalCalls,
  type SequentialSpecification,
} from "../../../../src/protocols/properties/index.ts";

interface Server<State, Operation, Result> {
  readonly state: { readonly object: State; readonly replies: readonly Reply<Result>[] };
  readonly message: ClientCall<Operation> | ClientReply<Result>;
  readonly request: never;
  readonly persisted: Server<State, Operation, Result>["state"];
  readonly timer: never;
  readonly decision: never;
}

interface Reply<Result> {
  readonly client: NodeId;
  readonly message: ClientReply<Result>;
}

/** A single server that keeps the object. One that is careful executes a repeated call once. */
function serverOf<State, Operation, Result>(
  specification: SequentialSpecification<State, Operation, Result>,
  isCareful: boolean,
): Protocol<Server<State, Operation, Result>> {
  return {
    name: `a server of a ${specification.name}`,
    initial: () => ({ object: specification.initial(""), replies: [] }),
    step(state, input) {
      if (input.kind === "start") return unchanged(input.persisted ?? state);
      if (input.kind !== "message" || input.message.kind !== "call") return unchanged(state);
      const { from, message } = input;
      const last = state.replies.find(({ client }) => client === from)?.message;
      if (isCareful && last !== undefined && last.sequence >= message.sequence) {
        return { state, effects: [{ kind: "send", to: from, message: last }] };
      }
      const { state: object, result } = specification.outcomes(state.object, message.operation)[0]!;
      const reply: ClientReply<Result> = { kind: "reply", sequence: message.sequence, result };
      const others = state.replies.filter(({ client }) => client !== from);
      const replies = [...others, { client: from, message: reply }].toSorted((a, b) => a.client - b.client);
      const next = { object, replies };
      return {
        state: next,
        effects: [
          { kind: "persist", value: next },
          { kind: "send", to: from, message: reply },
        ],
      };
    },
  };
}

interface Conditions<Operation> {
  readonly clients: Readonly<Record<string, readonly Operation[]>>;
  readonly isCareful: boolean;
  readonly attempts: number;
  readonly crashes?: CrashModel;
}

function explored<State, Operation, Result>(
  specification: SequentialSpecification<State, Operation, Result>,
  { isCareful, clients, attempts, crashes = { most: 0 } }: Conditions<Operation>,
): Report<WithClients<Server<State, Operation, Result>>> {
  const server = serverOf(specification, isCareful);
  return explore({
    ...withClients(server, { servers: 1, clients, attempts }),
    properties: [linearizability(specification) as never],
    // There is no end of what a careless server can become, so to look ahead would take longer than the search.
    deadMessages: "kept",
    crashes,
  });
}

const held = { ended: "exhausted", violation: null, gaps: [] };

describe.each([
  ["register", register(0), typicalCalls.register],
  ["key-value map", keyValueMap, typicalCalls.keyValue],
  ["queue", fifoQueue<string>(), typicalCalls.queue],
  ["lock", locks, typicalCalls.lock],
] as readonly (readonly [
  string,
  SequentialSpecification<unknown, unknown, unknown>,
  Record<string, readonly unknown[]>,
])[])("withClients on a %s", (_, specification, clients) => {
  it("is linearizable with a sequential server and no retries", () => {
    expect(explored(specification, { clients, isCareful: false, attempts: 1 })).toMatchObject(held);
  });

  it("is not linearizable if a retried call executes twice", () => {
    const { violation } = explored(specification, { clients, isCareful: false, attempts: 2 });
    expect(violation?.property).toBe(`linearizability (${specification.name})`);
  });

  it("is linearizable with retries if the server deduplicates calls", () => {
    expect(explored(specification, { clients, isCareful: true, attempts: 2 })).toMatchObject(held);
  });
});

it("withClients does not reuse a sequence number after a client crashes", () => {
  const clients = { Bandra: typicalCalls.register["client A"] };
  const report = explored(register(0), { clients, isCareful: true, attempts: 1, crashes: { most: 1 } });
  expect(report).toMatchObject({ ended: "exhausted", violation: null });
});

it("withClients starts each client at a different server, and retries at the next", () => {
  const calls = { Bandra: [{ kind: "read" }], Kurla: [{ kind: "read" }] } as const;
  const silent: Protocol<Server<number, { readonly kind: "read" }, number>> = {
    name: "silence",
    initial: () => ({ object: 0, replies: [] }),
    step: unchanged,
  };
  const called = new Set<string>();
  const model = withClients(silent, { servers: 3, clients: calls, attempts: 2 });
  explore({
    ...model,
    sometimes: [
      {
        name: "anything",
        event(node, event) {
          if (event.kind === "send") called.add(`${node} to ${event.to}`);
          return false;
        },
      },
    ],
  });
  expect(model.nodes).toEqual(["server 0", "server 1", "server 2", "Bandra", "Kurla"]);
  expect([...called].toSorted()).toEqual(["3 to 0", "3 to 1", "4 to 1", "4 to 2"]);
});

it("withClients needs at least one server and one attempt", () => {
  const server = serverOf(register(0), true);
  expect(() => withClients(server, { servers: 0, clients: {} })).toThrow("`servers` must be at least 1");
  expect(() => withClients(server, { servers: 1, clients: {}, attempts: 0 })).toThrow("`attempts` must be");
});

describe("the `timeout` of withClients", () => {
  const clients = {
    Bandra: [{ kind: "write", value: 1 }, { kind: "write", value: 2 }, { kind: "read" }],
  } as const;
  const careless = (timeout: number) => ({
    ...withClients(serverOf(register<number>(0), false), { servers: 1, clients, attempts: 2, timeout }),
    properties: [linearizability(register<number>(0))],
    time: { tick: 10, delay: { min: 10, max: 50 } },
  });

  it("determines whether a call is retried while still in flight", () => {
    expect(explore(careless(110))).toMatchObject({ ended: "exhausted", violation: null });
    expect(explore(careless(10)).violation?.property).toContain("linearizability");
  });

  it("must be a whole number of microseconds", () => {
    expect(() => careless(0.5)).toThrow("`timeout` must be a positive integer number of microseconds");
  });
});
