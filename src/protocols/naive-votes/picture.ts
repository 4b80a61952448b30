import {
  formatBallot,
  isAbove,
  sameBallot,
  type Arrival,
  type Face,
  type Glyph,
  type Glyphs,
  type Name,
  type Obstacle,
  type Picture,
} from "../core/index.ts";
import { seatsOrCount, tallyOf, tokenText } from "../properties/index.ts";
import type { NaiveVote, RepairedVote, Vote } from "./vocabulary.ts";

type V = NaiveVote<unknown>;

/** "First come, first served" has neither rounds nor votes, so a node shows only its decision. */
export const firstComePicture: Picture<V> = {
  disk: () => ({}),
  memory: ({ decided }) => ({ decided: token(decided) }),
  face: (message) => ({ word: message.kind, glyphs: [token(message)] }),
  obstacles: ({ state }) => [alreadyDecided(state)],
};

/** How the stage draws a poll that is won with `needed` votes. */
export const plainMajorityPicture = (needed: number): Picture<V> => ({
  disk: () => ({}),
  memory: ({ voted, polling, decided }, _, name) => ({
    vote: { ...token(voted), ...(voted && { at: `${voted.round}` }) },
    ...(polling && { counted: tallyOf(polling.votes, name, needed, tokenText(polling.value)) }),
    decided: token(decided),
  }),
  role: ({ polling, decided }) => (polling === null || decided !== null ? "" : `runs round ${polling.round}`),
  face: (message) => ({
    word: message.kind,
    glyphs: message.kind === "result" ? [token(message)] : [{ badge: `${message.round}` }, token(message)],
  }),
  kinds: ["proposal", "vote", "result"],
  obstacles: (arrival, name) => [alreadyDecided(arrival.state), ...pollObstacles(arrival, name)],
});

const token = (holder: { readonly value: unknown } | null) => ({ token: holder && tokenText(holder.value) });

const alreadyDecided = (state: V["state"]): Obstacle<V> | false =>
  state.decided !== null && {
    text: `I have already decided “${tokenText(state.decided.value)}”.`,
    label: "decided",
    without: { state: { ...state, decided: null } },
  };

/** A decision would hide each of these obstacles, so they are tested on a node that has not decided. */
function pollObstacles(
  { state, message, from, self }: Arrival<V>,
  name: Name,
): readonly (Obstacle<V> | false)[] {
  const { voted, polling } = state;
  const undecided = { ...state, decided: null };
  if (message.kind === "proposal" && voted !== null) {
    const text = `I have already voted for “${tokenText(voted.value)}” in round ${voted.round}.`;
    return [{ text, label: "vote", without: { state: { ...undecided, voted: null } } }];
  }
  if (message.kind !== "vote" || polling === null) return [];
  const without = { state: { ...undecided, polling: { ...polling, round: message.round, votes: [] } } };
  return [
    message.round !== polling.round && {
      text: `That is for round ${message.round}, and I have started round ${polling.round}.`,
      without,
    },
    polling.votes.includes(from) && {
      text: `I have already counted ${from === self ? "my own" : `${name(from)}’s`} vote.`,
      label: "counted",
      without,
    },
  ];
}

/** How the stage draws a repaired vote in which a proposer waits for `needed` reports, and then for as many votes. */
export const repairedVotePicture = (needed: number): Picture<RepairedVote> => ({
  disk: () => ({}),
  memory: (state, _, name) => ({
    answered: { badge: state.answered && formatBallot(state.answered) },
    vote: voteToken(state.vote),
    ...progressGlyphs(state, needed, name),
  }),
  role({ mine, decided }) {
    if (mine === null || decided !== null) return "";
    return `${mine.proposed === null ? "asks at" : "proposes"} ${formatBallot(mine.attempt)}`;
  },
  face: repairedFace,
  kinds: ["ask", "report", "proposal", "vote", "result"],
  obstacles: repairedObstacles,
});

const voteToken = (vote: Vote | null): Glyph =>
  vote === null ? { token: null } : { token: vote.plan, at: formatBallot(vote.attempt) };

function progressGlyphs({ mine, decided }: RepairedVote["state"], needed: number, name: Name): Glyphs {
  if (decided !== null) return { decided: { token: decided } };
  if (mine === null) return {};
  const { own, reports, proposed, votes } = mine;
  if (proposed !== null)
    return { proposes: { token: proposed }, counted: tallyOf(votes, name, needed, proposed) };
  // Which report counts is for the learner to work out, so the card shows the latest one, not the highest.
  const latest = reports.findLast(({ vote }) => vote !== null);
  return {
    reports: seatsOrCount(
      reports.map(({ from, vote }) => ({ name: name(from), ...(vote && { value: vote.plan }) })),
      needed,
    ),
    ...(latest ? { reported: voteToken(latest.vote) } : { wants: { token: own } }),
  };
}

function repairedFace(message: RepairedVote["message"]): Face {
  const word = message.kind;
  if (message.kind === "result") return { word, glyphs: [{ token: message.plan }] };
  const ballot = { badge: formatBallot(message.attempt) };
  if (message.kind === "ask") return { word, glyphs: [ballot] };
  return {
    word,
    glyphs: [ballot, message.kind === "report" ? voteToken(message.vote) : { token: message.plan }],
  };
}

function repairedObstacles({
  state,
  message,
}: Arrival<RepairedVote>): readonly (Obstacle<RepairedVote> | false)[] {
  const { answered, mine, decided } = state;
  if (message.kind === "result") {
    const without = { state: { ...state, decided: null } };
    return [decided !== null && { text: `I have already decided “${decided}”.`, label: "decided", without }];
  }
  const { kind, attempt } = message;
  if (kind === "ask" || kind === "proposal")
    return [
      answered !== null &&
        isAbove(answered, attempt) && {
          text: `${formatBallot(attempt)} is below ${formatBallot(answered)}, which I have answered.`,
          label: "answered",
          without: { state: { ...state, answered: null } },
        },
    ];
  if (mine === null) return [];
  return [
    !sameBallot(mine.attempt, attempt) && {
      text: `That is for ballot ${formatBallot(attempt)}, and I am at ${formatBallot(mine.attempt)}.`,
      without: { state: { ...state, mine: { ...mine, attempt } } },
    },
    kind === "report" &&
      mine.proposed !== null && {
        text: "I already have enough reports.",
        without: { state: { ...state, mine: { ...mine, attempt, proposed: null } } },
      },
  ];
}
