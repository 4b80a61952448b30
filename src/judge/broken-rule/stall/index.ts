/**
 * Explains why a call of `paxos-server` got no answer, by following the chain from the call to the reply and finding the link
 * that is missing. Where the run does not show which step is at fault, it only describes how far the servers got.
 */
import { formatCount } from "../../../text/index.ts";
import type { BrokenRule } from "../../../figures/index.ts";
import { defaultLabel, observersSheet, withBox, withColumn } from "../../../figures/sheet/index.ts";
import type { Stall } from "../../../tools/projects/index.ts";
import { fieldOf } from "../data.ts";
import { violation, withoutFaults, type Diagnosis, type FailedRun } from "../diagnosis.ts";
import { readVotes, type ReadRun } from "../reading.ts";
import {
  missingAccept,
  missingAnswer,
  missingOwnAnswer,
  phaseOf,
  sendersOf,
  tooFewAsked,
  type Phase,
} from "./phases.ts";
import {
  isAbout,
  isBelow,
  isOther,
  isTheCall,
  readStall,
  serversText,
  stepsAfter,
  type Lead,
  type StalledRun,
  type Step,
} from "./reading.ts";
import { ignoredCall, isTheReply, knowledgeBefore, missingReply, wrongReply } from "./replies.ts";
import { calmAttempts, hastyRetries, idleServer, lowBallots } from "./retries.ts";

/** Null if the call has reached no connected server, or if its reply is on the way. */
export function diagnoseStall(failed: FailedRun, stall: Stall): Diagnosis | null {
  const run = readStall(failed, stall);
  if (run.steps.some(({ at, sent }) => at >= run.since && sent.some((one) => isTheReply(one, run))))
    return null;
  const lead = leadIn(run);
  if (lead === undefined) return null;
  const marks = lead.marks.map(([{ number }, text], nth) => ({
    step: number,
    text,
    ...(nth === 0 && lead.fault !== undefined && { isFault: true as const }),
  }));
  const context = contextOf(lead, run);
  const votes = votesIn(failed, lead);
  return {
    broken: { ...violation("progress", lead.sentence + tally(run), marks), ...(votes && { votes }) },
    topic:
      lead.fault === "counting" && run.connected.length < run.servers && !run.isIgnored(lead.marks[0]![0])
        ? "getting ahead"
        : lead.fault,
    context: context.map(({ number }) => number),
  };
}

/** Every ballot costs a pass over the run, and a fault that stalls them all shows in the first few. */
const maxAttempts = 40;

/** Tries the links from the last to the first, because a ballot that gets further vindicates the earlier ones. */
function leadIn(run: StalledRun): Lead | undefined {
  const attempts = calmAttempts(run)
    .slice(0, maxAttempts)
    .filter(({ start }) => run.isLongAgo(start));
  const [first, second] = (["prepare", "accept"] as const).map((request) =>
    attempts.flatMap((attempt) => phaseOf(attempt, request, run) ?? []),
  ) as [Phase[], Phase[]];
  const inAny = (phases: readonly Phase[], find: typeof missingAnswer) => (): Lead | undefined => {
    for (const phase of phases) {
      const lead = find(phase, run);
      if (lead !== undefined) return withKnownValue(lead, run);
    }
    return undefined;
  };
  const links = [
    wrongReply,
    ignoredCall,
    inAny(second, missingReply),
    inAny(second, missingAnswer),
    inAny(second, tooFewAsked),
    inAny(first, missingAccept),
    inAny(first, missingAnswer),
    inAny(first, tooFewAsked),
    inAny([...second, ...first], missingOwnAnswer),
    idleServer,
    lowBallots,
    hastyRetries,
  ];
  for (const link of links) {
    const lead = link(run);
    if (lead !== undefined) return lead;
  }
  return furthestBallot([...second, ...first], run) ?? withoutBallots(run);
}

/** A server that knows the value need not run a ballot to its end, so the mistake may be that it has started one. */
function withKnownValue(lead: Lead, run: StalledRun): Lead {
  const { start } = lead.attempt!;
  const [learned, clause] = knowledgeBefore(start, run) ?? [];
  const call = learned && stepsAfter(learned, run).find((step) => isTheCall(step, run));
  if (call === undefined) return lead;
  return {
    ...lead,
    sentence: `${lead.sentence} Server ${start.server} ${clause}, but did not answer this call in step ${call.number}.`,
    marks: [...lead.marks, [call, "The server should know the chosen value, but does not reply."]],
    fault: undefined,
  };
}

function furthestBallot(phases: readonly Phase[], run: StalledRun): Lead | undefined {
  const [phase] = phases
    .filter(({ request }) => request === phases[0]!.request)
    .toSorted((a, b) => b.answers.length - a.answers.length);
  if (phase === undefined) return undefined;
  const { attempt, request, start, answers } = phase;
  const label = defaultLabel(attempt.ballot);
  const rival = run.attempts.find(
    (one) =>
      one.start.at > start.at &&
      run.connected.includes(one.start.server) &&
      isBelow(attempt.ballot, one.ballot),
  );
  const last = answers.at(-1) ?? start;
  return {
    sentence:
      `No single step is certainly at fault. Ballot ${label} got as far as any: server ${start.server} sent “${request}” in step ${start.number}, and ` +
      (answers.length === 0
        ? `received no “${request === "prepare" ? "promise" : "accepted"}” for it in time.`
        : `had heard from ${serversText(sendersOf(answers))} by step ${last.number}.`),
    marks: [
      [last, `Ballot ${label} gets no further than this.`],
      ...(rival && rival.start !== last
        ? [[rival.start, `Ballot ${defaultLabel(rival.ballot)} overtakes it.`] as const]
        : []),
    ],
    attempt,
  };
}

function withoutBallots(run: StalledRun): Lead | undefined {
  const { unreadable, calm, attempts } = run;
  if (unreadable !== undefined)
    return {
      sentence: `The judge cannot follow the ballots, because a message of step ${unreadable.number} has a flag, or no \`ballot\` in the form of the stub.`,
      marks: [[unreadable, "This step sends the first message that the judge cannot read."]],
    };
  const call = calm.find((step) => isTheCall(step, run));
  if (call === undefined || !run.isLongAgo(call)) return undefined;
  return {
    sentence:
      attempts.length === 0
        ? "The judge cannot follow any ballot, because no server sends the stub’s “prepare”."
        : "No connected server started a ballot in time, but no single step is certainly at fault.",
    marks: [[call, "The call arrives, and is never answered."]],
  };
}

/** Stands in for the ballots that the report leaves out. */
function tally(run: StalledRun): string {
  const { length } = calmAttempts(run);
  if (length < 5) return "";
  const proposed = new Set(
    run.calm.flatMap(({ sent }) =>
      sent.flatMap(({ kind, ballot }) => (kind === "accept" ? defaultLabel(ballot!) : [])),
    ),
  );
  return ` With the call open and no more faults, the connected servers sent “prepare” ${formatCount(length, "time")}, and “accept” for ${proposed.size === 0 ? "no ballot" : formatCount(proposed.size, "ballot")}.`;
}

/** The most steps that are listed for one ballot, which is enough for five servers. */
const maxBallotSteps = 22;

/** The marked steps, the steps of the ballot in question, and the faults before them, in order. */
function contextOf({ marks, attempt }: Lead, run: StalledRun): readonly Step[] {
  const marked = marks.map(([step]) => step);
  const next = run.attempts.find(
    ({ start }) => start.server === attempt?.start.server && start.at > attempt.start.at,
  );
  const end = Math.max(next?.start.at ?? Infinity, marked[0]!.at);
  const isInBallot = (step: Step): boolean =>
    attempt !== undefined &&
    step.at > attempt.start.at &&
    step.at < end &&
    step.heard !== undefined &&
    (isAbout(step.heard, step.heard.kind, attempt.ballot) ||
      (step.server === attempt.start.server && isOther(step.heard)));
  const ballot = attempt ? [attempt.start, ...run.steps.filter(isInBallot).slice(0, maxBallotSteps)] : [];
  const faults = Array.from({ length: run.servers }, (_, server) => {
    const own = run.stepsOf(server).slice(1);
    return own.findLast(({ input }) => input.kind === "crash" || input.kind === "start") ?? [];
  }).flat();
  return [...new Set([...marked, ...ballot, ...faults])].toSorted((a, b) => a.at - b.at);
}

/** A sheet without the answers that proposers give themselves would show quorums as too small. */
const hidesAnswers = ({ deeds, events }: ReadRun): boolean =>
  deeds.some(({ kind }) => kind === "ask") &&
  !deeds.some(({ kind, at, node }) => kind === "ask" && fieldOf(events[at], "to") === node);

/** The most ballots that a sheet in a terminal shows. Beyond that, only a ring keeps a ballot in view. */
const maxColumns = 5;

/** The sheet after the last marked step, since hundreds of later ballots would only repeat it. */
function votesIn(
  { trace, acceptors }: FailedRun,
  { attempt, ring, fault, marks }: Lead,
): BrokenRule["votes"] {
  if (attempt === undefined) return undefined;
  const last = marks.map(([step]) => step).reduce((a, b) => (b.at > a.at ? b : a), attempt.start);
  const events = trace.events.slice(0, last.at + 1 + last.effects.length);
  const votes = readVotes({ ...trace, events }, acceptors);
  if (typeof votes === "string" || hidesAnswers(votes)) return undefined;
  let sheet = withoutFaults(observersSheet(votes));
  const column = sheet.columns.findIndex(({ label }) => label === defaultLabel(attempt.ballot));
  if (ring !== undefined && fault !== undefined) {
    const change = { ring: { text: ring.text, isWarning: true } };
    sheet =
      ring.acceptor === undefined
        ? withColumn(sheet, column, change)
        : withBox(sheet, votes.rowOf(ring.acceptor), column, change);
  } else if (sheet.columns.length > maxColumns) return undefined;
  return { sheet, values: votes.values, title: `The votes after step ${last.number}` };
}
