/** Histories of one proposer whose batches win and lose their slots. Only safety is checked, so any timing passes. */
import * as fc from "fast-check";
import type { Command } from "../../../protocols/leaderless-log/index.ts";
import type { Run } from "../../core/exercise.ts";
import { generated } from "../../core/generated.ts";
import type { Trial } from "../../core/trial.ts";
import {
  arrivalFields,
  chosenFor,
  Clients,
  commandText,
  isSame,
  labels,
  losses,
  type Arrival,
  type Labels,
  type Outcome,
} from "./commands.ts";
import type { Batch, BatcherModule } from "./port.ts";
import { range } from "../../core/labels.ts";

interface History {
  readonly family: number;
  readonly size: number;
  readonly window: number;
  readonly delay: number;
  /**
   * Each event is the arrival of a command, or the outcome of the oldest batch in flight. After the last event, the proposer wins
   * every slot.
   */
  readonly events: readonly (Arrival | Outcome)[];
}

const histories: fc.Arbitrary<History> = fc.record({
  family: fc.nat(3),
  size: fc.constantFrom(1, 2, 2, 3),
  window: fc.constantFrom(2, 3, 1, 4),
  delay: fc.constantFrom(0, 2, 3),
  events: fc.array(
    fc.oneof(
      { arbitrary: fc.record(arrivalFields), weight: 2 },
      { arbitrary: fc.constantFrom<Outcome>("other proposer", "won", "won", ...losses), weight: 1 },
    ),
    { maxLength: 12, size: "max" },
  ),
});

const arrivals = (...clients: readonly number[]): readonly Arrival[] =>
  clients.map((client) => ({ client, after: 0 }));

const simple = { family: 1, size: 1, window: 2, delay: 0 };

/** Situations that random histories rarely reach: each kind of rival, ties in time, a wide window and a large batch. */
const rare: readonly History[] = [
  ...range(4).flatMap((family) =>
    losses.flatMap((loss): History[] => [
      { ...simple, family, events: [...arrivals(0, 0), loss] },
      { ...simple, family, size: 2, delay: 3, events: [...arrivals(0, 1, 1), loss] },
    ]),
  ),
  ...range(5).map((client): History => {
    const wins = range(client).map((): Outcome => "won");
    return { ...simple, window: 6, events: [...arrivals(...range(5), client), ...wins, "other proposer"] };
  }),
  { ...simple, size: 12, delay: 50, events: [...arrivals(...range(12), 11), "other proposer"] },
];

class Proposer {
  isStopped = false;
  queue: readonly Command[] = [];
  inFlight: readonly Batch[] = [];
  readonly #module: BatcherModule;
  readonly #trial: Trial;
  readonly #history: History;
  readonly #family: Labels[number];
  readonly #clients: Clients;
  /** The commands that have arrived and are not in the log, oldest first. */
  #pending: readonly Command[] = [];

  constructor(module: BatcherModule, trial: Trial, history: History, family: Labels[number]) {
    this.#module = module;
    this.#trial = trial;
    this.#history = history;
    this.#family = family;
    this.#clients = new Clients(family);
  }

  receive(arrival: Arrival): void {
    const command = this.#clients.next(arrival);
    this.queue = [...this.queue, command];
    this.#pending = [...this.#pending, command];
  }

  /** Proposes batches until the solution returns none. */
  propose(after = 0): void {
    const { size, window, delay } = this.#history;
    const now = (this.#clients.now += after);
    while (this.queue.length > 0 && !this.isStopped) {
      const input = { queue: this.queue, inFlight: this.inFlight, now, size, delay, window };
      if (this.#trial.probe(() => this.#module.nextBatch(input)).length === 0) return;
      const commands = this.#module.nextBatch(input);
      // The protocol rejects a batch with a command that is not waiting, so the run cannot continue.
      this.isStopped = !commands.every((one) => input.queue.some((other) => isSame(one, other)));
      this.queue = input.queue.filter((one) => !commands.some((other) => isSame(one, other)));
      this.inFlight = [...this.inFlight, { proposer: this.#family.proposer, commands }];
    }
  }

  decide(outcome: Outcome): void {
    const [mine, ...others] = this.inFlight;
    if (mine === undefined) return;
    this.inFlight = others;
    this.#trial.note(() => `The oldest batch in flight ${outcome === "won" ? "wins" : "loses"} its slot.`);
    this.queue = this.#module.requeue(this.queue, mine, chosenFor(mine, outcome, this.#family));
    if (outcome === "won") for (const command of mine.commands) this.#execute(command);
    const kept = [...this.queue, ...others.flatMap(({ commands }) => commands)];
    const lost = this.#pending.find((one) => !kept.some((other) => isSame(one, other)));
    this.#require(
      lost === undefined,
      () =>
        `Your proposer loses ${commandText(lost!)}: it is neither in the log, nor in flight, nor in the queue.`,
    );
  }

  #execute(command: Command): void {
    const due = this.#pending.find(({ client }) => client === command.client);
    const isPending = this.#pending.some((one) => isSame(one, command));
    this.#require(isPending && due!.number === command.number, () =>
      isPending
        ? `The log gets ${commandText(command)} before that client's command ${due!.number}.`
        : `The log gets ${commandText(command)} a second time.`,
    );
    this.#pending = this.#pending.filter((one) => !isSame(one, command));
  }

  #require(holds: boolean, sentence: () => string): void {
    const expected = "each command enters the log exactly once, in its client's order";
    this.isStopped ||= !this.#trial.invariant("exactly once", holds, () => ({
      sentence: sentence(),
      expected,
    }));
  }
}

function play(module: BatcherModule, history: History, trial: Trial, families: Labels): void {
  const proposer = new Proposer(module, trial, history, families[history.family]!);
  const lastWins = history.events.map((): Outcome => "won");
  for (const [nth, event] of [...history.events, ...lastWins, "won" as const].entries()) {
    if (proposer.isStopped) return;
    if (typeof event === "string") proposer.decide(event);
    else proposer.receive(event);
    proposer.propose(nth < history.events.length ? 0 : history.delay);
  }
}

const runs = (count: number, large: readonly History[]): Run<BatcherModule> =>
  generated<BatcherModule, History, Labels>({
    labels,
    inputs: histories,
    count,
    large,
    faults: { nextBatch: "exactly once", requeue: "exactly once" },
    play,
  })("exactly once");

export const fewHistories = runs(15, []);

export const manyHistories = runs(120, rare);
