/** Measures a replicated store from outside, in seeded simulated runs. Nothing here looks into a state or a message. */
import { milliseconds, nodes, seconds, type NodeId, type Time } from "../../protocols/core/index.ts";
import { recordSchedule, type Period, type Schedule } from "../../engine/rounds/index.ts";
import type { TraceEvent } from "../../engine/sim/index.ts";
import {
  answerDeadline,
  replay,
  replicatedStore,
  systemsOf,
  type ServerFactory,
} from "../../tools/projects/index.ts";

/** Each figure is a mean over all seeds, and lower is better. */
export interface Measurements {
  /** Messages from one server to another while clients are busy, heartbeats included, per operation. */
  readonly messages: number;
  /** Disk writes of all servers together, per operation. */
  readonly writes: number;
  /** The time from a call to its reply, in milliseconds. */
  readonly latency: number;
  /** Messages from one server to another per second, while no client calls. */
  readonly idleMessages: number;
  /** The time from the worst single crash until every client has completed another write, in milliseconds. */
  readonly recovery: number;
}

/** The measurements, or what went wrong in one of their runs. */
export type Measured = Measurements | { readonly problem: string };

const [servers, clients, operations] = [3, 3, 30];
export const seeds = nodes(10);
const linkDelay = milliseconds(2);
/** Idle traffic is counted after the last operation's messages have died down. */
const idle = { after: milliseconds(500), span: seconds(2) };

const period = (calls: readonly string[], rest: Partial<Period> = {}): Period => ({
  kind: "period",
  calls,
  concurrency: clients,
  deadline: answerDeadline,
  latency: { min: linkDelay, max: linkDelay },
  ...rest,
});

const writeByEachClient = nodes(clients).map(() => "put x");

/** Every run begins with a write by each client, so that the first election is not measured. */
const afterWarmUp = (seed: number, measured: Period): Schedule => ({
  version: 1,
  servers,
  clients,
  snapshotEvery: 20,
  seed,
  rounds: [period(writeByEachClient), measured],
});

/** The clients alternate puts and gets without a pause, and then fall silent. */
export function steadyRun(seed: number): Schedule {
  const calls = nodes(operations).map((index) => (index % 2 === 0 ? "put x" : "get x"));
  return afterWarmUp(seed, period(calls, { duration: idle.after + idle.span }));
}

const crashRun = (seed: number, server: NodeId): Schedule =>
  afterWarmUp(seed, period(writeByEachClient, { down: [server] }));

class RunFailed extends Error {}

export function measure(server: ServerFactory): Measured {
  const systemFor = systemsOf(replicatedStore.service, server);
  const eventsOf = (schedule: Schedule): readonly TraceEvent[] => {
    const { problem, trace } = recordSchedule(systemFor(schedule), schedule);
    if (problem === null) return trace.events;
    throw new RunFailed(replay(replicatedStore, server, schedule)?.sentence ?? notRepeatable);
  };
  try {
    const runs = seeds.map((seed): Measurements => {
      // The judge cannot tell which server leads, so it tries the crash of each.
      const recoveries = nodes(servers).map((crashed) => recoveryIn(eventsOf(crashRun(seed, crashed))));
      return { ...costsIn(eventsOf(steadyRun(seed))), recovery: Math.max(...recoveries) };
    });
    const mean = (key: keyof Measurements): number => sum(runs.map((run) => run[key])) / runs.length;
    return {
      messages: mean("messages"),
      writes: mean("writes"),
      latency: mean("latency"),
      idleMessages: mean("idleMessages"),
      recovery: mean("recovery"),
    };
  } catch (error) {
    if (error instanceof RunFailed) return { problem: error.message };
    throw error;
  }
}

const notRepeatable = "A run failed, but passed when it was repeated, so `step` is not deterministic.";

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const inMilliseconds = (time: Time): number => time / milliseconds(1);

const isCall = ({ kind }: TraceEvent): boolean => kind === "request";
const isReply = (event: TraceEvent): boolean => event.kind === "decide" && event.node >= servers;
const isBetweenServers = (event: TraceEvent): boolean =>
  event.kind === "send" && event.node < servers && event.to < servers && event.to !== event.node;

function costsIn(events: readonly TraceEvent[]): Omit<Measurements, "recovery"> {
  const calls = events.filter(isCall).slice(clients);
  const replies = events.filter(isReply).slice(clients);
  const last = replies.at(-1)!;
  const busy = events.slice(events.indexOf(calls[0]!), events.indexOf(last));
  const idleFrom = last.at + idle.after;
  const quiet = events.filter(({ at }) => at > idleFrom && at <= idleFrom + idle.span);
  return {
    messages: busy.filter(isBetweenServers).length / operations,
    writes: busy.filter(({ kind }) => kind === "persist").length / operations,
    // Every call has one reply, so the total does not depend on which belongs to which.
    latency: inMilliseconds(sum(replies.map(({ at }) => at)) - sum(calls.map(({ at }) => at))) / operations,
    idleMessages: quiet.filter(isBetweenServers).length / (idle.span / seconds(1)),
  };
}

const recoveryIn = (events: readonly TraceEvent[]): number =>
  inMilliseconds(events.findLast(isReply)!.at - events.find(({ kind }) => kind === "crash")!.at);
