/** Single calls of `nextBatch`. The contract determines the answer. */
import * as fc from "fast-check";
import { sameData } from "../../../protocols/core/index.ts";
import type { Command } from "../../../protocols/leaderless-log/index.ts";
import { generated } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import { testSimplest } from "../../core/simplest.ts";
import {
  arrivalFields,
  Clients,
  commandsText,
  commandText,
  labels,
  type Arrival,
  type Labels,
} from "./commands.ts";
import { eligible, reference } from "./mutants.ts";
import type { BatcherModule, BatchingInput } from "./port.ts";
import { range } from "../../core/labels.ts";

interface Input {
  readonly family: number;
  readonly size: number;
  /** For each batch in flight, the positions of its clients. */
  readonly inFlight: readonly (readonly number[])[];
  /** How many more batches fit into the window. */
  readonly room: number;
  readonly queue: readonly Arrival[];
  /** How many commands at the head of the queue are older than the batches in flight, because they have lost a slot. */
  readonly requeued: number;
  /** The time since the last command arrived. */
  readonly idle: number;
  readonly delay: number;
}

const inputs: fc.Arbitrary<Input> = fc.record({
  family: fc.nat(3),
  size: fc.constantFrom(2, 3, 3, 4, 1),
  inFlight: fc.array(fc.array(fc.nat(6), { maxLength: 3, size: "max" }), { maxLength: 3, size: "max" }),
  room: fc.constantFrom(1, 1, 1, 1, 2, 3, 0, 0, -1),
  queue: fc.array(fc.record(arrivalFields), { maxLength: 6, size: "max" }),
  requeued: fc.constantFrom(0, 0, 1, 2),
  idle: fc.nat(3),
  delay: fc.constantFrom(3, 2, 4, 5, 20, 1, 0, 2 ** 32),
});

const arrivals = (...clients: readonly number[]): readonly Arrival[] =>
  clients.map((client) => ({ client, after: 1 }));

const idle: Input = { family: 0, size: 3, inFlight: [], room: 1, queue: [], requeued: 0, idle: 0, delay: 5 };

const examples: readonly Input[] = [
  // Around the deadline of the oldest command, for each length of the queue.
  ...[0, 3].flatMap((family) =>
    range(5).flatMap((length) =>
      [0, 1, 2].map((wait) => ({
        ...idle,
        family,
        queue: arrivals(...range(length)),
        delay: length,
        idle: wait,
      })),
    ),
  ),
  { ...idle, queue: arrivals(0), delay: 0 },
  { ...idle, queue: arrivals(0), delay: 5_000, idle: 4_999 },
  { ...idle, queue: arrivals(0), delay: 5_000, idle: 5_000 },
];

/** Long lists, which catch solutions that look at only some of the items, and large ids. */
const large: readonly Input[] = [
  { ...idle, size: 70, queue: arrivals(...range(72)), delay: 500 },
  { ...idle, size: 12, queue: arrivals(...range(13).map(() => 0)), delay: 500 },
  { ...idle, size: 2, inFlight: [[0]], queue: arrivals(...range(20).map(() => 0), 1, 2), delay: 500 },
  ...range(6).map((held) => ({
    ...idle,
    size: 1,
    inFlight: range(6).map((one) => [one]),
    queue: arrivals(held),
  })),
  { ...idle, size: 12, inFlight: [range(12)], queue: arrivals(11), delay: 0 },
  ...[1, 0].map((room) => ({
    ...idle,
    inFlight: range(260).map(() => []),
    room,
    queue: arrivals(0),
    delay: 0,
  })),
  { ...idle, family: 4, inFlight: [[0]], queue: arrivals(0, 1, 2), delay: 0 },
];

function stateOf(
  { family, size, inFlight, room, queue, requeued, idle, delay }: Input,
  families: Labels,
): BatchingInput {
  const clients = new Clients(families[family]!);
  const older = queue.slice(0, requeued).filter(({ client }) => !inFlight.flat().includes(client));
  const waiting = older.map((arrival) => clients.next(arrival));
  const proposed = inFlight.map((positions, nth) => ({
    proposer: families[family]!.proposer,
    commands: positions
      .filter((client) => !inFlight.slice(0, nth).flat().includes(client))
      .slice(0, size)
      .map((client) => clients.next({ client, after: 1 })),
  }));
  waiting.push(...queue.slice(older.length).map((arrival) => clients.next(arrival)));
  const window = Math.max(1, proposed.length + room);
  return { queue: waiting, inFlight: proposed, now: clients.now + idle, size, delay, window };
}

/**
 * Finds the rule that this answer tests, and simpler versions of the input in which that rule does not apply (see
 * `testSimplest`).
 */
function featureOf(
  state: BatchingInput,
  got: readonly Command[],
): { rule: string; simpler: readonly BatchingInput[] } {
  if (state.inFlight.length >= state.window) return { rule: "window", simpler: [] };
  const free = eligible(state);
  const wanted = reference.nextBatch(state);
  if (free.length < state.queue.length) {
    const rule = heldIn(state, got) ? "holds back" : wanted.length === 0 ? "waits" : "other clients";
    return { rule, simpler: rule === "holds back" ? [] : [{ ...state, queue: free }] };
  }
  if (wanted.length === 0) return { rule: "waits", simpler: [] };
  if (new Set(free.map(({ client }) => client)).size === free.length)
    return { rule: wanted.length === state.size ? "full" : "due", simpler: [] };
  // Distinct clients cannot arrive at the same time, so only the oldest command keeps its time.
  const queue = free.map((one, nth) => ({ ...one, client: 200 + nth, askedAt: free[0]!.askedAt + nth }));
  const now = Math.max(state.now, queue.at(-1)!.askedAt);
  return { rule: "one client", simpler: [{ ...state, queue, now, delay: state.delay + now - state.now }] };
}

const heldIn = (state: BatchingInput, commands: readonly Command[]): Command | undefined =>
  commands.find((command) => eligible({ ...state, queue: [command] }).length === 0);

function situation(state: BatchingInput, got: readonly Command[]): string {
  const { inFlight, window, queue, size, delay, now } = state;
  if (inFlight.length >= window)
    return `The window is ${window}, and the number of batches in flight is ${inFlight.length}.`;
  const free = eligible(state);
  const held = heldIn(state, got) ?? heldIn(state, queue);
  const waiting =
    free.length === 0
      ? "no command is eligible"
      : `${free.length === 1 ? "1 command is" : `${free.length} commands are`} eligible, of which the oldest has waited ${now - free[0]!.askedAt} µs`;
  const blocked = held
    ? ` Client ${held.client} has a command in flight, so ${commandText(held)} is not eligible.`
    : "";
  return `The size is ${size}, the delay is ${delay} µs, and ${waiting}.${blocked}`;
}

export const batches = generated<BatcherModule, Input, Labels>({
  labels,
  examples,
  inputs,
  count: 800,
  large,
  faults: { nextBatch: "full" },
  play(module, input, trial, families) {
    const simpler = (state: BatchingInput) =>
      featureOf(
        state,
        trial.probe(() => module.nextBatch(state)),
      ).simpler;
    testSimplest(trial, stateOf(input, families), simpler, (state, check) => {
      const [got, wanted] = [module.nextBatch(state), reference.nextBatch(state)];
      const { rule } = featureOf(state, got);
      if (rule === "other clients" && got.length > 0) trial.covers("holds back");
      return check(rule, sameData(got, wanted), () => ({
        sentence: `${situation(state, got)} The batch should hold ${commandsText(wanted)}, but it holds ${commandsText(got)}.`,
        expected: literal(wanted),
      }));
    });
  },
});
