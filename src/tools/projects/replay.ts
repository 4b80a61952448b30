import {
  formatDuration,
  formatThrown,
  nodes,
  sameData,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import {
  ContractError,
  parseSchedule,
  recordSchedule,
  runSchedule,
  ScheduleError,
  messageStorm,
  withScheduledClients,
  type ClientCall,
  type Period,
  type Problem,
  type RecordedRun,
  type Schedule,
  type System,
} from "../../engine/rounds/index.ts";
import type { StepTaken, Trace, TraceEvent } from "../../engine/sim/index.ts";
import { formatList, pluralise } from "../../text/index.ts";
import { describeGrowth } from "./growth.ts";
import { faultStory, serverList } from "./story.ts";
import { answerDeadline, type Project, type ServerFactory, type Service } from "./project.ts";

/** A run in which a solution fails. */
export interface Failure {
  /** `contract` means that the code threw, returned something invalid, or flooded the network. */
  readonly kind: "safety" | "progress" | "storage" | "contract";
  /** What a client or an operator saw. */
  readonly sentence: string;
  /** The end of `sentence` that explains an awkward key or value, with its leading space. Usually empty. */
  readonly advice: string;
  readonly schedule: Schedule;
  /** The number of steps that servers took. */
  readonly steps: number;
  /** The positions, among all calls of the run, of those that the sentence mentions, such as a write that was lost. */
  readonly suspectCalls: readonly number[];
  /** What the solution's code threw, if anything. */
  readonly cause?: unknown;
  /**
   * Runs the schedule again to record it.
   *
   * @param onStep is called after each call of `step` that returns, including those of clients.
   */
  record(onStep?: (step: StepTaken<ProtocolTypes>) => void): FailingRun;
}

export interface FailingRun {
  readonly trace: Trace;
  readonly steps: readonly StepTaken<ProtocolTypes>[];
  /** The calls and faults of the run, in a few sentences. */
  readonly story: readonly string[];
  /** Where to start reading a run that makes no progress, whose last step is merely the last before the deadline. */
  readonly landmark?: { readonly event: number; readonly name: string };
  readonly stall?: Stall;
}

/** A call that the servers have had ample time to answer, or that a message storm has left open. */
export interface Stall {
  readonly client: NodeId;
  /** The position in the trace from which the call was open and there were no more faults. */
  readonly since: number;
  /** The servers that were up and could reach each other. */
  readonly connected: readonly NodeId[];
}

/** Runs a schedule against a solution. Returns null if the solution passes. */
export function replay({ service }: Project, server: ServerFactory, schedule: Schedule): Failure | null {
  const system = systemsOf(service, server)(schedule);
  const { problem, steps, calls } = runSchedule(system, schedule);
  if (problem === null) return null;
  const described = describeProblem(problem, calls, service, schedule);
  const isMentioned = ({ client, operation }: ClientCall): boolean =>
    described.sentence.includes(` ${client}'s ${service.describe(operation)}`);
  const isRepeated = (call: ClientCall, index: number): boolean =>
    calls
      .slice(index + 1)
      .some(({ client, operation }) => client === call.client && sameData(operation, call.operation));
  const explanation = service.advise(calls);
  const advice = explanation === undefined ? "" : ` ${explanation}`;
  return {
    ...described,
    sentence: described.sentence + advice,
    advice,
    suspectCalls: calls.flatMap((call, index) =>
      isMentioned(call) && !isRepeated(call, index) ? [index] : [],
    ),
    schedule,
    steps,
    record(onStep) {
      const run = recordSchedule(system, schedule, onStep);
      const story = faultStory(run.trace, schedule.servers, service);
      return { trace: run.trace, steps: run.taken, story, ...landmarkOf(run), ...stallIn(run, schedule) };
    },
  };
}

function landmarkOf({ problem, trace }: RecordedRun): Pick<FailingRun, "landmark"> {
  if (problem?.kind !== "unanswered") return {};
  const { call, faultsEnd } = problem;
  if (faultsEnd > 0) return { landmark: { event: faultsEnd - 1, name: "end of the faults" } };
  const event = trace.events.findLastIndex((one) => one.kind === "request" && one.node === call.client);
  return { landmark: { event, name: "unanswered call" } };
}

function stallIn(
  { problem, trace: { events }, calls }: RecordedRun,
  { servers }: Schedule,
): Pick<FailingRun, "stall"> {
  const calledAt = (client: NodeId): number =>
    events.findLastIndex((one) => one.kind === "request" && one.node === client);
  if (problem?.kind === "unanswered" && problem.period.deadline! >= answerDeadline) {
    const {
      call: { client },
      period,
      faultsEnd,
    } = problem;
    return {
      stall: {
        client,
        since: Math.max(faultsEnd, calledAt(client)),
        connected: connectedIn(period, servers),
      },
    };
  }
  const open = calls.find(({ returnedAt }) => returnedAt === null);
  if (problem?.kind !== "message storm" || open === undefined) return {};
  const isFault = ({ kind }: TraceEvent): boolean =>
    kind === "crash" || kind === "partition" || kind === "drop";
  const since = calledAt(open.client);
  // A storm says nothing about the network, so it counts only in a run without faults.
  return events.some(isFault) ? {} : { stall: { client: open.client, since, connected: nodes(servers) } };
}

const connectedIn = ({ down = [], cutOff = [] }: Period, servers: number): readonly NodeId[] =>
  nodes(servers).filter((node) => !down.includes(node) && !cutOff.includes(node));

/**
 * Validates a schedule that comes from a file or a sandbox.
 *
 * @throws ScheduleError
 */
export function readSchedule({ slug, service, servers }: Project, data: unknown): Schedule {
  const schedule = parseSchedule(data, service.isOperation);
  if (servers.includes(schedule.servers)) return schedule;
  throw new ScheduleError(
    `The schedule has ${schedule.servers} servers, but ${slug} runs on ${servers.join(" or ")}.`,
  );
}

/** Returns the system for each schedule. As in a real process, `server` is called only once for each configuration. */
export function systemsOf(service: Service, server: ServerFactory): (schedule: Schedule) => System {
  const protocols = new Map<string, Protocol<ProtocolTypes>>();
  return (schedule) => {
    const { servers, snapshotEvery } = schedule;
    const key = `${servers} ${snapshotEvery}`;
    if (!protocols.has(key)) protocols.set(key, protocolOf(server, servers, snapshotEvery));
    const protocol = protocols.get(key)!;
    return {
      ...withScheduledClients(protocol, schedule),
      specification: service.specification,
      workload: service.workload,
    };
  };
}

/** If `server` fails, the result is a protocol that reports this as soon as a run starts. */
function protocolOf(server: ServerFactory, servers: number, snapshotEvery: number): Protocol<ProtocolTypes> {
  const failing = (problem: string, cause?: unknown): Protocol<ProtocolTypes> => {
    const fail = (): never => {
      throw new ContractError(`server({ servers: ${servers}, snapshotEvery: ${snapshotEvery} }) ${problem}`, {
        cause,
      });
    };
    return { name: "server", initial: fail, step: fail };
  };
  try {
    const protocol = server({ servers, snapshotEvery }) as Partial<Protocol<ProtocolTypes>> | undefined;
    if (typeof protocol?.initial === "function" && typeof protocol.step === "function")
      return protocol as Protocol<ProtocolTypes>;
    return failing("must return a protocol: an object with a name and the functions `initial` and `step`.");
  } catch (error) {
    return failing(`threw ${formatThrown(error).replace(/\.$/, "")}.`, error);
  }
}

function describeProblem(
  problem: Problem,
  calls: readonly ClientCall[],
  service: Service,
  { servers }: Schedule,
): Pick<Failure, "kind" | "sentence" | "cause"> {
  switch (problem.kind) {
    case "not linearizable":
      return { kind: "safety", sentence: service.explain(calls) };
    case "property":
      return { kind: "safety", sentence: problem.problem };
    case "unanswered": {
      const { call, period } = problem;
      const subject = `Client ${call.client}'s ${service.describe(call.operation)}`;
      const sentence = `${subject} was not answered within ${formatDuration(period.deadline!)}, although ${conditions(period, servers)}.`;
      return { kind: "progress", sentence };
    }
    case "storage": {
      const { baseline, size, period } = problem;
      const absent = absences(period);
      const sentence =
        `Storage keeps growing${absent.length > 0 ? ` while ${formatList(absent)}` : ""}: ` +
        `the state and disk of server ${size.server} take ${size.bytes} bytes after ${size.calls} calls, ` +
        `although no server needed more than ${baseline.bytes} during the first ${baseline.calls}, and the data has not grown.` +
        describeGrowth(baseline.data, size.data);
      return { kind: "storage", sentence };
    }
    case "message storm":
      return { kind: "contract", sentence: messageStorm };
    case "contract":
      return { kind: "contract", sentence: problem.error.message, cause: problem.error.cause };
  }
}

function conditions(period: Period, servers: number): string {
  const { latency } = period;
  const network =
    latency && latency.min === latency.max
      ? `every message took ${formatDuration(latency.min)}`
      : "the network lost no more messages";
  if (servers === 1) return `the server was up and ${network}`;
  const connected = connectedIn(period, servers);
  if (connected.length === servers) return `all ${servers} servers were up and ${network}`;
  return `${serverList(connected)}, a majority, were up and connected (${formatList(absences(period, "was", "were"))})`;
}

function absences({ down = [], cutOff = [] }: Period, singular = "is", plural = "are"): readonly string[] {
  const clause = (group: readonly NodeId[], state: string): readonly string[] =>
    group.length === 0 ? [] : [`${serverList(group)} ${pluralise(group.length, singular, plural)} ${state}`];
  return [...clause(down, "down"), ...clause(cutOff, "cut off")];
}
