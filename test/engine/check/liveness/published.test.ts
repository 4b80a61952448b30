import { expect, test } from "vitest";
import { explore, type Model } from "../../../../src/engine/check/index.ts";
import { fairComponents, type FairGraph } from "../../../../src/engine/check/liveness/fair-components.ts";
import type { Protocol } from "../../../../src/protocols/core/index.ts";

/** A resource allocator: what each client has asked for and not got, and what it has, as bits of a number. */
interface Allocator {
  readonly unsatisfied: readonly number[];
  readonly allocated: readonly number[];
}

type Action = {
  readonly kind: "request" | "allocate" | "return";
  readonly client: number;
  readonly set: number;
};

const clients = [0, 1, 2];
const resources = 0b11;
const sets = [0b01, 0b10, 0b11];

const available = ({ allocated }: Allocator): number =>
  allocated.reduce((left, held) => left & ~held, resources);

function next({ unsatisfied, allocated }: Allocator, { kind, client, set }: Action): Allocator | null {
  const [asked, held] = [unsatisfied[client]!, allocated[client]!];
  const isWithin = (whole: number): boolean => (set & ~whole) === 0;
  switch (kind) {
    case "request":
      return asked === 0 && held === 0 ? { unsatisfied: unsatisfied.with(client, set), allocated } : null;
    case "allocate":
      return isWithin(available({ unsatisfied, allocated }) & asked)
        ? {
            unsatisfied: unsatisfied.with(client, asked & ~set),
            allocated: allocated.with(client, held | set),
          }
        : null;
    case "return":
      return isWithin(held) ? { unsatisfied, allocated: allocated.with(client, held & ~set) } : null;
  }
}

/**
 * All states, with a strong fairness condition for the allocation to each client (numbers 0 to 2) and a weak one for the
 * return of all that a client has (3 to 5). A weak condition is demanded always, and met wherever the action is impossible.
 */
function allocator(mustReturn: (state: Allocator, client: number) => boolean): {
  readonly states: readonly Allocator[];
  readonly graph: FairGraph;
} {
  const states: Allocator[] = [{ unsatisfied: [0, 0, 0], allocated: [0, 0, 0] }];
  const numbers = new Map([[JSON.stringify(states[0]), 0]]);
  const [starts, targets, met]: [number[], number[], number[][]] = [[0], [], []];
  for (const state of states) {
    const idle = clients.filter((client) => !mustReturn(state, client)).map((client) => 3 + client);
    // To do nothing.
    targets.push(numbers.get(JSON.stringify(state))!);
    met.push(idle);
    for (const kind of ["request", "allocate", "return"] as const) {
      for (const client of clients) {
        for (const set of sets) {
          const after = next(state, { kind, client, set });
          if (after === null) continue;
          const key = JSON.stringify(after);
          if (!numbers.has(key)) numbers.set(key, states.push(after) - 1);
          targets.push(numbers.get(key)!);
          const isWhole = kind === "return" && set === state.allocated[client];
          met.push([...idle, ...(kind === "allocate" ? [client] : []), ...(isWhole ? [3 + client] : [])]);
        }
      }
    }
    starts.push(targets.length);
  }
  const graph: FairGraph = {
    size: states.length,
    starts: Int32Array.from(starts),
    targets: Int32Array.from(targets),
    demandedAt: (at) => [
      ...clients.filter((client) => (available(states[at]!) & states[at]!.unsatisfied[client]!) !== 0),
      3,
      4,
      5,
    ],
    demandedBy: () => [],
    metBy: (edge) => met[edge]!,
  };
  return { states, graph };
}

/** Whether in every fair run, after each state with `whenever` comes one with `holds`. */
function leadsTo(
  { states, graph }: ReturnType<typeof allocator>,
  whenever: (state: Allocator) => boolean,
  holds: (state: Allocator) => boolean,
): boolean {
  const waiting = new Set([...states.keys()].filter((at) => whenever(states[at]!) && !holds(states[at]!)));
  for (const at of waiting) {
    for (let edge = graph.starts[at]!; edge < graph.starts[at + 1]!; edge++) {
      const to = graph.targets[edge]!;
      if (!holds(states[to]!)) waiting.add(to);
    }
  }
  return fairComponents(graph, [...waiting]).length === 0;
}

const always = (): boolean => true;

/**
 * `SimpleAllocator` of the TLA+ Examples (github.com/tlaplus/Examples, specifications/allocator), with three clients and two
 * resources. Its manifest gives 400 states. TLC's own test of it, ExamplesSimpleAllocatorTest, records that the first three
 * properties hold and that the last one is violated.
 */
test("the simple allocator of the TLA+ Examples: the verdicts are those of TLC", () => {
  const system = allocator(({ allocated }, client) => allocated[client] !== 0);
  expect(system.states).toHaveLength(400);
  const [first] = clients as [number];
  const verdicts = {
    ClientsWillReturn: leadsTo(
      system,
      ({ unsatisfied }) => unsatisfied[first] === 0,
      ({ allocated }) => allocated[first] === 0,
    ),
    ClientsWillObtain: leadsTo(
      system,
      ({ unsatisfied }) => (unsatisfied[first]! & 1) === 1,
      ({ allocated }) => (allocated[first]! & 1) === 1,
    ),
    InfOftenSatisfied: leadsTo(system, always, ({ unsatisfied }) => unsatisfied[first] === 0),
    AllocInfOftenEmpty: leadsTo(system, always, ({ allocated }) => allocated.every((held) => held === 0)),
  };
  expect(verdicts).toEqual({
    ClientsWillReturn: true,
    ClientsWillObtain: true,
    InfOftenSatisfied: true,
    AllocInfOftenEmpty: false,
  });
});

/** `SimpleAllocator2` there. The specification says which theorems hold and which do not. */
test("the allocator can deadlock if clients return resources only when fully satisfied", () => {
  const system = allocator(
    ({ unsatisfied, allocated }, client) => unsatisfied[client] === 0 && allocated[client] !== 0,
  );
  const willReturn = leadsTo(
    system,
    ({ unsatisfied }) => unsatisfied[0] === 0,
    ({ allocated }) => allocated[0] === 0,
  );
  const willObtain = leadsTo(
    system,
    ({ unsatisfied }) => (unsatisfied[0]! & 1) === 1,
    ({ allocated }) => (allocated[0]! & 1) === 1,
  );
  expect({ willReturn, willObtain }).toEqual({ willReturn: true, willObtain: false });
});

interface Ring {
  readonly state: "candidate" | "lost" | "won";
  readonly message: number;
  readonly request: never;
  readonly persisted: never;
  readonly timer: "begin";
  readonly decision: never;
}

/** An election in a ring: candidates send their number round, and the lowest comes back to its owner. */
function ring(size: number, candidates: readonly number[], isForwarded = true): Model<Ring> {
  const after = (node: number): number => (node + 1) % size;
  const protocol: Protocol<Ring> = {
    name: "Chang and Roberts",
    initial: (self) => (candidates.includes(self) ? "candidate" : "lost"),
    step(state, input, { self }) {
      const say = (message: number) => [{ kind: "send" as const, to: after(self), message }];
      if (input.kind === "start" && state === "candidate") {
        return { state, effects: [{ kind: "set-timer", timer: "begin", after: { min: 0, max: 0 } }] };
      }
      if (input.kind === "timer") return { state, effects: say(self) };
      if (input.kind !== "message") return { state, effects: [] };
      if (state === "lost") return { state, effects: isForwarded ? say(input.message) : [] };
      if (input.message < self) return { state: "lost", effects: say(input.message) };
      return { state: input.message === self ? "won" : state, effects: [] };
    },
  };
  return {
    protocol,
    nodes: size,
    eventually: [{ name: "somebody wins", holds: ({ nodes }) => nodes.some(({ state }) => state === "won") }],
  };
}

/** `MCChangRoberts` of the TLA+ Examples (specifications/chang_roberts): its manifest says that `Liveness` holds. */
test.each([[[0]], [[2]], [[0, 1]], [[1, 2]], [[0, 2]], [[0, 1, 2]]])(
  "the election of Chang and Roberts has a winner, with candidates %j",
  (candidates) => {
    expect(explore(ring(3, candidates))).toMatchObject({ ended: "exhausted", violation: null });
  },
);

test("the election of Chang and Roberts may have no winner if losers do not forward messages", () => {
  expect(explore(ring(3, [0, 1], false)).violation?.property).toBe("somebody wins");
});
