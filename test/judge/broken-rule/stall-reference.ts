/** What a step of a stalled run leaves undone, by the letter of the task and with no regard for speed or for unusual designs. */
import { endOfStep, type Trace } from "../../../src/engine/sim/index.ts";
import type { Ballot } from "../../../src/protocols/core/index.ts";
import type { Stall } from "../../../src/tools/projects/index.ts";

interface Body {
  kind: string;
  ballot?: Ballot | number;
  proposal?: { ballot: Ballot | number };
  sequence?: number;
}

/** A number that orders ballots, or NaN for a message without one. */
function heightOf({ kind, proposal, ballot = proposal?.ballot }: Body): number {
  if (ballot === undefined || !/^(?:prepare|promise|accept|accepted)$/.test(kind)) return NaN;
  return typeof ballot === "number" ? ballot : 10 * ballot.round + ballot.node;
}

/** @param at the position of the step's input in the trace. */
export function omissions(
  { events }: Trace,
  servers: number,
  { client, connected }: Stall,
  at: number,
): string[] {
  const messages = events.flatMap((event, index) => {
    if (event.kind !== "send" && event.kind !== "deliver") return [];
    const [from, to] = event.kind === "send" ? [event.node, event.to] : [event.from, event.node];
    const body = event.message as Body;
    return {
      ...body,
      isSent: event.kind === "send",
      from,
      to,
      index,
      time: event.at,
      height: heightOf(body),
    };
  });
  const { node, at: time } = events[at] as { node: number; at: number };
  const end = endOfStep(events, at);
  const input = messages.find(({ index }) => index === at);
  const sent = (kind: string) =>
    messages.filter((one) => one.isSent && one.from === node && one.kind === kind);
  const heard = messages.filter((one) => !one.isSent && one.to === node && one.index <= at);
  const { sequence } = messages.findLast((one) => one.from === client)!;
  const isUnanswered = !sent("reply").some(
    (one) => one.to === client && one.sequence === sequence && one.index > at,
  );
  const isSilent = !sent("prepare").some(({ to }) => to === node);
  const hasQuorum = (kind: string, height: number | undefined) => {
    const senders = heard.filter((one) => one.kind === kind && one.height === height).map(({ from }) => from);
    return 2 * new Set([...senders, ...(isSilent ? [node] : [])]).size > servers;
  };
  const granted = [...sent("promise"), ...sent("accepted")].filter(({ index }) => index < at);
  const owes = (request: string, answer: string) =>
    input?.kind === request &&
    granted.every(({ height }) => height <= input.height) &&
    !sent(answer).some((one) => one.to === input.from && one.height === input.height);
  const [own, later] = [
    sent("prepare").filter(({ index }) => index < end),
    sent("prepare").filter(({ index }) => index >= end),
  ];
  const isStarting = own.some(({ index }) => index > at);
  const timers = events.slice(at + 1).filter((one) => one.kind === "timer" && one.node === node);
  const asked = [...sent("prepare"), ...sent("accept")].filter(({ index }) => at < index && index < end);
  const promised = messages.filter(
    (one) => one.kind === "promise" && connected.includes(one.from) && one.index < at,
  );
  const facts = {
    promise: owes("prepare", "promise"),
    vote: owes("accept", "accepted"),
    accept:
      input?.kind === "promise" &&
      hasQuorum("promise", input.height) &&
      !sent("accept").some(({ height }) => height === input.height),
    reply:
      isUnanswered &&
      hasQuorum("accepted", own.at(-1)?.height) &&
      heard.some((one) => one.from === client && one.sequence === sequence),
    "right reply": isUnanswered && sent("reply").some(({ index }) => at < index && index < end),
    ballot: isUnanswered && input?.kind === "call" && !isStarting && later.length === 0,
    retry: isUnanswered && own.length > 0 && later.length === 0 && timers.length === 0,
    "higher ballot":
      isStarting &&
      later.length > 0 &&
      promised.some(({ height }) => later.every((one) => one.height <= height)),
    pause: later.length > 100 && later[0]!.time - time < 20_000,
    broadcast:
      asked.length > 0 &&
      2 * connected.filter((one) => one === node || asked.some(({ to }) => to === one)).length <= servers,
  };
  return Object.entries(facts).flatMap(([omission, holds]) => (holds ? omission : []));
}

/** The omission that a diagnosis claims. */
export const claimIn = (sentence: string): string | undefined =>
  Object.entries({
    promise: /^Server \d received “prepare”/,
    vote: /^Server \d received “accept”/,
    accept: /^Server \d had promises/,
    reply: /^Server \d had votes/,
    "right reply": /call with sequence/,
    ballot: /neither replied nor/,
    retry: /never started another/,
    "higher ballot": /never got above/,
    pause: /gave up ballot/,
    broadcast: / only to /,
  }).find(([, pattern]) => pattern.test(sentence))?.[0];
