/** A run in which a call gets no answer, as the steps of its servers. Of Paxos's messages it reads only the kind and the ballot. */
import { endOfStep, type TraceEvent } from "../../../engine/sim/index.ts";
import {
  majoritySize,
  sameData,
  seconds,
  type NodeId,
  type SheetBallot,
  type Time,
} from "../../../protocols/core/index.ts";
import { formatList, isRecord, pluralise } from "../../../text/index.ts";
import { kindOf } from "../../../figures/index.ts";
import { compareSheetBallots } from "../../../figures/sheet/index.ts";
import { answerDeadline, type Stall } from "../../../tools/projects/index.ts";
import { oneLine } from "../../core/sentences.ts";
import { fieldOf, isSheetBallot, partsOf } from "../data.ts";
import type { FailedRun, Topic } from "../diagnosis.ts";
import { paxosKinds } from "../reading.ts";

export interface Message {
  readonly kind: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly data: unknown;
  /** Set for the four messages of Paxos, provided that all of them can be read. */
  readonly ballot: SheetBallot | undefined;
}

export interface Step {
  /** The position of its input in the trace. */
  readonly at: number;
  readonly number: number;
  readonly server: NodeId;
  readonly input: TraceEvent;
  readonly effects: readonly TraceEvent[];
  readonly heard: Message | undefined;
  readonly sent: readonly Message[];
  /** The highest ballot that any connected server can know of when the step begins. */
  readonly highest: SheetBallot | undefined;
}

/** A step that sends `prepare`. */
export interface Attempt {
  readonly start: Step;
  readonly ballot: SheetBallot;
}

export interface StalledRun extends Stall {
  readonly servers: number;
  readonly quorum: number;
  /** The time by which the call has to be answered. */
  readonly deadline: Time;
  /** The sequence number of the unanswered call. */
  readonly sequence: unknown;
  readonly steps: readonly Step[];
  /** The steps of the connected servers since the call was made and the faults ended. */
  readonly calm: readonly Step[];
  readonly attempts: readonly Attempt[];
  /** The first step that sends one of the four messages in a form that cannot be read. */
  readonly unreadable: Step | undefined;
  readonly stepsOf: (server: NodeId) => readonly Step[];
  /** Whether the run goes on for so long after a step that what has not happened by its end is not merely late. */
  readonly isLongAgo: (step: Step) => boolean;
  readonly isIgnored: (step: Step) => boolean;
  /** Whether this is an unknown kind of message with a proposed value, which may announce that the value is chosen. */
  readonly mayAnnounce: (message: Message | undefined) => boolean;
}

/** An explanation of a stall. */
export interface Lead {
  readonly sentence: string;
  /** The steps that it is about, the most important one first, each with its caption. */
  readonly marks: readonly (readonly [Step, string])[];
  /** Set only if no correct server could have taken the first marked step and then behaved as this one did. */
  readonly fault?: Topic | undefined;
  readonly attempt?: Attempt | undefined;
  /** The words for the ballot's column on the sheet, or for an acceptor's box in it. */
  readonly ring?: { readonly text: string; readonly acceptor?: NodeId };
}

/** A message storm ends a run before much time has passed. */
const longAgo = { time: seconds(1), events: 20_000 };

export function readStall(run: FailedRun, stall: Stall): StalledRun {
  const { events } = run.trace;
  const servers = run.acceptors.length;
  const sends = events.filter((event) => event.kind === "send");
  const odd = sends.find(({ message }) => paxosKinds.includes(kindOf(message)) && !isReadable(message));
  const steps = stepsIn(run, stall.connected, odd === undefined);
  const byServer = run.acceptors.map((one) => steps.filter(({ server }) => server === one));
  const calls = sends.filter(({ node }) => node >= servers);
  const values = new Set(calls.map(({ message }) => fieldOf(fieldOf(message, "operation"), "value")));
  return {
    ...stall,
    servers,
    quorum: majoritySize(servers),
    deadline: (events[stall.since]?.at ?? Infinity) + answerDeadline,
    sequence: fieldOf(calls.findLast(({ node }) => node === stall.client)?.message, "sequence"),
    steps,
    calm: steps.filter(({ at, server }) => at >= stall.since && stall.connected.includes(server)),
    attempts: steps.flatMap((start) => {
      const ballot = start.sent.find(({ kind }) => kind === "prepare")?.ballot;
      return ballot === undefined ? [] : { start, ballot };
    }),
    unreadable: odd && steps.find(({ effects }) => effects.includes(odd)),
    stepsOf: (server) => byServer[server]!,
    isLongAgo: ({ at, input }) =>
      events.at(-1)!.at - input.at >= longAgo.time || events.length - at >= longAgo.events,
    isIgnored({ at, effects }) {
      const taken = run.steps?.find(({ event }) => event === at);
      return effects.length === 0 && taken !== undefined && sameData(taken.before, taken.transition.state);
    },
    mayAnnounce: (message) =>
      message !== undefined &&
      isOther(message) &&
      fieldOf(message.data, "sequence") === undefined &&
      partsOf(message.data).some(({ data, key }) => key !== "kind" && values.has(data)),
  };
}

const ballotOf = (message: unknown): unknown =>
  fieldOf(message, "ballot") ?? fieldOf(fieldOf(message, "proposal"), "ballot");

/** A flag such as `ok` could reverse the meaning of a message. */
const isReadable = (message: unknown): boolean =>
  isRecord(message) &&
  isSheetBallot(ballotOf(message)) &&
  Object.values(message).every((field) => typeof field !== "boolean");

function stepsIn(
  { trace: { events }, acceptors, stepOf }: FailedRun,
  connected: readonly NodeId[],
  hasBallots: boolean,
): readonly Step[] {
  const messageOf = (from: NodeId, to: NodeId, data: unknown): Message => {
    const kind = oneLine(kindOf(data), 32);
    const ballot = hasBallots && paxosKinds.includes(kind) ? (ballotOf(data) as SheetBallot) : undefined;
    return { kind, from, to, data, ballot };
  };
  const first = events.find((event) => event.kind === "send" && kindOf(event.message) === "prepare");
  const form = typeof ballotOf(fieldOf(first, "message"));
  const steps: Step[] = [];
  let highest: SheetBallot | undefined;
  const note = (source: unknown): void => {
    for (const { data } of partsOf(source))
      if (typeof data === form && isSheetBallot(data) && isBelow(highest, data)) highest = data;
  };
  for (let at = 0, end; at < events.length; at = end) {
    end = endOfStep(events, at);
    const input = events[at]!;
    if (input.kind === "drop" || !("node" in input) || !acceptors.includes(input.node)) continue;
    const [server, effects] = [input.node, events.slice(at + 1, end)];
    const heard = input.kind === "deliver" ? messageOf(input.from, server, input.message) : undefined;
    const sent = effects.flatMap((one) =>
      one.kind === "send" ? messageOf(server, one.to, one.message) : [],
    );
    const isConnected = connected.includes(server);
    if (isConnected && input.kind === "start") note(input.persisted);
    if (isConnected && heard && heard.kind !== "call") note(heard.data);
    steps.push({ at, number: stepOf(at), server, input, effects, heard, sent, highest });
    if (isConnected) note(sent.flatMap(({ kind, data }) => (kind === "reply" ? [] : [data])));
  }
  return steps;
}

export const isBelow = (one: SheetBallot | undefined, other: SheetBallot | undefined): boolean =>
  other !== undefined && (one === undefined || compareSheetBallots(one, other) < 0);

export const isAbout = (message: Message | undefined, kind: string, ballot: SheetBallot): boolean =>
  message?.kind === kind && message.ballot !== undefined && compareSheetBallots(message.ballot, ballot) === 0;

/** Whether a message is of a kind that the solution has added. */
export const isOther = (message: Message | undefined): boolean =>
  message !== undefined && ![...paxosKinds, "call", "reply"].includes(message.kind);

export const isTheCall = ({ heard }: Step, { client, sequence }: StalledRun): boolean =>
  heard?.from === client && fieldOf(heard.data, "sequence") === sequence;

export const stepsAfter = ({ server, at }: Step, run: StalledRun): readonly Step[] =>
  run.stepsOf(server).filter((step) => step.at > at);

/** A step and those of its server within the next second, which is ample for a server that defers or batches its messages. */
export const stepsSoonAfter = (first: Step, run: StalledRun): readonly Step[] =>
  [first, ...stepsAfter(first, run)].filter(({ input }) => input.at - first.input.at <= longAgo.time);

/** The steps of a server from its latest start up to this one. */
export function lifeUpTo({ server, at }: Step, run: StalledRun): readonly Step[] {
  const past = run.stepsOf(server).filter((step) => step.at <= at);
  return past.slice(past.findLastIndex(({ input }) => input.kind === "start"));
}

export function serversText(servers: readonly NodeId[]): string {
  const numbers = [...new Set(servers)].toSorted((a, b) => a - b).map(String);
  return `${pluralise(numbers.length, "server")} ${formatList(numbers)}`;
}
