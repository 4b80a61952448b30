import { array, custom, looseObject, object } from "valibot";
import { itemAt, withoutItem, sameData, type Random } from "../../../../protocols/core/index.ts";
import { commandsIn, noOp, type Value } from "../../../../protocols/multi-paxos/index.ts";
import type { LedgerCommand } from "../../../../protocols/services/index.ts";
import {
  whole,
  sparseArray,
  clientCommand,
  ledgerCommand,
  ledgerExecution,
  ledgerReplica,
  ledgerResult,
  slot,
  value,
} from "../../shapes.ts";
import type { Json } from "../../plain-data.ts";
import { exerciseWithPort, type OldRun as Run } from "../../exercise.ts";
import { withRandomInputs } from "../../cases.ts";
import { show } from "../../sentences.ts";
import { answering } from "./cases.ts";
import { mutants, fresh, initial } from "./mutants.ts";
import { port, type ReplicaModule, type Book, type ReplicaCalls, type Wish } from "./port.ts";
import { drawLog, referenceCalls, difference, valueText, wishText, type Log } from "./inputs.ts";

const step = object({
  // A solution may have other fields.
  state: looseObject({
    replica: ledgerReplica,
    chosen: sparseArray(value(ledgerCommand)),
    waiting: sparseArray(clientCommand(ledgerCommand)),
  }),
  answers: array(object({ client: whole, sequence: whole, result: ledgerResult })),
});

/** The port has read it already: it is plain data. */
const json = custom<Json>((value) => value !== undefined);

const played = object({
  next: slot,
  holds: json,
  answers: array(object({ client: whole, sequence: whole, result: json })),
});

export const exercise = exerciseWithPort(port, {
  harm: "a payment can be made twice",
  lessonExports: { initial },
  answers: { execute: ledgerExecution, onChosen: step, onAsked: step, play: played },
  cases: [
    // Section 2.1 of *Paxos Made Moderately Complex*, and section 6.3 of Ongaro's thesis.
    {
      name: "executes the commands of a slot in order, and keeps the results",
      points: 1,
      hint: 1,
      why: "All replicas must execute the same commands in the same order. Otherwise their states differ.",
      run: (module, random) => keepsFields(module) ?? onLogs((random) => drawLog(random))(module, random),
    },
    {
      name: "skips a no-op",
      points: 1,
      hint: { none: "The contract has it in one sentence." },
      why: "It fills a gap that an earlier leader has left. A replica that stops there stops for ever.",
      run: onLogs((random) => drawLog(random, { noOps: 0.4 })),
    },
    {
      name: "executes a command once, in the first slot that contains it",
      points: 2,
      hint: 1,
      why: "A client that asks twice may get its command into the log twice, from two leaders. It wants to pay once.",
      run: onLogs((random) => drawLog(random, { copies: 0.3 })),
    },
    {
      name: "executes nothing that comes after a later command of the same client",
      points: 1,
      hint: 1,
      why: "The client has given up this command and continued. It must not take effect after the later one.",
      run: onLogs((random) => drawLog(random, { older: 0.4 })),
    },
    ...answering,
  ],
  mutants,
  lessonFunctions: {
    mayExecute: {
      build: (mayExecute: (last: number | null, sequence: number) => boolean, rest) => ({
        execute(before, value, machine) {
          let now = before;
          const executed: ReturnType<ReplicaModule["execute"]>["executed"][number][] = [];
          for (const wish of commandsIn(value)) {
            const { client, sequence } = wish;
            if (!mayExecute(itemAt(now.sessions, client)?.sequence ?? null, sequence)) continue;
            // The reference would look at the session itself.
            const open = { ...now, sessions: withoutItem(now.sessions, client) };
            const step = rest.execute(open, { kind: "commands", commands: [wish] }, machine);
            now = step.replica;
            executed.push(...step.executed);
          }
          return { replica: { ...now, next: before.next + 1 }, executed };
        },
      }),
      examples: [
        [
          [null, 0],
          true,
          "A ward executes the commands of a slot that are new, and this is the client's first.",
        ],
        [[0, 0], false, "A ward executes a command once, and this is a copy of the last one."],
        [[3, 2], false, "A ward executes a command once, and this is a late copy of an older one."],
        [[3, 4], true, "This command is new."],
      ],
    },
  },
});

/** The only field that the exercise does not name. */
function keepsFields(module: ReplicaCalls): string | null {
  const { tenures } = module.execute(fresh.replica, noOp).replica;
  return sameData(tenures, fresh.replica.tenures)
    ? null
    : "What execute is given as `replica` has another field, “tenures”. It is changed or missing in the answer: keep the fields that you do not need.";
}

function onLogs(draw: (random: Random) => Log): Run<ReplicaCalls> {
  return withRandomInputs(draw, 6, (module, log) => {
    let { replica } = fresh;
    for (const value of log) {
      const [got, wanted] = [module.execute(replica, value), referenceCalls.execute(replica, value)];
      const wrong =
        difference(got.replica, wanted.replica) ??
        (sameData(got.executed, wanted.executed)
          ? null
          : {
              sentence: `It should say that it has executed ${executedText(wanted.executed)}; it says ${executedText(got.executed)}.`,
            });
      if (wrong !== null) return { sentence: `${replicaText(replica, value)} ${wrong.sentence}` };
      ({ replica } = wanted);
    }
    return null;
  });
}

/** What a replica knows that matters for this value. */
function replicaText({ next, service, sessions }: Book, value: Value<LedgerCommand>): string {
  const clients = [...new Set(commandsIn(value).map(({ client }) => client))];
  const known = clients.map((client) => {
    const session = itemAt(sessions, client);
    return session === null ? `none of client ${client}` : `command ${session.sequence} of client ${client}`;
  });
  const last = known.length === 0 ? "" : ` The last that it has executed: ${known.join(", ")}.`;
  return `A replica with ${service["fund"] ?? "no money"} in the fund executes slot ${next}: ${valueText(value)}.${last}`;
}

const executedText = (executed: readonly (Wish & { readonly result: unknown })[]): string =>
  executed.map((one) => `${wishText(one)} (${show(one.result)})`).join(", ") || "nothing";
