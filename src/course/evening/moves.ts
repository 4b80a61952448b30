/** The setup, moves and file format of a game. Browsers load this module without the simulator. */
import * as v from "valibot";

export const gameKinds = ["free", "rules", "liar"] as const;
export type GameKind = (typeof gameKinds)[number];

/** The instructor's actions, with their labels. Only some have a button, but all remain valid in saved games and requests. */
export const presses = {
  flood: "Partition the network",
  crash: "Crash a node",
  forget: "Wipe an acceptor’s disk",
  lose: "Drop every third request",
  rival: "Add a rival proposer",
  liar: "Add a lying proposer",
  mend: "Repair the network",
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
 *
 * Format 2 differs from format 1 only in the game with rules, which follows the schedule of a `Race`.
 */
export const gameFormats = ["paxoslab evening 1", "paxoslab evening 2"] as const;
export type GameFormat = (typeof gameFormats)[number];

/** The format of new games. */
export const gameFormat: GameFormat = "paxoslab evening 2";

/**
 * Limits on the length of a game. Play stops once the number of trace events plus moves exceeds `events`. The limit on
 * `moves` is higher, to leave room for the moves that end the game. For scale, a game with 227 players takes about 8,000
 * events and moves, plus 4,000 for each further rival proposer.
 */
export const gameLimits = { events: 150_000, moves: 200_000 } as const;

export const savedSchema = v.object({
  format: v.picklist(gameFormats),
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
