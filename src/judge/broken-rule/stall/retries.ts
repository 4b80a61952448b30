/** Where servers start no ballot, or start ballots that cannot succeed. */
import { formatDuration, milliseconds, type NodeId } from "../../../protocols/core/index.ts";
import { formatCount } from "../../../text/index.ts";
import { defaultLabel } from "../../../figures/sheet/index.ts";
import { oneLine } from "../../core/sentences.ts";
import { phaseOf } from "./phases.ts";
import {
  isBelow,
  isOther,
  isTheCall,
  lifeUpTo,
  stepsAfter,
  type Attempt,
  type Lead,
  type StalledRun,
  type Step,
} from "./reading.ts";

export const calmAttempts = ({ attempts, since, connected }: StalledRun): readonly Attempt[] =>
  attempts.filter(({ start }) => start.at >= since && connected.includes(start.server));

const attemptsOf = (server: NodeId, run: StalledRun): readonly Attempt[] =>
  calmAttempts(run).filter(({ start }) => start.server === server);

/** Whether a step asks something of other servers, as opposed to answering them. */
const isInitiative = ({ heard, sent, server }: Step, run: StalledRun): boolean =>
  sent.some(
    ({ kind, to }) =>
      to < run.servers &&
      to !== server &&
      (kind === "prepare" || kind === "accept" || heard === undefined || heard.kind === "call"),
  );

/** All connected servers have stopped trying, although they keep receiving the call. */
export function idleServer(run: StalledRun): Lead | undefined {
  if (run.calm.some((step) => isInitiative(step, run) && !run.isLongAgo(step))) return undefined;
  const idle = run.connected.flatMap((server) => {
    const life = lifeUpTo(run.stepsOf(server).at(-1)!, run);
    const last = life.findLast((step) => isInitiative(step, run));
    const call = life.find(
      (step) => step.at >= run.since && step.at > (last?.at ?? -1) && isTheCall(step, run),
    );
    return call && run.isLongAgo(call) ? { life, last, call } : [];
  });
  // A server may leave a call to one that is already at work, so that one comes first.
  const busy = idle.filter(({ last }) => last !== undefined).toSorted((a, b) => a.last!.at - b.last!.at);
  const attemptIn = (life: readonly Step[]) => run.attempts.findLast(({ start }) => life.includes(start));
  const proposer = busy.find(({ life }) => attemptIn(life) !== undefined);
  if (proposer) return givenUp(attemptIn(proposer.life)!, proposer.call, run);
  return idle[0] && busy.length === 0 ? neverStarted(idle[0].call, run) : undefined;
}

function neverStarted(call: Step, run: StalledRun): Lead {
  const start = lifeUpTo(call, run)[0]!;
  const hasRestarted = start !== run.stepsOf(call.server)[0];
  const later = stepsAfter(call, run);
  const isPassedOn = call.sent.length > 0;
  const next = later.find(
    ({ input, heard }) => input.kind === "timer" || (isPassedOn && heard?.from === call.server),
  );
  const isDeferred = isPassedOn || call.effects.some(({ kind }) => kind === "set-timer");
  return {
    sentence:
      `Server ${call.server} received the call in step ${call.number}${hasRestarted ? `, after its restart in step ${start.number}` : ""}, ` +
      "and neither replied nor sent “prepare” to another server, then or later.",
    marks: [
      [call, "This call starts no ballot."],
      ...(next ? [[next, "This step starts none either."] as const] : []),
      ...(hasRestarted
        ? [[start, "The server has only its disk and its initial state from here on."] as const]
        : []),
    ],
    fault: isDeferred ? undefined : hasRestarted ? "stable storage" : "serving calls",
  };
}

/** Finds what became of the timer that should have started the next ballot. */
function givenUp(attempt: Attempt, call: Step, run: StalledRun): Lead {
  const { start, ballot } = attempt;
  const since = [start, ...stepsAfter(start, run)];
  const eventsIn = ({ input, effects }: Step) =>
    [input, ...effects].filter(
      (one) => one.kind === "timer" || one.kind === "set-timer" || one.kind === "cancel-timer",
    );
  const timed = since.filter((step) => eventsIn(step).some((one) => step !== start || one.kind !== "timer"));
  const fired = timed.findLast((step) => step !== start && step.input.kind === "timer");
  const last = timed.at(-1);
  const event = last && eventsIn(last).at(-1)!;
  const name = `timer “${oneLine(String(event?.timer), 32)}”`;
  const lead = (step: Step, clause: string, caption: string, isCertain = true): Lead => ({
    sentence: `Server ${start.server} last sent “prepare” in step ${start.number}, for ${defaultLabel(ballot)}, and never started another ballot, although the call was still open. ${clause}`,
    marks: [
      [step, caption],
      ...(call === step ? [] : [[call, "The repeated call starts no ballot either."] as const]),
    ],
    fault: isCertain ? "retrying" : undefined,
    attempt,
    ring: { text: "no retry" },
  });
  if (last === undefined)
    return lead(
      start,
      "It set no timer in that step or later.",
      "This step starts the server’s last ballot, and sets no timer.",
    );
  if (event!.kind === "cancel-timer")
    return lead(
      last,
      `It cancelled its ${name} in step ${last.number}.`,
      "This step cancels the timer, although the client is still waiting.",
    );
  if (event!.kind === "set-timer" && run.isLongAgo(last))
    return lead(
      last,
      `In step ${last.number} it set its ${name} to ${formatDuration(event!.after)}.`,
      "This timer has not fired by the end of the run.",
      event!.at + event!.after > run.deadline,
    );
  // A timer that keeps firing may be a mere tick, and no single tick has to start a ballot.
  if (fired !== undefined) {
    const isLast = event!.kind === "timer";
    const step = isLast ? fired : timed.find((one) => one !== start && one.input.kind === "timer")!;
    return lead(
      step,
      `Its ${name} fired in step ${step.number} but started no ballot${isLast ? ", and was not set again" : ""}.`,
      "The timer fires, but no ballot starts.",
      isLast,
    );
  }
  const again = timed.find((step) => step !== start) ?? last;
  return lead(
    again,
    `It set its ${name} ${formatCount(timed.length, "time")}, each time before it could fire.`,
    "This step restarts the timer, which therefore never fires.",
    timed.length > 3,
  );
}

/** With fewer retries than this, a server may just have been unlucky. */
const manyRetries = 5;

/** A server whose retries never get above a ballot that an acceptor has already promised. */
export function lowBallots(run: StalledRun): Lead | undefined {
  const all = calmAttempts(run);
  const isHopeless = (attempt: Attempt): boolean => !isBelow(attempt.start.highest, attempt.ballot);
  const firstOfEach = run.connected.map((server) => all.find(({ start }) => start.server === server));
  if (!all.every((attempt) => firstOfEach.includes(attempt) || isHopeless(attempt))) return undefined;
  for (const server of run.connected) {
    const attempts = attemptsOf(server, run);
    const last = attempts.at(-1);
    if (attempts.length < manyRetries || !run.isLongAgo(attempts[1]!.start)) continue;
    const isRepeated = attempts.slice(1).every(({ ballot }) => !isBelow(attempts[1]!.ballot, ballot));
    const attempt = attempts[isRepeated && isBelow(attempts[0]!.ballot, attempts[1]!.ballot) ? 2 : 1]!;
    const promiseIn = ({ sent }: Step) =>
      sent.find(({ kind, ballot }) => kind === "promise" && !isBelow(ballot, last!.ballot));
    const promises = run.steps.filter(
      (step) => step.at < attempt.start.at && run.connected.includes(step.server) && promiseIn(step),
    );
    const promise =
      promises.findLast((step) => isBelow(last!.ballot, promiseIn(step)!.ballot)) ?? promises.at(-1);
    if (promise === undefined) continue;
    const promised = promiseIn(promise)!;
    // Sending the same ballot again is a valid way to retry, as long as the acceptors answer it.
    const isOvertaken = isBelow(last!.ballot, promised.ballot);
    const isAnswered = !isOvertaken && phaseOf(attempt, "prepare", run)!.answers.length > 0;
    // It is also valid until the server is refused, so the mistake may be in how it handles a refusal.
    const refusal = isRepeated
      ? stepsAfter(attempts[0]!.start, run).find(({ heard }) => isOther(heard))
      : undefined;
    const labels = [attempts[0]!, last!].map(({ ballot }) => defaultLabel(ballot));
    return {
      sentence:
        `Server ${server} sent “prepare” ${attempts.length} times, ` +
        (labels[0] === labels[1]
          ? `always for ${labels[0]}`
          : `first for ${labels[0]} and last for ${labels[1]}`) +
        `, and never got above ${defaultLabel(promised.ballot!)}, which server ${promise.server} had promised in step ${promise.number}.`,
      marks: [
        [
          attempt.start,
          isRepeated
            ? "This retry does not raise the ballot."
            : "This retry stays below a ballot that has been promised.",
        ],
        [
          promise,
          isOvertaken
            ? "From here on, this acceptor refuses lower ballots."
            : "The acceptor has already answered this ballot.",
        ],
        ...(refusal
          ? [[refusal, `This “${refusal.heard!.kind}” leads to no higher ballot either.`] as const]
          : []),
      ],
      fault: isAnswered || refusal ? undefined : isRepeated ? "retrying" : "getting ahead",
      attempt,
      ring: { text: "too low" },
    };
  }
  return undefined;
}

/** The two round trips of a ballot take up to this long on a network without faults. */
const ballotTime = milliseconds(20);

/** A server that keeps starting a ballot before the previous one, its own or a rival's, can have finished. */
export function hastyRetries(run: StalledRun): Lead | undefined {
  for (const server of run.connected) {
    const attempts = attemptsOf(server, run);
    const hasty = attempts
      .slice(1)
      .flatMap((next, nth) =>
        next.start.input.at - attempts[nth]!.start.input.at < ballotTime
          ? { next, previous: attempts[nth]! }
          : [],
      );
    if (hasty.length < Math.max(10 * manyRetries, 0.9 * attempts.length)) continue;
    const byTimer = hasty.filter(({ next }) => next.start.input.kind === "timer");
    const byMessage = hasty.filter(({ next }) => next.start.input.kind !== "timer");
    const { next, previous } = (byTimer.length > byMessage.length ? byTimer : byMessage)[0]!;
    const { input, heard, number } = next.start;
    if (!run.isLongAgo(next.start)) continue;
    const isSetting = ({ effects }: Step) =>
      effects.some((one) => one.kind === "set-timer" && input.kind === "timer" && one.timer === input.timer);
    const set = run.stepsOf(server).findLast((step) => step.at < next.start.at && isSetting(step));
    const gap = formatDuration(input.at - (set ?? previous.start).input.at);
    const cause = set
      ? `its timer fired, only ${gap} after it was set`
      : `it received “${heard?.kind}”, only ${gap} after it had started that ballot`;
    const isRefusal = isOther(heard);
    return {
      sentence:
        `Server ${server} gave up ballot ${defaultLabel(previous.ballot)} for ${defaultLabel(next.ballot)} in step ${number}, when ${cause}. ` +
        `It was as quick ${formatCount(hasty.length - 1, "more time")}, but a ballot needs up to ${formatDuration(ballotTime)} without interruption.`,
      marks: set
        ? [
            [set, `This step sets the timer to ${gap}.`],
            [next.start, "The timer fires, and a new ballot interrupts the last one."],
          ]
        : [
            [
              next.start,
              `This step starts a new ballot at once${isRefusal ? ", which leaves a rival no time to finish" : ""}.`,
            ],
          ],
      fault: "getting ahead",
      attempt: previous,
      ring: { text: "interrupted" },
    };
  }
  return undefined;
}
