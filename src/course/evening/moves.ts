/** The setup, moves and file format of a game. Browsers load this module without the simulator. */
import * as v from "valibot";

export const gameKinds = ["free", "rules", "liar"] as const;
export type GameKind = (typeof gameKinds)[number];

const rules = [
  "Promise a ballot unless you have promised a higher one, and report your last vote.",
  "Vote in a ballot unless you have promised a higher one.",
  "As a proposer, adopt the value of the highest-ballot vote that is reported to you.",
];

interface Script {
  readonly title: string;
  /** The instructions shown to every player. */
  readonly task: string;
  readonly rules: readonly string[];
  /** The proposers that follow the first. The next one starts each time another ballot wins a majority. */
  readonly callers: readonly ("rival" | "liar")[];
}

export const scripts: Readonly<Record<GameKind, Script>> = {
  free: {
    title: "Vote as you like",
    task: "The city can fund only one project. Vote for any value you like; you may change your mind.",
    rules: [],
    callers: ["rival"],
  },
  rules: {
    title: "Three rules",
    task: "The city can fund only one project. Follow the three rules below to agree on a value.",
    rules,
    callers: ["rival", "rival"],
  },
  liar: {
    title: "One node lies",
    task: "The city can fund only one project. Follow the three rules, but beware: one node has been told to lie.",
    rules,
    callers: ["liar"],
  },
};

/** The instructor's actions, with their button labels. */
export const presses = {
  flood: "Partition the network",
  crash: "Crash a node",
  forget: "Wipe a node’s disk",
  lose: "Drop every third request",
  rival: "Add a rival proposer",
  liar: "Add a lying proposer",
  mend: "Heal links and restart nodes",
  retry: "Make proposers retry",
  hurry: "Let bots answer for slow players",
  ask: "End the game and collect guesses",
  tell: "Reveal the result",
} as const;
export type Press = keyof typeof presses;

/** The values that can be proposed. */
export const plans = ["drains", "pumps", "promenade"] as const;

/** The possible guesses about the outcome. These strings are stored in saved games. */
export const beliefs = ["No plan", "One plan", "More than one", "I cannot know"] as const;

/** How each guess is displayed. */
export const beliefLabels: Readonly<Record<string, string>> = {
  "No plan": "No value",
  "One plan": "One value",
  "More than one": "More than one",
  "I cannot know": "I cannot know",
} satisfies Record<(typeof beliefs)[number], string>;

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
export const wardCount = v.pipe(count, v.minValue(3), v.maxValue(227));

export const pressSchema = v.object({ kind: v.picklist(Object.keys(presses) as Press[]) });

/**
 * A player's answer to a message. With `hide`, an acceptor promises without reporting its earlier vote, and a proposer
 * ignores the vote reported to it and proposes its own value.
 */
const answer = v.picklist(["yes", "hide", "no", "silent"]);
export type Answer = v.InferOutput<typeof answer>;

export const replySchema = v.variant("kind", [
  /** `call` is the sequence number of the message being answered, which makes a resent answer idempotent. */
  v.object({ kind: v.literal("answer"), call: count, answer }),
  v.object({ kind: v.literal("believe"), belief: v.picklist(beliefs) }),
]);
export type Reply = v.InferOutput<typeof replySchema>;

/** Players are identified only by their 0-based seat numbers. */
const move = v.variant("kind", [
  pressSchema,
  v.object({ kind: v.literal("sit") }),
  v.object({ kind: v.literal("reply"), seat: count, reply: replySchema }),
]);
export type GameMove = v.InferOutput<typeof move>;

/**
 * Identifies the rules by which moves are replayed. A change to the effect of any move needs a new format, and the old
 * rules must stay available for existing files and workshop rooms. The tests in test/released check this by replaying
 * recorded games.
 */
export const eveningFormat = "paxoslab evening 1";

/**
 * Limits on the length of a game. Play stops once the number of trace events plus moves exceeds `events`. The limit on
 * `moves` is higher, to leave room for the moves that end the game. For scale, a game with 227 players takes about 8,000
 * events and moves, plus 4,000 for each further rival proposer.
 */
export const gameLimits = { events: 150_000, moves: 200_000 } as const;

export const savedSchema = v.object({
  format: v.literal(eveningFormat),
  /** The release that wrote the file. Releases up to 0.2.0 did not record it. */
  paxoslab: v.exactOptional(v.string()),
  kind: v.picklist(gameKinds),
  wards: wardCount,
  /** The number of players at the start. */
  people: v.pipe(count, v.maxValue(10_000)),
  seed: count,
  moves: v.array(move),
  /** The values that were chosen, which a replay must reproduce. Releases up to 0.2.0 did not record them. */
  chosen: v.exactOptional(v.array(v.string())),
});

/** Everything needed to replay a game, whether in the room, after a server restart or from a file. */
export type SavedGame = v.InferOutput<typeof savedSchema>;
export type GameSetup = Pick<SavedGame, "kind" | "wards" | "people" | "seed">;
