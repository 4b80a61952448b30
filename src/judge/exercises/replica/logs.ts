/** Logs with repeated and outdated commands, and what executing them must yield. */
import * as fc from "fast-check";
import { itemAt, itemsFrom, sameData, type Random } from "../../../protocols/core/index.ts";
import {
  blank,
  execute,
  noOp,
  type ClientCommand,
  type Execution,
  type Replica,
  type Value,
} from "../../../protocols/multi-paxos/index.ts";
import { literal } from "../../core/literal.ts";
import { batchOf } from "../../core/slots.ts";
import type { Trial } from "../../core/trial.ts";
import { services, type OwnStep, type ServiceName } from "./port.ts";
import { range } from "../../core/labels.ts";

export interface Family {
  readonly service: ServiceName;
  readonly clients: readonly number[];
  /** The first sequence number of each client, in the order of `clients`. */
  readonly firstSequences: readonly number[];
  /** The content of every command, if they are all alike. */
  readonly content?: string;
}

export type Labels = readonly Family[];

/**
 * Families of ids that expose common slips: 0 is falsy, 9 sorts after 10 as text, and client 1 with sequence 10 concatenates to
 * the same string as client 11 with sequence 0.
 */
export function labels(random: Random): Labels {
  const client = random.integer(41, 45);
  return [
    { service: "journal", clients: range(3).map((nth) => client + nth), firstSequences: [1, 1, 1] },
    { service: "journal", clients: [0, 300, 10], firstSequences: [9, 9, 2 ** 32 - 1] },
    { service: "journal", clients: [11, 0, 1], firstSequences: [0, 0, 10] },
    { service: "register", clients: [4, 0, 3], firstSequences: [0, 0, 0] },
    { service: "journal", clients: [3, 16, 0], firstSequences: [0, 1, 0], content: "tick" },
    // After the first command, the state and the result never change.
    { service: "register", clients: [0, 3, 16], firstSequences: [1, 0, 5], content: "x" },
    // Only fixed inputs use these clients, which are equal in their lowest 16 bits.
    { service: "journal", clients: [1, 2 ** 16 + 1, 2 ** 29 + 1], firstSequences: [1, 1, 1] },
  ];
}

export const familyPosition = fc.nat(5);

/** A command of the client at this position. Its sequence number is `step` above the client's highest one so far. */
export interface Entry {
  readonly client: number;
  readonly step: number;
}

export const entryFields = { client: fc.nat(2), step: fc.constantFrom(1, 1, 1, 1, 1, 0, 0, -1, -2, 2, 3) };

/** The commands of a slot, or null for a no-op. */
export const slotOf = <T>(entry: fc.Arbitrary<T>): fc.Arbitrary<readonly T[] | null> =>
  fc.oneof(
    { withCrossShrink: true },
    { arbitrary: fc.constant(null), weight: 1 },
    { arbitrary: fc.constant([]), weight: 1 },
    { arbitrary: fc.array(entry, { minLength: 1, maxLength: 3, size: "max" }), weight: 10 },
  );

/** Ordered so that different commands can have equal contents, and so that a command can follow a truthy or a falsy state. */
const registerValues = ["x", 0, "x", null, "", false, "x"];

export function commandOf(
  { service, clients, content }: Family,
  position: number,
  sequence: number,
): ClientCommand {
  const command =
    service === "journal"
      ? `${"abcdefghijklmnopqrstuvwxyz"[position]}${sequence}`
      : registerValues[(2 * position + sequence) % registerValues.length];
  return { client: clients[position] ?? 20 + position, sequence, command: content ?? command };
}

/** A log, executed correctly. */
export class Log {
  readonly values: readonly Value[];
  /** By slot, the replica after it and the commands that it executes. */
  readonly executions: Execution[] = [];
  readonly #initial: Replica;
  readonly #family: Family;

  constructor(slots: readonly (readonly Entry[] | null)[], family: Family) {
    const highest = new Map<number, number>();
    const numbered = ({ client, step }: Entry): ClientCommand => {
      const last = highest.get(client);
      const sequence =
        last === undefined
          ? (family.firstSequences[client] ?? 0) + Math.max(0, step - 1)
          : Math.max(0, last + step);
      highest.set(client, Math.max(sequence, last ?? 0));
      return commandOf(family, client, sequence);
    };
    this.values = slots.map((entries) => (entries === null ? noOp : batchOf(...entries.map(numbered))));
    this.#family = family;
    const service: Parameters<typeof execute>[2] = services[family.service];
    this.#initial = blank(service);
    for (const [slot, value] of this.values.entries())
      this.executions.push(execute(this.before(slot), value, service));
  }

  before(slot: number): Replica {
    return this.executions[slot - 1]?.replica ?? this.#initial;
  }

  /**
   * A replica is safe if its service is in the state after some prefix of the log, and if each of its answers is the result that
   * executing the log produces. It may lag behind.
   */
  checkSafety(trial: Trial, { service }: Replica, answers: OwnStep["answers"]): boolean {
    const executed = this.executions.flatMap((one) => one.executed);
    const last = this.before(this.values.length).service;
    // Each result is the state before its command.
    const isOnTrack = [...executed.map(({ result }) => result), last].some((state) =>
      sameData(state, service),
    );
    const order = (): string => literal(executed.map(({ command }) => command));
    const resultOf = ({ client, sequence }: OwnStep["answers"][number]) =>
      executed.find((one) => one.client === client && one.sequence === sequence);
    const wrong = answers.find((one) => !sameData(resultOf(one)?.result, one.result));
    return trial.invariant("safety", isOnTrack && wrong === undefined, () => {
      const truth = `Executed in order and without repeats, the commands of the log are ${order()}.`;
      if (wrong === undefined)
        return {
          sentence: `${truth} Your ${this.#family.service} holds ${literal(service)}, which no prefix of these commands produces.`,
          expected: "the state after a prefix of the log",
        };
      const due = resultOf(wrong);
      return {
        sentence: `${truth} Client ${wrong.client} is told that its command with sequence ${wrong.sequence} returned ${literal(wrong.result)}, but ${due ? `it returns ${literal(due.result)}` : "the log never executes it"}.`,
        expected: "only results that the log produces",
      };
    });
  }
}

/** How a replica differs from the correct one, or null if it does not. */
export function differenceOf(got: Replica, wanted: Replica): string | null {
  const sessionText = ({ sessions }: Replica, client: number): string => {
    const session = itemAt(sessions, client);
    return literal(session && { sequence: session.sequence, result: session.result });
  };
  const field = (["service", "next", "tenures"] as const).find((name) => !sameData(got[name], wanted[name]));
  if (field !== undefined)
    return `\`${field}\` should be ${literal(wanted[field])}, but is ${literal(got[field])}`;
  const client = [...itemsFrom(wanted.sessions), ...itemsFrom(got.sessions)].find(
    ({ index }) => sessionText(got, index) !== sessionText(wanted, index),
  )?.index;
  if (client === undefined) return null;
  return `the session of client ${client} should be ${sessionText(wanted, client)}, but is ${sessionText(got, client)}`;
}

export const replicaText = ({ next, service }: Replica): string =>
  `a replica with next: ${next}, service: ${literal(service)}, and each client's last executed command in its session`;
