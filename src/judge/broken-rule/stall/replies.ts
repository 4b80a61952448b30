/** Where a server has, or could have, the chosen value, and the client does not get it. */
import { fieldOf, label } from "../data.ts";
import { phaseOf, quorumText, startMark, undisturbedQuorum, type Phase } from "./phases.ts";
import {
  isOther,
  isTheCall,
  lifeUpTo,
  stepsAfter,
  type Lead,
  type Message,
  type StalledRun,
  type Step,
} from "./reading.ts";

const sequenceOf = (message: Message | undefined): unknown => fieldOf(message?.data, "sequence");

export const isTheReply = (message: Message, run: StalledRun): boolean =>
  message.to === run.client && sequenceOf(message) === run.sequence;

/** A reply with another sequence number than the client's latest call had, or to a node that has made no such call. */
export function wrongReply(run: StalledRun): Lead | undefined {
  const keyOf = (node: number, message: Message): string => `${node} ${label(sequenceOf(message))}`;
  const asked = new Set(
    run.steps.flatMap(({ heard }) => (heard && heard.kind !== "reply" ? keyOf(heard.from, heard) : [])),
  );
  // A client stays with a server that replies, even one that is cut off from the others.
  const replying = run.steps.filter(
    ({ at, sent }) => at >= run.since && sent.some(({ kind }) => kind === "reply"),
  );
  // Whatever else is wrong, the client's retries would have succeeded if the handler of calls were right.
  for (const step of [...replying.filter((one) => isTheCall(one, run)), ...replying]) {
    const call = lifeUpTo(step, run).findLast(({ heard }) => heard?.from === run.client);
    if (call === undefined || !isTheCall(call, run) || !run.isLongAgo(step)) continue;
    const reply = step.sent.find(
      (one) =>
        one.kind === "reply" && (call === step || one.to === run.client || !asked.has(keyOf(one.to, one))),
    );
    if (reply === undefined) continue;
    const receiver = `${reply.to < run.servers ? "server" : "client"} ${reply.to}`;
    return {
      sentence:
        `Server ${step.server} received client ${run.client}’s call with sequence ${label(run.sequence)} in step ${call.number}, ` +
        `but ${call === step ? "" : `in step ${step.number} it `}sent ` +
        (reply.to === run.client
          ? `a reply with sequence ${label(sequenceOf(reply))}, which the client ignores.`
          : `its reply to ${receiver}.`),
      marks: [
        [step, `This reply does not answer call ${label(run.sequence)} of client ${run.client}.`],
        ...(call === step ? [] : [[call, "This is the call that is waiting."] as const]),
      ],
      fault: "serving calls",
    };
  }
  return undefined;
}

/** The step before this one in which its server has answered a client or been told a value, and a clause that says so. */
export function knowledgeBefore(step: Step, run: StalledRun): readonly [Step, string] | undefined {
  const past = lifeUpTo(step, run).slice(0, -1);
  const replied = past.find(({ sent }) => sent.some(({ kind, to }) => kind === "reply" && to >= run.servers));
  if (replied) return [replied, `had already answered a client in step ${replied.number}`];
  const told = past.find(({ heard }) => run.mayAnnounce(heard));
  return told && [told, `had received “${told.heard!.kind}” with a value in step ${told.number}`];
}

/** The step in which a server has learned the chosen value or should have, and a clause that says so. */
function lessonBefore(call: Step, run: StalledRun): readonly [Step, string] | undefined {
  const known = knowledgeBefore(call, run);
  if (known) return known;
  const life = lifeUpTo(call, run);
  const attempt = run.attempts.findLast(({ start }) => life.includes(start));
  const phase = attempt && phaseOf(attempt, "accept", run);
  const quorum = phase && undisturbedQuorum(phase, run);
  return quorum && quorum.at < call.at && !run.isIgnored(quorum)
    ? [quorum, `had ${quorumText(phase)}`]
    : undefined;
}

/** A server that knows the value, and neither replies to the call nor asks the other servers. */
export function ignoredCall(run: StalledRun): Lead | undefined {
  for (const call of run.calm.filter((step) => isTheCall(step, run) && run.isLongAgo(step))) {
    const asksOthers = (step: Step): boolean =>
      step.sent.some(
        (one) => ["prepare", "accept"].includes(one.kind) || (!step.heard?.ballot && one.to < run.servers),
      );
    const lesson = [call, ...stepsAfter(call, run)].some(asksOthers) ? undefined : lessonBefore(call, run);
    if (lesson === undefined) continue;
    return {
      sentence: `Server ${call.server} received the call in step ${call.number}, and neither replied nor started a ballot, although it ${lesson[1]}.`,
      marks: [
        [call, "This call gets no reply, now or later."],
        [lesson[0], "From this step on, the server should know the chosen value."],
      ],
      fault: "serving calls",
    };
  }
  return undefined;
}

/** A proposer that has the call and a quorum of votes, and never replies. */
export function missingReply(phase: Phase, run: StalledRun): Lead | undefined {
  const quorum = undisturbedQuorum(phase, run);
  if (quorum === undefined || !lifeUpTo(quorum, run).some((step) => isTheCall(step, run))) return undefined;
  const later = stepsAfter(quorum, run);
  const note = quorum.sent.find((one) => isOther(one) && one.to === quorum.server);
  const told = note && later.find(({ heard }) => heard?.kind === note.kind && heard.from === note.from);
  const step = told ?? quorum;
  const next = later.find(({ sent }) => sent.some(({ kind }) => kind === "prepare"));
  // A server may leave the reply to the client's next try, and then it is that step which goes wrong.
  const retry =
    run.isIgnored(step) || next?.input.kind === "timer"
      ? undefined
      : later.find((one) => isTheCall(one, run));
  return {
    sentence:
      `Server ${step.server} had ${quorumText(phase)}` +
      (told ? `, received its own “${note.kind}” in step ${told.number}` : "") +
      `, and never replied to client ${run.client}.`,
    marks: [
      [step, "The value is chosen and the client is waiting, but no reply follows."],
      ...(told ? [[quorum, "A quorum has now voted."] as const] : []),
      ...(retry ? [[retry, "The client calls again, and gets no reply either."] as const] : []),
      ...(phase.isOwnAnswerSilent
        ? [[phase.start, "If the proposer votes for itself, it does so here."] as const]
        : []),
      startMark(phase.attempt),
    ],
    fault: retry ? undefined : told ? "serving calls" : "counting",
    attempt: phase.attempt,
    ring: { text: "no reply" },
  };
}
