import {
  briefly,
  withNode,
  type Glyph,
  type Meter,
  type MeteredRun,
  type Name,
  type NodeId,
  type NodeSet,
  type ProtocolTypes,
  type Voter,
} from "../core/index.ts";

/** How a protocol's votes are counted. A `Round` is whatever numbers its attempts, such as a ballot. */
export interface VoteCounting<V extends ProtocolTypes, Round> {
  /** The vote that a message casts, or null for any other message. */
  readonly voteIn: (message: V["message"]) => { readonly ballot: Round; readonly value: unknown } | null;
  /** Must give different rounds different labels. */
  readonly format: (round: Round) => string;
  readonly isChosenBy: (voters: NodeSet, round: Round) => boolean;
  /** The quorum size, or undefined if quorums are not defined by size. A value without votes has no round. */
  readonly needed: (round: Round | undefined) => number | undefined;
}

/**
 * One meter for each value. It shows the first round that chose the value, or else the round that lacks the fewest votes, and
 * the more recent one if there is a tie.
 */
export function voteMeters<V extends ProtocolTypes, Round>(
  { sent, values }: MeteredRun<V>,
  name: Name,
  { voteIn, format, isChosenBy, needed }: VoteCounting<V, Round>,
): readonly Meter[] {
  const votes = sent.flatMap(({ from, message }) => {
    const vote = voteIn(message);
    return vote === null ? [] : [{ from, round: vote.ballot, value: tokenText(vote.value) }];
  });
  return values.map((value) => {
    const inFavour = votes.filter((vote) => vote.value === value);
    const polls = [...Map.groupBy(inFavour, ({ round }) => format(round)).values()].map((poll) => {
      const { round } = poll[0]!;
      const voters = poll.reduce<NodeSet>((set, { from }) => withNode(set, from), []);
      return { round, voters, surplus: voters.length - (needed(round) ?? 0) };
    });
    const chosen = polls.find(({ voters, round }) => isChosenBy(voters, round));
    const best = chosen ?? polls.toSorted((a, b) => a.surplus - b.surplus).at(-1);
    return {
      subject: { token: value, ...(best && { at: format(best.round) }) },
      status: chosen ? "chosen" : "votes",
      glyphs: [tallyOf(best?.voters ?? [], name, needed(best?.round), value)],
      isFull: chosen !== undefined,
    };
  });
}

/** A string is kept whole, because the stage gives equal strings the same colour. */
export const tokenText = (value: unknown): string => (typeof value === "string" ? value : briefly(value));

/** A tally of nodes that have all voted for the same value, or whose replies carry none. */
export const tallyOf = (
  voters: readonly NodeId[],
  name: Name,
  needed: number | undefined,
  value?: string,
): Glyph =>
  seatsOrCount(
    voters.map((node) => ({ name: name(node), ...(value !== undefined && { value }) })),
    needed,
  );

const maxSeats = 7;

/** A tally, or a count such as "57 of 114" if its seats would not fit on a card. */
export function seatsOrCount(tally: readonly Voter[], needed: number | undefined): Glyph {
  if (needed === undefined) return tally.length > maxSeats ? `${tally.length}` : { tally };
  return Math.max(tally.length, needed) > maxSeats ? `${tally.length} of ${needed}` : { tally, needed };
}
