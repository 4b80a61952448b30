import * as v from "valibot";
import { seconds } from "../../protocols/core/index.ts";
import type { Round, Schedule } from "./schedule.ts";

/** The limits of a schedule, which bound the work of running one that comes from a file or a sandbox. */
export const scheduleLimits = {
  servers: 9,
  clients: 150,
  rounds: 200,
  /** The calls of all periods together. */
  calls: 1_000,
  hops: 12,
  /** The longest deadline, duration or latency. */
  time: seconds(30),
} as const;

/** Data is not a valid schedule. The message says why. */
export class ScheduleError extends Error {
  override readonly name = "ScheduleError";
}

const integer = (min: number, max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const list = <Item extends v.GenericSchema>(item: Item, max: number) =>
  v.pipe(v.array(item), v.maxLength(max));
const flag = v.exactOptional(v.boolean());
const count = integer(0, 1_000);
const time = integer(0, scheduleLimits.time);
const probability = v.exactOptional(v.pipe(v.number(), v.minValue(0), v.maxValue(1)));

const sizes = {
  version: v.literal(1),
  servers: integer(1, scheduleLimits.servers),
  clients: integer(1, scheduleLimits.clients),
};

function roundSchema(
  servers: number,
  clients: number,
  isOperation: (name: string) => boolean,
): v.GenericSchema<Round> {
  const node = integer(0, servers - 1);
  const group = list(node, servers);
  const operation = v.pipe(
    v.string(),
    v.check(isOperation, ({ received }) => `unknown operation ${received}`),
  );
  const call = { operation, client: integer(0, clients - 1) };
  const step = { kind: v.literal("step"), node, crashAfter: v.exactOptional(count) };
  const flow = {
    node,
    group,
    hops: integer(0, scheduleLimits.hops),
    echo: v.exactOptional(node),
    holdsReplies: flag,
    holdsOwn: flag,
    duplicates: flag,
    reverses: flag,
    crash: v.exactOptional(v.strictObject({ node, writes: count })),
  };
  const late = { from: v.exactOptional(node), count, skip: integer(0, 1_000_000), isDuplicate: flag };
  const latency = v.pipe(
    v.strictObject({ min: time, max: time }),
    v.check(({ min, max }) => min <= max, "min must not exceed max"),
  );
  return v.variant("kind", [
    v.strictObject({ kind: v.literal("election"), endsOnResponse: flag, ...flow }),
    v.strictObject({ kind: v.picklist(["resume", "reboot"]), ...flow }),
    v.strictObject({ kind: v.literal("timer"), index: count, ...flow }),
    v.strictObject({ kind: v.literal("call"), ...call, isRetry: flag, flushes: flag, ...flow }),
    v.strictObject({ kind: v.literal("late"), ...late, ...flow }),
    v.variant("action", [
      v.strictObject({ ...step, action: v.picklist(["crash", "restart"]) }),
      v.strictObject({ ...step, action: v.picklist(["timer", "deliver"]), index: count }),
      v.strictObject({ ...step, action: v.literal("call"), ...call }),
    ]),
    v.strictObject({
      kind: v.literal("period"),
      down: v.exactOptional(group),
      cutOff: v.exactOptional(group),
      calls: list(operation, scheduleLimits.calls),
      concurrency: v.exactOptional(integer(1, clients)),
      via: v.exactOptional(node),
      deadline: v.exactOptional(time),
      duration: v.exactOptional(time),
      latency: v.exactOptional(latency),
      loss: probability,
      duplication: probability,
      losesOtherReplies: flag,
      releases: flag,
      maxTimeout: v.exactOptional(time),
      storage: v.exactOptional(v.picklist(["baseline", "bounded"])),
    }),
  ]);
}

/**
 * Validates untrusted data as a schedule.
 *
 * @param isOperation whether it may use an operation of this name.
 * @throws ScheduleError if it is malformed, exceeds {@link scheduleLimits}, or demands progress where none is possible.
 */
export function parseSchedule(data: unknown, isOperation: (name: string) => boolean): Schedule {
  const { servers, clients } = parse(v.object(sizes), data);
  const schedule = parse(
    v.strictObject({
      ...sizes,
      snapshotEvery: integer(1, 1_000_000),
      seed: v.pipe(v.number(), v.safeInteger()),
      startCrashes: v.exactOptional(
        list(v.strictObject({ node: integer(0, servers - 1), startEffects: count }), servers),
      ),
      rounds: list(roundSchema(servers, clients, isOperation), scheduleLimits.rounds),
    }),
    data,
  );
  let calls = 0;
  for (const [index, round] of schedule.rounds.entries()) {
    if (round.kind !== "period") continue;
    const { deadline, down = [], cutOff = [], loss = 0 } = round;
    calls += round.calls.length;
    if (calls > scheduleLimits.calls) throw invalid("rounds", `more than ${scheduleLimits.calls} calls`);
    if (deadline !== undefined && (loss > 0 || 2 * new Set([...down, ...cutOff]).size >= servers))
      throw invalid(`rounds.${index}`, "a deadline needs a connected majority and a network without loss");
  }
  return schedule;
}

function parse<Output>(schema: v.GenericSchema<unknown, Output>, data: unknown): Output {
  const result = v.safeParse(schema, data, { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  throw invalid(v.getDotPath(issue), issue.message);
}

/** The path and the reason may quote the data, so their length is limited. */
const invalid = (path: string | null, reason: string): ScheduleError =>
  new ScheduleError(
    `The schedule is invalid${path === null ? "" : ` at ${path.slice(0, 80)}`}: ${reason.slice(0, 200)}.`,
  );
