/** The replay for a projector: one scene for each phase of the few ballots that explain the result. */
import { compareBallots, formatBallot, isAbove } from "../../protocols/core/index.ts";
import { formatCount } from "../../text/index.ts";
import { ballotHistories, type BallotHistory, type Response, type Selection } from "./ballots.ts";
import type { GameCluster } from "./cluster.ts";

export interface Scene {
  readonly title: string;
  readonly text: string;
  /** Whether this scene explains the result. Exactly one does, unless no value was chosen. */
  readonly isDecisive: boolean;
}

interface Phase {
  readonly history: BallotHistory;
  readonly request: "prepare" | "accept";
}

const maxBallots = 3;

export const scenesOf = (wards: GameCluster): readonly Scene[] =>
  replayedPhases(wards).map(({ history, request, isDecisive }) => ({
    ...(request === "prepare" ? promiseScene(history, wards) : voteScene(history, wards)),
    isDecisive,
  }));

/** The phase of each scene. */
export function replayedPhases(wards: GameCluster): readonly (Phase & Pick<Scene, "isDecisive">)[] {
  const histories = ballotHistories(wards);
  const chosen = wards.chosen.map((tally) => histories.find((history) => history.tally === tally)!);
  const decisive = decisivePhase(histories, chosen, wards.majority);
  const byImportance = new Set([...(decisive ? [decisive.history] : []), ...chosen, ...histories]);
  const phases = [...byImportance]
    .slice(0, maxBallots)
    .flatMap((history): Phase[] => [
      ...(history.selection ? [{ history, request: "prepare" } as const] : []),
      { history, request: "accept" },
    ]);
  const start = ({ history, request }: Phase): number =>
    (request === "prepare" ? history.toPrepare : history.toAccept)[0]?.index ?? wards.steps.length;
  return phases
    .toSorted((a, b) => start(a) - start(b))
    .map(({ history, request }) => ({
      history,
      request,
      isDecisive: history === decisive?.history && request === decisive.request,
    }));
}

/** The phase that let a second value in or, if there is only one, the phase that kept the rival's value out. */
function decisivePhase(
  histories: readonly BallotHistory[],
  chosen: readonly BallotHistory[],
  majority: number,
): Phase | null {
  const [first, second] = chosen;
  if (first === undefined) return null;
  if (second === undefined) {
    const adoption = histories.find(
      ({ tally, selection }) =>
        tally.plan === first.tally.plan && selection && selection.wanted !== tally.plan,
    );
    return adoption ? { history: adoption, request: "prepare" } : { history: first, request: "accept" };
  }
  if (second.selection === null) return { history: second, request: "accept" };
  const low = isAbove(first.tally.ballot, second.tally.ballot) ? second : first;
  const validVotes = low.tally.voters.size - low.toAccept.filter(breaksAcceptRule).length;
  // The fallback covers a proposer that lost its disk and used one ballot for both values.
  const conflicting =
    histories
      .filter(({ tally }) => isAbove(tally.ballot, low.tally.ballot) && tally.plan !== low.tally.plan)
      .toSorted((a, b) => compareBallots(a.tally.ballot, b.tally.ballot))[0] ?? second;
  return validVotes < majority
    ? { history: low, request: "accept" }
    : { history: conflicting, request: "prepare" };
}

const breaksAcceptRule = ({ reply, hadHigherPromise }: Response): boolean =>
  reply.kind === "accepted" && hadHigherPromise;

function promiseScene(history: BallotHistory, { names }: GameCluster): Omit<Scene, "isDecisive"> {
  const { tally, selection, isLate } = history;
  const proposer = names[tally.ballot.node]!;
  const missing = (why: Response["missingVote"]): number =>
    selection!.quorum.filter(({ missingVote }) => missingVote === why).length;
  const [hidden, lost] = [missing("hidden"), missing("lost")];
  const sentences = [
    describeSelection(proposer, tally.plan, selection!),
    hidden > 0 && `${hidden} of those promises hid a vote, which breaks the promise rule.`,
    lost > 0 && `${formatCount(lost, "vote")} had been lost with a disk.`,
    isLate && "Its requests for votes are slow to arrive.",
  ];
  return {
    title: `${proposer} asks for promises for ballot ${formatBallot(tally.ballot)}`,
    text: sentences.filter(Boolean).join(" "),
  };
}

function describeSelection(proposer: string, proposed: string, selection: Selection): string {
  const { wanted, quorum, highestVote } = selection;
  const promises = `the first ${quorum.length} promises`;
  const own = `${proposer} wanted the ${wanted} and proposed that value`;
  if (highestVote === null) return `${own}, because none of ${promises} reported a vote.`;
  const report = `the highest-ballot vote in ${promises} was for the ${highestVote.value}`;
  if (highestVote.value !== proposed)
    return `${own}, although ${report}. That breaks the value-selection rule.`;
  if (wanted === proposed) return `${own}, because ${report}.`;
  return `${proposer} wanted the ${wanted} but had to propose the ${proposed}: ${report}, and the value-selection rule says to adopt it.`;
}

function voteScene(history: BallotHistory, wards: GameCluster): Omit<Scene, "isDecisive"> {
  const { tally, toAccept, selection, isLate } = history;
  const proposer = wards.names[tally.ballot.node]!;
  if (selection === null) return freeVoteScene(history, wards);
  const broke = toAccept.filter(breaksAcceptRule).length;
  const refused = toAccept.filter((one) => one.reply.kind === "nack" && one.hadHigherPromise).length;
  const sentences = [
    broke > 0 &&
      `${formatCount(broke, "acceptor")} voted for the ${tally.plan} after promising a higher ballot, which breaks the accept rule.`,
    refused > 0 && `${formatCount(refused, "acceptor")} refused, as the accept rule demands.`,
    describeCount(`ballot ${formatBallot(tally.ballot)}`, history, wards),
  ];
  const proposal = `the ${tally.plan} at ballot ${formatBallot(tally.ballot)}`;
  return {
    title: isLate ? `${proposer}’s request for ${proposal} arrives late` : `${proposer} proposes ${proposal}`,
    text: sentences.filter(Boolean).join(" "),
  };
}

/** A vote in the game without rules, whose players see neither ballots nor promises and so cannot be at fault. */
function freeVoteScene(history: BallotHistory, wards: GameCluster): Omit<Scene, "isDecisive"> {
  const { tally } = history;
  const [first] = wards.chosen;
  const earlier = first && first.plan !== tally.plan && first.askedAt < tally.askedAt ? first : null;
  const twice = [...tally.voters].filter((node) => earlier?.voters.has(node)).length;
  const cause = `${formatCount(twice, "acceptor")} voted for both values, which no rule forbade.`;
  const count = describeCount("the room", history, wards);
  return {
    title: `${wards.names[tally.ballot.node]} proposes the ${tally.plan}`,
    text: twice > 0 ? `${cause} ${count}` : count,
  };
}

function describeCount(subject: string, { tally }: BallotHistory, { chosen, majority }: GameCluster): string {
  const votes = `With ${formatCount(tally.voters.size, "vote")}, where a majority is ${majority}, ${subject}`;
  if (tally.chosenAt === null) return `${votes} did not choose the ${tally.plan}.`;
  if (tally === chosen[0]) return `${votes} chose the ${tally.plan}.`;
  return `${votes} chose the ${tally.plan} ${chosen.includes(tally) ? "as well" : "again"}.`;
}
