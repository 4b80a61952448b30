/** Commands and batches for the batcher's suites, and how the feedback describes them. */
import * as fc from "fast-check";
import { type Random, type Time } from "../../../protocols/core/index.ts";
import type { Command } from "../../../protocols/leaderless-log/index.ts";
import type { Batch } from "./port.ts";
import { range } from "../../core/labels.ts";

interface Family {
  /** The id of the proposer that runs the solution. */
  readonly proposer: number;
  readonly otherProposer: number;
  readonly clients: readonly number[];
  /** The number of each client's first command, in the order of `clients`. */
  readonly firstNumbers: readonly number[];
  readonly start: Time;
}

export type Labels = readonly Family[];

/**
 * Families of ids and times that expose common slips: 0 is falsy, 9 and 999 sort after 10 and 1000 as text, and late times
 * overflow 32 bits. Only fixed inputs use the last family, whose clients share their lowest byte, and whose numbers overflow.
 */
export function labels(random: Random): Labels {
  const client = random.integer(41, 44);
  return [
    {
      proposer: 1,
      otherProposer: 2,
      clients: range(4).map((nth) => client + nth),
      firstNumbers: [0, 0, 0, 0],
      start: 300,
    },
    { proposer: 0, otherProposer: 1, clients: [10, 0, 1, 9], firstNumbers: [9, 9, 9, 99], start: 997 },
    {
      proposer: 1,
      otherProposer: 0,
      clients: [0, 33, 1, 32],
      firstNumbers: [0, 3, 0, 1],
      start: 2 ** 32 - 3,
    },
    { proposer: 0, otherProposer: 1, clients: [11, 1, 0, 2], firstNumbers: [1, 12, 1, 1], start: 0 },
    {
      proposer: 1,
      otherProposer: 257,
      clients: [1, 257, 513, 769],
      firstNumbers: [2 ** 32 - 1, 999, 0, 0],
      start: 300,
    },
  ];
}

/**
 * The arrival of a command. `client` is a position in the family's clients, and `after` is the time since the previous command.
 */
export interface Arrival {
  readonly client: number;
  readonly after: number;
}

export const arrivalFields = {
  client: fc.nat(3),
  after: fc.constantFrom(1, 1, 1, 0, 0, 0, 0, 0, 0, 2, 2, 2, 2 ** 31 + 1),
};

/** Numbers the commands of each client, and keeps the time. Only commands of one client can arrive at the same time. */
export class Clients {
  now: Time;
  readonly #family: Family;
  readonly #commands: Command[] = [];

  constructor(family: Family) {
    this.#family = family;
    this.now = family.start;
  }

  next({ client: position, after }: Arrival): Command {
    const client = this.#family.clients[position] ?? 40 + position;
    const last = this.#commands.at(-1);
    if (last !== undefined) this.now += Math.max(after, last.client === client ? 0 : 1);
    const number =
      (this.#family.firstNumbers[position] ?? 9) +
      this.#commands.filter((one) => one.client === client).length;
    this.#commands.push({ client, number, askedAt: this.now });
    return this.#commands.at(-1)!;
  }
}

const outcomes = [
  "won",
  "other proposer",
  "empty",
  "own empty",
  "own earlier",
  "own others",
  "own shorter",
  "own longer",
  "own swapped",
] as const;

export type Outcome = (typeof outcomes)[number];

export const losses: readonly Outcome[] = outcomes.slice(1);

/**
 * The batch that is chosen in the slot for which `mine` was proposed. If `mine` loses, the winner resembles it as closely as the
 * contract allows: the two share no command, and a winner from the same proposer dates from before a restart.
 */
export function chosenFor(mine: Batch, outcome: Outcome, { otherProposer, firstNumbers }: Family): Batch {
  const { proposer, commands } = mine;
  // No client of this proposer has an id of 1,000 or more.
  const strangers = commands.map((command) => ({ ...command, client: command.client + 1_000 }));
  const own = (others: readonly Command[]): Batch => ({
    proposer,
    commands: others.map((command, askedAt) => ({ ...command, askedAt })),
  });
  switch (outcome) {
    case "won":
      // It has come over the network, so its keys may be in another order.
      return {
        commands: commands.map(({ client, number, askedAt }) => ({ askedAt, number, client })),
        proposer,
      };
    case "other proposer":
      return { proposer: otherProposer, commands: strangers };
    case "empty":
      return { proposer: otherProposer, commands: [] };
    case "own empty":
      return own([]);
    case "own earlier":
      return {
        proposer,
        commands: commands.slice(0, Math.min(...firstNumbers)).map((one, number) => ({ ...one, number })),
      };
    case "own others":
      return own(strangers);
    case "own shorter":
      return own(strangers.slice(0, -1));
    case "own longer":
      return own([...strangers, { client: 999, number: 0, askedAt: 0 }]);
    case "own swapped":
      // Joined into one key, client 11 with number 1 equals client 1 with number 11.
      return own(
        commands.length === 1 && commands[0]!.client === 11 && commands[0]!.number === 1
          ? [{ client: 1, number: 11, askedAt: 0 }]
          : strangers,
      );
  }
}

export const isSame = (a: Command, b: Command): boolean => a.client === b.client && a.number === b.number;

export const commandText = ({ client, number }: Command): string => `command ${number} of client ${client}`;

export function commandsText(commands: readonly Command[]): string {
  const texts = commands.map(commandText);
  const shown = texts.length > 5 ? [...texts.slice(0, 2), `${texts.length - 3} more`, texts.at(-1)] : texts;
  return texts.length === 0 ? "no commands" : `[${shown.join(", ")}]`;
}
