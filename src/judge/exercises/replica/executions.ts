/** `execute` on the slots of a log, in order (Ongaro's dissertation, section 6.3). */
import * as fc from "fast-check";
import { itemAt, sameData } from "../../../protocols/core/index.ts";
import {
  commandsIn,
  execute,
  type Replica,
  type Tenure,
  type Value,
} from "../../../protocols/multi-paxos/index.ts";
import { generated } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import { testSimplest } from "../../core/simplest.ts";
import { batchOf, valueText } from "../../core/slots.ts";
import type { Trial } from "../../core/trial.ts";
import {
  differenceOf,
  entryFields,
  familyPosition,
  labels,
  Log,
  replicaText,
  slotOf,
  type Entry,
  type Labels,
} from "./logs.ts";
import { services, serviceSources, type ReplicaCalls, type ServiceName } from "./port.ts";
import { range } from "../../core/labels.ts";

interface Input {
  readonly family: number;
  readonly slots: readonly (readonly Entry[] | null)[];
  /** The number of no-ops that the replica has executed before these slots. */
  readonly skipped?: number;
}

const inputs: fc.Arbitrary<Input> = fc.record({
  family: familyPosition,
  slots: fc.array(slotOf(fc.record(entryFields)), { maxLength: 5, size: "max" }),
});

const ofOneClient = (...steps: readonly number[]): readonly Entry[] =>
  steps.map((step) => ({ client: 0, step }));
const ofManyClients = (step: number): readonly Entry[] => range(20).map((client) => ({ client, step }));

const examples: readonly Input[] = range(6).flatMap((family) =>
  [ofOneClient(1, 0), ofOneClient(1, 1, -1, 0), ofOneClient(1, 2, -1)].flatMap((entries) => [
    { family, slots: entries.map((entry) => [entry]) },
    { family, slots: [entries] },
  ]),
);

const large: readonly Input[] = [
  { family: 3, slots: [ofOneClient(1, 1, 1, 1, 1, 1, 1, 1)] },
  { family: 0, slots: [ofManyClients(1), ofManyClients(0), ofOneClient(1)] },
  { family: 6, slots: [1, 0].map((step) => range(3).map((client) => ({ client, step }))) },
  ...[999, 2 ** 19 - 1].map((skipped) => ({ family: 0, slots: [ofOneClient(1), null], skipped })),
];

/** Differs from the default, so that a solution has to copy the field instead of recreating it. */
const tenures: readonly Tenure[] = [
  { number: 1, from: 0, membership: { kind: "majority", nodes: [0, 1, 2] } },
];

/** The rule that a slot tests, and a simpler value without the commands that this rule is about (see `testSimplest`). */
function featureOf({ sessions }: Replica, value: Value): { rule: string; simpler: readonly Value[] } {
  const commands = commandsIn(value);
  if (commands.length === 0) return { rule: "no-op", simpler: [] };
  const ages = commands.map(({ client, sequence }, nth) => {
    const earlier = commands.slice(0, nth).filter((one) => one.client === client);
    return (
      Math.max(itemAt(sessions, client)?.sequence ?? -1, ...earlier.map((one) => one.sequence)) - sequence
    );
  });
  const below = (age: number): readonly Value[] => [
    batchOf(...commands.filter((_, nth) => ages[nth]! < age)),
  ];
  if (ages.some((age) => age > 0)) return { rule: "outdated", simpler: below(1) };
  return ages.includes(0) ? { rule: "once", simpler: below(0) } : { rule: "executes", simpler: [] };
}

function checkSlot(
  module: ReplicaCalls,
  trial: Trial,
  before: Replica,
  slot: Value,
  service: ServiceName,
): boolean {
  const simpler = (value: Value) => featureOf(before, value).simpler;
  return testSimplest(trial, slot, simpler, (value, check) => {
    const got = module.execute(before, value, service);
    const wanted = execute<unknown, unknown, unknown>(before, value, services[service]);
    const difference =
      differenceOf(got.replica, wanted.replica) ??
      (sameData(got.executed, wanted.executed)
        ? null
        : `\`executed\` should be ${literal(wanted.executed)}, but is ${literal(got.executed)}`);
    return check(featureOf(before, value).rule, difference === null, () => {
      const sessions = [...new Set(commandsIn(value).map(({ client }) => client))].flatMap((client) => {
        const session = itemAt(before.sessions, client);
        return session === null
          ? []
          : [`The session of client ${client} is at sequence ${session.sequence}. `];
      });
      return {
        sentence: `${sessions.slice(0, 3).join("")}Slot ${before.next} holds ${valueText(value)}. Afterwards ${difference}.`,
        expected: `${replicaText(wanted.replica)}; executed: ${literal(wanted.executed)}`,
        ...(!sameData(got.replica.tenures, before.tenures) && {
          why: "The replica's other fields are replicated state that belongs to other parts of the protocol, so they must pass through unchanged.",
        }),
      };
    });
  });
}

export const executions = generated<ReplicaCalls, Input, Labels>({
  labels,
  examples,
  inputs,
  count: 150,
  large,
  faults: { initial: "executes", execute: "executes" },
  play(module, input, trial, families) {
    const family = families[input.family]!;
    const log = new Log(input.slots, family);
    trial.define(serviceSources[family.service]);
    trial.omit("tenures");
    let { replica } = module.initial(family.service);
    const difference = differenceOf(replica, log.before(0));
    let isCorrect =
      difference === null ||
      trial.check("executes", false, () => ({
        sentence: `In the initial replica, ${difference}.`,
        expected: "a state whose `replica` is `blank(service)`",
      }));
    if (input.family % 2 === 1) replica = { ...replica, tenures };
    if (input.skipped !== undefined) replica = { ...replica, next: input.skipped };
    for (const value of log.values) {
      isCorrect &&= checkSlot(module, trial, replica, value, family.service);
      ({ replica } = module.execute(replica, value, family.service));
      if (!log.checkSafety(trial, replica, [])) return;
    }
  },
});
