/** What an evening is made of: how it is set up, and the moves of people. Pages load this without the simulator. */
import * as v from "valibot";

export const eveningKinds = ["free", "rules", "liar"] as const;
export type EveningKind = (typeof eveningKinds)[number];

const rules = [
  "Promise a ballot, unless you have promised a higher one. Tell your last vote with it.",
  "Vote for a ballot, unless you have promised a higher one.",
  "If you call, and hear of votes: go on with the plan of the highest.",
];

interface Script {
  readonly title: string;
  /** What everybody is told. */
  readonly task: string;
  readonly rules: readonly string[];
  /** Who calls after the first ward. Each begins when one more ballot has a majority. */
  readonly callers: readonly ("rival" | "liar")[];
}

export const scripts: Readonly<Record<EveningKind, Script>> = {
  free: {
    title: "Vote as you like",
    task: "There is money for one plan. Each plan would help your ward, and you may change your mind.",
    rules: [],
    callers: ["rival"],
  },
  rules: {
    title: "Three rules",
    task: "There is money for one plan. Keep to the three rules on your card.",
    rules,
    callers: ["rival", "rival"],
  },
  liar: {
    title: "One ward lies",
    task: "There is money for one plan. Keep to the three rules. One ward has other orders.",
    rules,
    callers: ["liar"],
  },
};

/** What the instructor can do to an evening, with the words on each button. */
export const presses = {
  flood: "Flood between two halves",
  crash: "Crash a ward",
  forget: "A ward loses its notebook",
  lose: "Lose every third call",
  rival: "Send a rival plan",
  liar: "Send a rival who lies",
  mend: "Mend lines and wards",
  retry: "Callers try again",
  hurry: "Machines answer for the slow",
  ask: "End the evening, and ask",
  tell: "Tell what is decided",
} as const;
export type Press = keyof typeof presses;

export const plans = ["drains", "pumps", "promenade"] as const;

/** Answers to “Is a plan decided?” */
export const beliefs = ["No plan", "One plan", "More than one", "I cannot know"] as const;

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
export const wardCount = v.pipe(count, v.minValue(3), v.maxValue(227));

export const pressSchema = v.object({ kind: v.picklist(Object.keys(presses) as Press[]) });

/** `hide` keeps a vote secret: a ward's own, or one that a caller has heard of. */
const answer = v.picklist(["yes", "hide", "no", "silent"]);
export type Answer = v.InferOutput<typeof answer>;

export const replySchema = v.variant("kind", [
  /** A ward numbers its calls, so an answer that is sent twice counts once. */
  v.object({ kind: v.literal("answer"), call: count, answer }),
  v.object({ kind: v.literal("believe"), belief: v.picklist(beliefs) }),
]);
export type Reply = v.InferOutput<typeof replySchema>;

/** People are known by their seats alone, which count from 0. */
const move = v.variant("kind", [
  pressSchema,
  v.object({ kind: v.literal("sit") }),
  v.object({ kind: v.literal("reply"), seat: count, reply: replySchema }),
]);
export type EveningMove = v.InferOutput<typeof move>;

/**
 * Names the rules by which moves are replayed. A change that gives any move another effect needs a new format, and must
 * keep these rules for the files and rooms that have this one: test/released replays recorded evenings.
 */
export const eveningFormat = "paxoslab evening 1";

/**
 * An evening of 227 people takes about 8,000 events and moves, and 4,000 more for each further rival. Beyond `events`,
 * play stops; `moves` leaves room for those that end the evening.
 */
export const eveningLimits = { events: 150_000, moves: 200_000 } as const;

export const savedSchema = v.object({
  format: v.literal(eveningFormat),
  /** The release that wrote the file. Missing up to 0.2.0. */
  paxoslab: v.exactOptional(v.string()),
  kind: v.picklist(eveningKinds),
  wards: wardCount,
  /** How many have a seat at the beginning. */
  people: v.pipe(count, v.maxValue(10_000)),
  seed: count,
  moves: v.array(move),
  /** The plans that were chosen, which a replay must reproduce. Missing up to 0.2.0. */
  chosen: v.exactOptional(v.array(v.string())),
});

/** All of an evening follows from this: in the room, after a restart of its server, and at home. */
export type SavedEvening = v.InferOutput<typeof savedSchema>;
export type EveningSetup = Pick<SavedEvening, "kind" | "wards" | "people" | "seed">;
