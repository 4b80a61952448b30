import { array, custom, looseObject, object, type GenericSchema } from "valibot";
import { itemAt, withoutItem } from "../../../protocols/core/index.ts";
import { commandsIn, type Executed, type Replica } from "../../../protocols/multi-paxos/index.ts";
import { exerciseWithPort } from "../../core/exercise.ts";
import { allOf } from "../../core/generated.ts";
import { slot, sparseArray, whole } from "../../core/shapes.ts";
import { executions } from "./executions.ts";
import { growth } from "./growth.ts";
import { histories } from "./histories.ts";
import { mutants, reference } from "./mutants.ts";
import { port } from "./port.ts";

/** Commands, results and states of a service can be any plain data. */
const data = custom<unknown>((value) => value !== undefined);

/** The schema does not require `tenures`, because the checks explain better why it has to be kept. */
const replica = looseObject({
  next: slot,
  service: data,
  sessions: sparseArray(looseObject({ sequence: whole, result: data })),
}) as GenericSchema<unknown, object> as GenericSchema<unknown, Replica>;

const state = looseObject({ replica });
const answer = { client: whole, sequence: whole, result: data };
const step = object({ state, answers: array(object(answer)) });

export const exercise = exerciseWithPort(port, {
  harm: "a command is skipped, executed twice or executed out of order, or a client receives a wrong result",
  lessonExports: { initial: reference.initial },
  answers: {
    initial: state,
    execute: object({ replica, executed: array(object({ ...answer, command: data })) }),
    onChosen: step,
    onAsked: step,
  },
  sources: {
    initial: (_, service) => `initial(${service}Service)`,
    execute: (source, before, value, service) =>
      `execute(${source(before)}, ${source(value)}, ${service}Service)`,
    onChosen: (source, before, chosen, value, service) =>
      `onChosen(${source(before)}, ${chosen}, ${source(value)}, ${service}Service)`,
  },
  points: 14,
  cases: [
    {
      name: "executes the commands of a slot in order, and records their results",
      points: 0,
      hint: 1,
      why: "Replicas stay identical only if each executes the same commands in the same order, and records the same sessions.",
      run: executions("executes"),
    },
    {
      name: "advances past a no-op or an empty batch",
      points: 0,
      hint: { none: "The contract has it in one sentence." },
      why: "Such a slot fills a gap. It changes nothing except `next`, which has to advance for any later slot to be executed.",
      run: executions("no-op"),
    },
    {
      name: "executes a command once, however often it is chosen",
      points: 2,
      hint: 1,
      why: "A client that retries can get its command into the log twice. The copy must have no effect, on itself or on the commands around it.",
      run: executions("once"),
    },
    {
      name: "skips a command that is older than its client's session",
      points: 1,
      hint: 1,
      why: "The command has either been executed or been abandoned, and must not take effect after the client's later one.",
      run: executions("outdated"),
    },
    {
      name: "executes slots in log order, in whatever order they arrive",
      points: 2,
      needs: ["executes the commands of a slot"],
      hint: 2,
      why: "Slots reach each replica in a different order, so each must execute exactly the slots before its first gap.",
      run: histories("order"),
    },
    {
      name: "ignores a slot that arrives twice, and discards executed slots",
      points: 1,
      needs: ["executes a command once", "answers each waiting client"],
      hint: 2,
      why: "The network can duplicate messages, and a second copy of a slot carries no new information.",
      run: allOf(histories("duplicates"), growth("bounded")),
    },
    {
      name: "answers each waiting client once, when its command is executed",
      points: 2,
      hint: 3,
      why: "A result is known only once all earlier slots have been executed, and it goes out once, from the replica that the client asked.",
      run: histories("answers"),
    },
    {
      name: "answers a retried request from the session",
      points: 1,
      hint: 3,
      why: "A client retries when its answer was lost. It needs the original result, and only the log may change the replica.",
      run: histories("repeats"),
    },
    {
      name: "does not answer a request that the session has passed",
      points: 1,
      needs: ["answers a retried request from the session"],
      hint: 3,
      why: "The session holds the result of a later command, which is not what this request asked for.",
      run: histories("outdated"),
    },
    {
      name: "every state and every result is one that the log produces",
      points: 0,
      isRun: true,
      why: "Agreeing on a log is useless unless every replica derives the same state and the same results from it.",
      run: allOf(executions("safety"), histories("safety")),
    },
  ],
  mutants,
  lessonFunctions: {
    mayExecute: {
      build: (mayExecute: (last: number | null, sequence: number) => boolean, rest) => ({
        execute(before, value, machine) {
          let now = before;
          const executed: Executed[] = [];
          for (const request of commandsIn(value)) {
            const { client, sequence } = request;
            if (!mayExecute(itemAt(now.sessions, client)?.sequence ?? null, sequence)) continue;
            // Remove the client's session, so that the reference does not overrule `mayExecute` with its own check for
            // duplicates.
            const open = { ...now, sessions: withoutItem(now.sessions, client) };
            const step = rest.execute(open, { kind: "commands", commands: [request] }, machine);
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
          "A replica executes the commands of a slot that are new, and this is the client's first.",
        ],
        [[0, 0], false, "A replica executes a command once, and this is a copy of the last one."],
        [[3, 2], false, "A replica executes a command once, and this is a late copy of an older one."],
        [[3, 4], true, "This command is new."],
      ],
    },
  },
});
