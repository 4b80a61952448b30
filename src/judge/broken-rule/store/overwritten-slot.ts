/**
 * Finds a slot in which a store proposes a second command although the first is chosen, and the rule that let this happen. It
 * starts from phase 2, because a promise may leave out a slot for a good reason, such as a snapshot.
 */
import { majority, sameData, type LogAct, type NodeId } from "../../../protocols/core/index.ts";
import { formatList } from "../../../text/index.ts";
import type { BrokenRule } from "../../../figures/index.ts";
import {
  compareSheetBallots,
  defaultLabel,
  distinct,
  maxBallots,
  readLog,
  withBox,
  withColumn,
} from "../../../figures/sheet/index.ts";
import { fieldOf } from "../data.ts";
import { violation, withoutFaults, type Diagnosis, type FailedRun } from "../diagnosis.ts";
import type { PaxosRule } from "../reading.ts";
import { logActOf, reportsIn } from "./reading.ts";

type LogMessage<Kind extends LogAct["kind"] = LogAct["kind"]> = Extract<LogAct, { kind: Kind }> & {
  readonly at: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: unknown;
};

interface Log extends FailedRun {
  readonly sent: readonly LogMessage[];
  readonly received: readonly LogMessage[];
  /** Whether leaders answer their own requests without a message. */
  readonly isSilent: boolean;
  readonly isQuorum: (servers: readonly NodeId[]) => boolean;
}

interface Conflict {
  readonly chosen: LogMessage<"propose">;
  readonly votes: readonly LogMessage<"vote">[];
  readonly second: LogMessage<"propose">;
}

interface Culprit {
  /** Unset if the messages allow more than one explanation. */
  readonly rule?: PaxosRule;
  readonly deed: LogMessage;
  readonly earlier: LogMessage;
  readonly clause: string;
}

const only = <Kind extends LogAct["kind"]>(kind: Kind, messages: readonly LogMessage[]) =>
  messages.filter((one): one is LogMessage<Kind> & LogMessage => one.kind === kind);

const compare = (a: Pick<LogAct, "ballot">, b: Pick<LogAct, "ballot">): number =>
  compareSheetBallots(a.ballot, b.ballot);

const proposalText = ({ value, ballot }: Pick<LogMessage<"propose">, "value" | "ballot">): string =>
  `${String(value)} at ${defaultLabel(ballot)}`;

/** The work grows with the square of this number. */
const maxEvents = 20_000;

export function overwrittenSlot(run: FailedRun): Diagnosis | null {
  const log = run.trace.events.length > maxEvents ? null : readMessages(run);
  const conflict = log && firstConflict(log);
  if (!conflict) return null;
  const { chosen, votes, second } = conflict;
  const culprit = culpritOf(conflict, log);
  const { rule, deed, earlier, clause } = culprit;
  const [step, earlierStep] = [run.stepOf(deed.at), run.stepOf(earlier.at)];
  const outcome = `In slot ${chosen.slot}, a quorum votes for ${proposalText(chosen)}, and server ${second.from} proposes ${proposalText(second)}.`;
  const broken: BrokenRule = rule
    ? {
        rule,
        sentence: `The ${rule} is broken in step ${step}: ${clause}. ${outcome}`,
        step,
        ...(earlierStep !== step && { earlierStep }),
      }
    : violation("linearizability", `${outcome} ${clause}.`, [
        { step, text: `This step proposes a second command for slot ${chosen.slot}.` },
        {
          step: earlierStep,
          text:
            earlier === chosen
              ? "This step proposes the first command."
              : "This server has voted for the first command.",
        },
      ]);
  const isInPhaseOne = (one: LogMessage): boolean =>
    (one.kind === "ask" || one.kind === "promise") && compare(one, second) === 0 && one.at < second.at;
  const restarts = run.trace.events.flatMap((event, at) =>
    (event.kind === "crash" || event.kind === "start") &&
    at > chosen.at &&
    at < deed.at &&
    [deed.from, earlier.from].includes(event.node)
      ? at
      : [],
  );
  const context = [
    chosen,
    ...votes,
    second,
    ...log.sent.filter(isInPhaseOne),
    ...log.received.filter(isInPhaseOne),
  ];
  const sheet = sheetOf(conflict, culprit, log);
  return {
    broken: { ...broken, ...(sheet && { votes: sheet }) },
    context: [...context.map(({ at }) => at), ...restarts].map(run.stepOf),
  };
}

function readMessages(run: FailedRun): Log | null {
  const [sent, received]: [LogMessage[], LogMessage[]] = [[], []];
  for (const [at, event] of run.trace.events.entries()) {
    if (event.kind !== "send" && event.kind !== "deliver") continue;
    const { message, node } = event;
    const act = logActOf(message);
    if (act === null) return null;
    if (act === undefined) continue;
    if (event.kind === "send") sent.push({ ...act, at, from: node, to: event.to, message });
    else received.push({ ...act, at, from: event.from, to: node, message });
  }
  const quorums = majority(run.acceptors);
  const isSilent = !only("propose", sent).some(({ from, to }) => from === to);
  return {
    ...run,
    sent,
    received,
    isSilent,
    isQuorum: (servers) => quorums.isPhase2Quorum(distinct(servers)),
  };
}

function firstConflict(log: Log): Conflict | undefined {
  const [proposals, sentVotes] = [only("propose", log.sent), only("vote", log.sent)];
  const votesFor = (proposal: LogMessage<"propose">, votes: readonly LogMessage<"vote">[]) =>
    votes.filter((vote) => vote.slot === proposal.slot && compare(vote, proposal) === 0);
  const isChosen = (proposal: LogMessage<"propose">): boolean => {
    if (log.isQuorum(votesFor(proposal, sentVotes).map(({ from }) => from))) return true;
    // A leader's silent vote is certain only if the leader has lived to count it.
    const crash = log.trace.events.findIndex(
      (one, at) => at > proposal.at && one.kind === "crash" && one.node === proposal.from,
    );
    const counted = votesFor(proposal, only("vote", log.received)).filter(
      ({ at }) => crash === -1 || at < crash,
    );
    return log.isSilent && log.isQuorum([proposal.from, ...counted.map(({ from }) => from)]);
  };
  for (const second of proposals) {
    const rivals = proposals.filter(
      (one) => one.slot === second.slot && one.value !== second.value && one.at < second.at,
    );
    const chosen = rivals.find((one) => compare(one, second) <= 0 && isChosen(one));
    if (chosen !== undefined && votesFor(second, sentVotes).some(({ at }) => at > second.at)) {
      const votes = votesFor(chosen, sentVotes);
      return {
        chosen,
        second,
        votes: votes.filter((vote) => vote === votes.find(({ from }) => from === vote.from)),
      };
    }
  }
  return undefined;
}

function culpritOf(conflict: Conflict, log: Log): Culprit {
  const { chosen, second } = conflict;
  if (compare(chosen, second) !== 0) return lateVoter(conflict, log) ?? culpritInPhaseOne(conflict, log);
  const clause = `server ${second.from} proposes a second command for one slot and ballot`;
  return { rule: "unique-ballot rule", deed: second, earlier: chosen, clause };
}

function lateVoter({ votes }: Conflict, { sent, stepOf }: Log): Culprit | undefined {
  for (const deed of votes) {
    const earlier = only("promise", sent).findLast(
      (one) => one.from === deed.from && one.at < deed.at && compare(one, deed) > 0,
    );
    // A crash may have cut off the first announcement of a vote that was cast in time.
    if (
      earlier === undefined ||
      earlier.votes.some((vote) => vote.slot === deed.slot && compare(vote, deed) === 0)
    )
      continue;
    const clause =
      `server ${deed.from} votes at ballot ${defaultLabel(deed.ballot)}, ` +
      `although it promised the higher ballot ${defaultLabel(earlier.ballot)} in step ${stepOf(earlier.at)}`;
    return { rule: "accept rule", deed, earlier, clause };
  }
  return undefined;
}

function culpritInPhaseOne(conflict: Conflict, log: Log): Culprit {
  const { chosen, second } = conflict;
  const [leader, rule] = [second.from, "value-selection rule"] as const;
  const promises = only("promise", log.sent);
  const own = promises.some(({ from, to }) => from === to) ? [] : [leader];
  const isEnough = (some: readonly LogMessage[]): boolean =>
    log.isQuorum([...own, ...some.map(({ from }) => from)]);
  const heard = only("promise", log.received).filter(
    (one) => one.to === leader && compare(one, second) === 0 && one.at < second.at,
  );
  if (promises.length > 0 && !isEnough(heard)) {
    const senders = formatList(distinct(heard.map(({ from }) => `server ${from}`))) || "nobody";
    const clause = `server ${leader} proposes with promises for its ballot from ${senders}, which is not a quorum`;
    return { rule, deed: second, earlier: second, clause };
  }
  // A leader may disregard the promises that arrive after its quorum.
  const counted = heard.filter((_, nth) => !isEnough(heard.slice(0, nth)));
  const reports = counted.flatMap((promise) =>
    promise.votes.flatMap((vote) => (vote.slot === chosen.slot ? { ...vote, promise } : [])),
  );
  const [highest] = reports.toSorted((a, b) => compare(b, a));
  if (highest?.value !== chosen.value || compare(highest!, chosen) < 0)
    return silentWitness(conflict, counted, log);
  const { promise } = highest!;
  const step = log.stepOf(promise.at);
  const clause =
    `server ${leader} proposes ${String(second.value)}, although the highest reported vote is for ${proposalText(highest!)}, ` +
    `as it heard from server ${promise.from} in ${step === log.stepOf(second.at) ? "that step" : `step ${step}`}`;
  return { rule, deed: second, earlier: promise, clause };
}

/** The new leader's quorum contains a server that voted for the chosen command, but has not told the leader so. */
function silentWitness(
  { chosen, votes, second }: Conflict,
  counted: readonly LogMessage<"promise">[],
  log: Log,
): Culprit {
  const vote = votes.find(({ from }) => counted.some((one) => one.from === from));
  if (vote === undefined)
    return {
      deed: second,
      earlier: chosen,
      clause: "The judge finds the first command in none of the promises",
    };
  const { message } = counted.find(({ from }) => from === vote.from)!;
  const promise = only("promise", log.sent).find(
    (one) => one.from === vote.from && sameData(one.message, message),
  )!;
  const [voted, promised] = [log.stepOf(vote.at), log.stepOf(promise.at)];
  if (mustReport(promise, chosen, log)) {
    const clause = `server ${vote.from} promises ballot ${defaultLabel(promise.ballot)} and does not report its vote of step ${voted}`;
    return { rule: "promise rule", deed: promise, earlier: vote, clause };
  }
  const clause =
    `Server ${vote.from} voted for the first command in step ${voted}, but the judge does not find that vote in its promise of step ${promised}. ` +
    "Either the promise should report it, or a snapshot covers the slot and the leader must not use it";
  return { deed: second, earlier: promise, clause };
}

/** Whether the messages of phase 1 have exactly the fields of lesson 05, and the promise lacks a vote that was asked for. */
function mustReport(promise: LogMessage<"promise">, chosen: LogMessage<"propose">, { sent }: Log): boolean {
  const { slot } = chosen;
  const ask = only("ask", sent).find((one) => compare(one, promise) === 0);
  const has = (message: unknown, fields: string): boolean =>
    Object.keys(message as object)
      .toSorted()
      .join(" ") === fields;
  const reports = fieldOf(promise.message, "votes");
  return (
    ask !== undefined &&
    has(ask.message, "ballot first kind") &&
    has(promise.message, "ballot kind votes") &&
    Array.isArray(reports) &&
    reportsIn(promise.message).filter((one) => one !== null).length === reports.length &&
    slot >= ask.first &&
    !promise.votes.some((vote) => vote.slot === slot && compare(vote, chosen) >= 0)
  );
}

function sheetOf({ chosen, second }: Conflict, { rule, deed }: Culprit, log: Log): BrokenRule["votes"] {
  const { slot } = chosen;
  const ballots = log.sent.flatMap((one) => [one, ...(one.kind === "promise" ? one.votes : [])]);
  if (distinct(ballots.map(({ ballot }) => defaultLabel(ballot))).length > maxBallots) return undefined;
  const {
    sheet: whole,
    places,
    values,
  } = readLog(
    log.trace,
    {
      voters: log.acceptors,
      isChosenBy: log.isQuorum,
      isOwnReplySilent: log.isSilent,
      read: (message) => [logActOf(message) ?? []].flat(),
      applied: () => undefined,
    },
    { from: slot, to: slot },
  );
  const columnOf = (act: LogMessage): number => places.findIndex((place) => compare(place, act) === 0);
  const [column, row] = [columnOf(deed), log.acceptors.indexOf(deed.from)];
  // Other red marks could be due to a snapshot, or to a report that the judge cannot read.
  let sheet = withoutFaults(whole);
  const head = whole.columns[columnOf(second)]?.fault;
  const box = whole.columns[column]?.boxes[row]?.fault;
  if (rule !== undefined && deed === second && head) sheet = withColumn(sheet, column, { fault: head });
  else if (rule !== undefined && deed !== second && box) sheet = withBox(sheet, row, column, { fault: box });
  return { sheet, values };
}
