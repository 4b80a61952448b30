import { describe, expect, it } from "vitest";
import { counterexample } from "../../../../src/tools/verify/index.ts";
import { explore, type Model } from "../../../../src/engine/check/index.ts";
import {
  milliseconds as ms,
  type NodeId,
  type Property,
  type Protocol,
} from "../../../../src/protocols/core/index.ts";

/** A server lends a number for 50 ms. A worker writes with it to a storage. */
interface Writes {
  readonly state: {
    readonly holder: NodeId | null;
    readonly queue: readonly NodeId[];
    readonly lease: number;
  };
  readonly message: "may I?" | { readonly lease: number } | { readonly write: number };
  readonly request: "write";
  readonly persisted: never;
  readonly timer: "lease" | "work";
  readonly decision: number;
}

const [server, storage] = [0, 1];
const exactly = (length: number) => ({ min: length, max: length });

function writing(isFenced: boolean): Protocol<Writes> {
  const lend = (state: Writes["state"], queue: readonly NodeId[]): ReturnType<Protocol<Writes>["step"]> => {
    const [holder = null, ...rest] = queue;
    if (holder === null) return { state: { ...state, holder, queue: rest }, effects: [] };
    const lease = state.lease + 1;
    return {
      state: { holder, queue: rest, lease },
      effects: [
        { kind: "set-timer", timer: "lease", after: exactly(ms(50)) },
        { kind: "send", to: holder, message: { lease } },
      ],
    };
  };
  return {
    name: "writing with a lease",
    initial: () => ({ holder: null, queue: [], lease: 0 }),
    step(state, input) {
      if (input.kind === "start") return { state, effects: [] };
      if (input.kind === "request")
        return { state, effects: [{ kind: "send", to: server, message: "may I?" }] };
      if (input.kind === "timer") {
        if (input.timer === "lease") return lend(state, state.queue);
        return { state, effects: [{ kind: "send", to: storage, message: { write: state.lease } }] };
      }
      const { message, from } = input;
      if (message === "may I?") {
        const queue = [...state.queue, from];
        return state.holder === null ? lend(state, queue) : { state: { ...state, queue }, effects: [] };
      }
      if ("lease" in message) {
        const timer = { kind: "set-timer", timer: "work", after: exactly(ms(10)) } as const;
        return { state: { ...state, lease: message.lease }, effects: [timer] };
      }
      if (isFenced && message.write < state.lease) return { state, effects: [] };
      return {
        state: { ...state, lease: message.write },
        effects: [{ kind: "decide", decision: message.write }],
      };
    },
  };
}

const inOrder: Property<Writes, readonly number[]> = {
  name: "no late write",
  initial: [0],
  watches: ["decide"],
  observe: ([last = 0, ...late], _, event) => {
    if (event.kind !== "decide") return [last, ...late];
    return event.decision < last ? [last, event.decision] : [event.decision, ...late];
  },
  violation: ([last, late]) => (late === undefined ? null : `lease ${late} writes after lease ${last}`),
};

const model = (isFenced: boolean): Model<Writes> => ({
  protocol: writing(isFenced),
  nodes: ["the server", "the storage", "Bandra", "Kurla"],
  requests: [
    { node: 2, request: "write" },
    { node: 3, request: "write" },
  ],
  properties: [inOrder],
  time: { tick: ms(10), delay: { max: ms(20) }, pause: ms(80), until: ms(200) },
});

describe("a worker that may pause for longer than its lease", () => {
  it("writes after the lease expires, and the counterexample shows when", () => {
    const wrong = model(false);
    const { story, problem } = counterexample(wrong, explore(wrong).violation!);
    expect(problem).toBe("lease 1 writes after lease 2");
    const lent = story.filter(({ text }) =>
      text.startsWith("The server’s lease timer fires; it sends (lease 2)"),
    );
    // A message takes a microsecond at least.
    expect(lent.map(({ at }) => at)).toEqual([ms(50) + 1]);
  });

  it("is safe if the storage checks fencing tokens", () => {
    expect(explore(model(true))).toMatchObject({ ended: "exhausted" });
  });
});

/** A server lends a lock for 100 ms. What a worker has done counts if it publishes it in time. */
interface Publishes {
  readonly state: {
    readonly holder: NodeId | null;
    readonly queue: readonly NodeId[];
    readonly askedAt: number;
  };
  readonly message: "may I?" | "it is yours";
  readonly request: "work";
  readonly persisted: never;
  readonly timer: "lease" | "work";
  readonly decision: "publish" | "give up";
}

function publishing(looks: "before its work" | "after its work"): Protocol<Publishes> {
  const lend = (state: Publishes["state"], queue: readonly NodeId[]) => {
    const [holder = null, ...rest] = queue;
    return {
      state: { ...state, holder, queue: rest },
      effects:
        holder === null
          ? []
          : [
              { kind: "set-timer", timer: "lease", after: exactly(ms(100)) } as const,
              { kind: "send", to: holder, message: "it is yours" } as const,
            ],
    };
  };
  return {
    name: "publishing with a lease",
    initial: () => ({ holder: null, queue: [], askedAt: 0 }),
    step(state, input, { now }) {
      const isMine = now < state.askedAt + ms(80);
      if (input.kind === "start") return { state, effects: [] };
      if (input.kind === "request") {
        return {
          state: { ...state, askedAt: now },
          effects: [{ kind: "send", to: server, message: "may I?" }],
        };
      }
      if (input.kind === "timer") {
        if (input.timer === "lease") return lend(state, state.queue);
        const mayPublish = looks === "before its work" || isMine;
        return { state, effects: [{ kind: "decide", decision: mayPublish ? "publish" : "give up" }] };
      }
      if (input.message === "may I?") {
        const queue = [...state.queue, input.from];
        return state.holder === null ? lend(state, queue) : { state: { ...state, queue }, effects: [] };
      }
      if (looks === "before its work" && !isMine) return { state, effects: [] };
      return { state, effects: [{ kind: "set-timer", timer: "work", after: { min: ms(60), max: ms(80) } }] };
    },
  };
}

const onlyHolder: Property<Publishes, readonly NodeId[]> = {
  name: "only the holder publishes",
  initial: [],
  watches: ["send", "decide"],
  observe: (memory, node, event) => {
    if (event.kind === "send") return event.message === "it is yours" ? [event.to] : memory;
    const isStale = event.kind === "decide" && event.decision === "publish" && node !== memory[0];
    return isStale ? [memory[0]!, node] : memory;
  },
  violation: ([holder, other]) =>
    other === undefined ? null : `node ${other} publishes, and node ${holder} holds the lease`,
};

it.each([
  ["after its work", null],
  ["before its work", "only the holder publishes"],
] as const)("a lease holder must check its clock last: the verdict if it checks %s", (looks, broken) => {
  const { violation, ended } = explore<Publishes>({
    protocol: publishing(looks),
    nodes: ["the server", "Bandra", "Kurla"],
    requests: [
      { node: 1, request: "work" },
      { node: 2, request: "work" },
    ],
    properties: [onlyHolder],
    time: { tick: ms(10), drift: 0.1, delay: { max: ms(20) }, until: ms(200) },
  });
  expect(violation?.property ?? null).toBe(broken);
  expect(ended).toBe(broken === null ? "exhausted" : "violation");
});
