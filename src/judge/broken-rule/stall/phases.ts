/**
 * Where a ballot stops between its `prepare` and the reply. A server is accused only while the ballot is the highest that any
 * connected server can know of, because no design then has a reason to refuse it or to give it up.
 */
import { sameData, type NodeId, type SheetBallot } from "../../../protocols/core/index.ts";
import { formatList } from "../../../text/index.ts";
import { defaultLabel, distinct } from "../../../figures/sheet/index.ts";
import {
  isAbout,
  isBelow,
  isOther,
  lifeUpTo,
  serversText,
  stepsAfter,
  stepsSoonAfter,
  type Attempt,
  type Lead,
  type Message,
  type StalledRun,
  type Step,
} from "./reading.ts";

const answerTo = { prepare: "promise", accept: "accepted" } as const;
type Request = keyof typeof answerTo;

export interface Phase {
  readonly attempt: Attempt;
  readonly request: Request;
  /** The step that sends the request. */
  readonly start: Step;
  /** The steps in which the proposer first hears from each acceptor. */
  readonly answers: readonly Step[];
  /** The step that completes a quorum. If servers never send themselves a request, the proposer counts as having answered. */
  readonly complete: Step | undefined;
  readonly isOwnAnswerSilent: boolean;
}

export function phaseOf(attempt: Attempt, request: Request, run: StalledRun): Phase | undefined {
  const { ballot, start: first } = attempt;
  const later = [first, ...stepsAfter(first, run)];
  const end = later.findIndex(
    ({ input, sent }, nth) =>
      nth > 0 && (input.kind === "crash" || sent.some(({ kind }) => kind === "prepare")),
  );
  const own = end === -1 ? later : later.slice(0, end + 1);
  const start = own.find(({ sent }) => sent.some((one) => isAbout(one, request, ballot)));
  if (start === undefined) return undefined;
  const heard = own.filter((step) => step.at > start.at && isAbout(step.heard, answerTo[request], ballot));
  const answers = heard.filter((step) => step === heard.find((one) => one.heard!.from === step.heard!.from));
  const isOwnAnswerSilent =
    !first.sent.some(({ to }) => to === first.server) && !sendersOf(answers).includes(first.server);
  const complete = answers[run.quorum - 1 - Number(isOwnAnswerSilent)];
  return { attempt, request, start, answers, complete, isOwnAnswerSilent };
}

const sentIn = (steps: readonly Step[], kind: string): readonly Message[] =>
  steps.flatMap(({ sent }) => sent.filter((one) => one.kind === kind));

/** A proposer that overlooks a quorum has often kept something from its previous ballot. */
export const startMark = ({ start, ballot }: Attempt) =>
  [start, `Ballot ${defaultLabel(ballot)} starts here.`] as const;

export const sendersOf = (answers: readonly Step[]): readonly NodeId[] =>
  answers.map(({ heard }) => heard!.from);

/** The step that completes the quorum, unless a rival, a timer or a refusal may have made the proposer give up before it. */
export function undisturbedQuorum({ attempt, complete }: Phase, run: StalledRun): Step | undefined {
  if (complete === undefined || isBelow(attempt.ballot, complete.highest)) return undefined;
  const between = stepsAfter(attempt.start, run).filter(({ at }) => at < complete.at);
  return between.some(({ input, heard }) => input.kind === "timer" || isOther(heard)) ? undefined : complete;
}

export function quorumText({ attempt, request, answers, complete, isOwnAnswerSilent }: Phase): string {
  const senders = serversText(sendersOf(answers.filter(({ at }) => at <= complete!.at)));
  const own = isOwnAnswerSilent ? ", and itself, to which it sends no message" : "";
  return `${request === "prepare" ? "promises" : "votes"} for ${defaultLabel(attempt.ballot)} from a quorum (${senders}${own}) in step ${complete!.number}`;
}

/** A proposer that has a quorum of promises, and proposes nothing at that ballot, nor soon at a later one. */
export function missingAccept(phase: Phase, run: StalledRun): Lead | undefined {
  const { attempt } = phase;
  const step = undisturbedQuorum(phase, run);
  if (step === undefined) return undefined;
  const [instead] = sentIn([step], "accept");
  const isProposed = sentIn(run.stepsOf(step.server), "accept").some((one) =>
    isAbout(one, "accept", attempt.ballot),
  );
  const goesOn = sentIn(stepsSoonAfter(step, run), "accept").some(({ ballot }) =>
    isBelow(attempt.ballot, ballot),
  );
  if (isProposed || (!instead && (goesOn || step.sent.some(isOther)))) return undefined;
  const label = defaultLabel(attempt.ballot);
  return {
    sentence:
      `Server ${step.server} had ${quorumText(phase)}, and ` +
      (instead
        ? `sent “accept” for ${defaultLabel(instead.ballot!)} instead of ${label}.`
        : "never sent “accept”."),
    marks: [[step, `A quorum has now promised, but no “accept” for ${label} follows.`], startMark(attempt)],
    fault: instead ? "value-selection rule" : "counting",
    attempt,
    ring: { text: "no accept" },
  };
}

const roundOf = (ballot: SheetBallot): number => (typeof ballot === "number" ? ballot : ballot.round);

/** Whether an acceptor of any design has to grant the request that this step receives. */
function mustGrant(step: Step, { attempt: { ballot }, request }: Phase, run: StalledRun): boolean {
  if (isBelow(ballot, step.highest) || step.sent.some(run.mayAnnounce)) return false;
  const life = lifeUpTo(step, run);
  // A server that knows the chosen value may stop taking part.
  const mayKnow = life.some(
    ({ heard, sent }) =>
      run.mayAnnounce(heard) || sent.some((one) => one.kind === "reply" || run.mayAnnounce(one)),
  );
  if (mayKnow) return false;
  const past = run.stepsOf(step.server).filter(({ at }) => at < step.at);
  // Some acceptors vote only at the very ballot that they have promised, and some compare only rounds.
  if (request === "accept")
    return (
      life.some(({ sent }) => sent.some((one) => isAbout(one, "promise", ballot))) &&
      !past.some(({ heard }) => isAbout(heard, "accept", ballot))
    );
  return !past
    .flatMap(({ heard, sent }) => [heard, ...sent])
    .some((one) => one?.ballot !== undefined && roundOf(one.ballot) === roundOf(ballot));
}

/** In a run without any answer of the stub's kind, a message that is not plainly a refusal may be that answer by another name. */
const refusal = /nack|reject|refus|den(?:y|ied)|declin/i;

/** An acceptor, other than the proposer's own, that owes an answer to a ballot which lacks a quorum. */
export function missingAnswer(phase: Phase, run: StalledRun): Lead | undefined {
  const { attempt, request, start, complete } = phase;
  const { ballot } = attempt;
  if (complete !== undefined) return undefined;
  const answer = answerTo[request];
  const isOwed = (step: Step): boolean => {
    const answers = sentIn(run.stepsOf(step.server), answer);
    if (answers.some((one) => one.to === start.server && isAbout(one, answer, ballot))) return false;
    if (sentIn([step], answer).length > 0) return true;
    if (step.sent.some(({ kind }) => !refusal.test(kind)) && sentIn(run.steps, answer).length === 0)
      return false;
    return sentIn(stepsSoonAfter(step, run), answer).every(
      (one) => one.to === step.server || isBelow(one.ballot, ballot),
    );
  };
  const step = run.calm
    .filter(
      ({ server, heard }) =>
        server !== start.server && isAbout(heard, request, ballot) && heard!.from === start.server,
    )
    .find((one) => mustGrant(one, phase, run) && isOwed(one));
  if (step === undefined) return undefined;
  const label = defaultLabel(ballot);
  const promised = lifeUpTo(step, run).find(
    ({ at, sent }) => at < step.at && sent.some((one) => isAbout(one, "promise", ballot)),
  );
  const wrong = sentIn([step], answer);
  const others = distinct(step.sent.map(({ kind }) => `“${kind}”`));
  const deed =
    wrong[0] === undefined
      ? `${others.length > 0 ? `sent ${formatList(others)} instead of` : "never sent"} “${answer}”, although it had seen no higher ballot`
      : isAbout(wrong[0], answer, ballot)
        ? `sent its “${answer}” to ${serversText(wrong.map(({ to }) => to))} instead`
        : `answered with “${answer}” for ${defaultLabel(wrong[0].ballot!)}`;
  return {
    sentence: `Server ${step.server} received “${request}” for ${label} from server ${start.server} in step ${step.number}, and ${deed}.`,
    marks: [
      [step, `Server ${start.server} never gets “${answer}” for ${label} from this acceptor.`],
      ...(promised ? [[promised, `The acceptor promises ${label} here.`] as const] : []),
    ],
    fault: request === "prepare" ? "promise rule" : "accept rule",
    attempt,
    ring: {
      text: wrong[0] ? "wrong answer" : request === "prepare" ? "no promise" : "no vote",
      acceptor: step.server,
    },
  };
}

/** A proposer that, from this ballot on, never asks a quorum of the connected servers. */
export function tooFewAsked({ attempt, request, start, complete }: Phase, run: StalledRun): Lead | undefined {
  if (complete !== undefined) return undefined;
  const askedIn = (steps: readonly Step[]): readonly NodeId[] =>
    distinct(sentIn(steps, request).map(({ to }) => to));
  const isEnough = (asked: readonly NodeId[]): boolean =>
    run.connected.filter((one) => asked.includes(one)).length >= run.quorum;
  const asked = askedIn(
    [start, ...stepsAfter(start, run)].filter(({ sent }) =>
      sent.some((one) => isAbout(one, request, attempt.ballot)),
    ),
  );
  if (isEnough(asked) || (isEnough([...asked, start.server]) && request === "prepare")) return undefined;
  // The proposer may vote without a message, or ask others next time.
  const isCertain = !isEnough([...askedIn([start, ...stepsAfter(start, run)]), start.server]);
  if (!isCertain && !attempt.start.sent.some(({ to }) => to === start.server)) return undefined;
  return {
    sentence:
      `Server ${start.server} sent “${request}” for ${defaultLabel(attempt.ballot)} only to ${serversText(asked)} in step ${start.number}, ` +
      `but a quorum needs ${run.quorum} of ${serversText(run.connected)}.`,
    marks: [[start, `This “${request}” goes to fewer than a quorum of the servers that can answer.`]],
    fault: isCertain ? "getting ahead" : undefined,
    attempt,
    ring: { text: "too few asked" },
  };
}

/** The proposer's own acceptor may have answered without a message, so either it or the counting is wrong. */
export function missingOwnAnswer(phase: Phase, run: StalledRun): Lead | undefined {
  const { attempt, request, start, answers, complete } = phase;
  const [answer, last] = [answerTo[request], answers.at(-1)];
  const own = stepsAfter(start, run).find(({ heard }) => isAbout(heard, request, attempt.ballot));
  const isRepeated = run.attempts.some(
    (one) => one.start.at < attempt.start.at && sameData(one.ballot, attempt.ballot),
  );
  if (complete || isRepeated || !own || !last || answers.length !== run.quorum - 1) return undefined;
  if (isBelow(attempt.ballot, last.highest) || own.sent.some(({ kind }) => kind === answer)) return undefined;
  return {
    sentence:
      `Server ${start.server} received “${answer}” for ${defaultLabel(attempt.ballot)} from ${serversText(sendersOf(answers))}, and needed only its own for a quorum. ` +
      `It sent itself none in step ${own.number}, and did not go on in step ${last.number}.`,
    marks: [
      [own, `The proposer’s own acceptor sends no “${answer}”.`],
      [last, "Together with the proposer itself, this would be a quorum."],
    ],
    attempt,
  };
}
