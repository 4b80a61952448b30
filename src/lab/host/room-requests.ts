/** Schemas for requests to a workshop server, which rejects anything that does not match. Clients import only the types. */
import * as v from "valibot";

const textUpTo = (length: number) => v.pipe(v.string(), v.maxLength(length));
const listOf = <Item extends v.GenericSchema>(item: Item, maxLength = Infinity) =>
  v.pipe(v.array(item), v.maxLength(maxLength), v.readonly());
const ofKind = <const Kind extends string, Fields extends v.ObjectEntries>(kind: Kind, fields: Fields) =>
  v.strictObject({ kind: v.literal(kind), ...fields });

const slug = textUpTo(200);
const count = v.pipe(v.number(), v.integer(), v.minValue(0));
const minutes = v.pipe(v.number(), v.minValue(0.5), v.maxValue(600));
const solution = textUpTo(65_536);

const name = v.pipe(
  v.string(),
  // Strip control and format characters, such as bidi overrides, except the two joiners that some scripts and emoji need.
  v.transform((text) => text.replaceAll(/(?![\u200C\u200D])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, "").trim()),
  v.check(
    (text) => /[\p{L}\p{N}\p{P}\p{S}]/u.test(text),
    "Give a name, so that the instructor knows who needs help.",
  ),
  v.maxLength(60, "Give a shorter name, of at most 60 characters."),
);

const place = v.strictObject({
  kind: v.picklist(["lesson", "exercise"]),
  slug,
  /** The anchor of the section; empty for an exercise and for the top of a lesson. */
  section: slug,
  /** The title to display. */
  title: textUpTo(300),
});

/** A location in the course: a section of a lesson, or an exercise. */
export type CourseLocation = v.InferOutput<typeof place>;

/** The fields of an answer to a question. `question` is the id of the cell that asks it. */
const answer = { lesson: slug, question: slug, choice: textUpTo(2_000) };

const deed = v.variant("kind", [
  ofKind("moved", { place }),
  // A participant commits to an answer once; later answers are ignored.
  ofKind("answered", answer),
  // The participant has skipped the question, and so has read on to its answer.
  ofKind("skipped", { lesson: slug, question: slug }),
  // It counts, and replaces the participant's earlier one, only if this poll is open when it arrives.
  ofKind("voted", { poll: count, choice: answer.choice }),
  // A vote up to release 0.6, which a stored room or a browser's outbox may still have.
  ofKind("chose", answer),
  ofKind("checked", {
    exercise: slug,
    points: v.pipe(v.number(), v.minValue(0)),
    of: count,
    /** The name of the first failing check, or null if all pass. */
    failing: v.nullable(textUpTo(1_000)),
    /** The known bug that the solution resembles, in the judge's words. */
    idea: v.nullable(textUpTo(1_000)),
    text: solution,
  }),
  // The round of the opening game, counted from 1.
  ofKind("reached", { round: v.pipe(count, v.minValue(1), v.maxValue(100)) }),
  // Raises the participant's hand with a question. Null lowers it.
  ofKind("hand", { question: v.nullable(textUpTo(300)) }),
]);

/** A participant's action, as reported to the server. */
export type ParticipantAction = v.InferOutput<typeof deed>;

const sentDeed = v.strictObject({
  page: v.pipe(v.string(), v.minLength(1), v.maxLength(40)),
  number: v.pipe(v.number(), v.integer(), v.minValue(1)),
  deed,
});

/**
 * An action with the id of the page that sent it and a sequence number, which starts at 1 on each page. The server uses
 * the pair to deduplicate retries.
 */
export type SequencedAction = v.InferOutput<typeof sentDeed>;

export const reportsRequest = v.strictObject({ reports: listOf(sentDeed, 200) });

export const joinRequest = v.strictObject({
  code: textUpTo(100),
  name,
  /** Whether to refuse the request if the name is taken. By default the server makes the name unique instead. */
  onlyIfFree: v.optional(v.boolean(), false),
  /** The access key that the page has drawn. If the reply is lost, a second request with it finds the same participant. */
  key: v.optional(v.pipe(v.string(), v.regex(/^[\w-]{32,64}$/))),
});

export type JoinRequest = v.InferInput<typeof joinRequest>;

/** An upload of a participant's files, as contents by path. Null deletes a file. */
export const workRequest = v.strictObject({
  files: v.record(textUpTo(300), v.nullable(v.string())),
  /** The digests of the versions that the files replace. */
  bases: v.optional(v.record(textUpTo(300), textUpTo(64))),
});

export const linkRequest = v.strictObject({ participant: count });

const ownQuestion = v.strictObject({
  text: v.pipe(v.string(), v.minLength(1), v.maxLength(300)),
  /** Null for a free-text question. */
  choices: v.nullable(listOf(textUpTo(300), 20)),
  /** For a rating scale: the labels of its two ends. */
  ends: v.optional(v.pipe(v.strictTuple([textUpTo(60), textUpTo(60)]), v.readonly())),
  /** Whether the results omit who gave each answer. */
  isAnonymous: v.optional(v.boolean()),
});

/** A custom poll question written by the instructor, in plain text. */
export type CustomQuestion = v.InferOutput<typeof ownQuestion>;

const shownSolution = v.strictObject({
  exercise: slug,
  /**
   * The description of the bug. The projector receives it only once `isExplained` is set, so that the class can look for
   * the bug first.
   */
  idea: textUpTo(1_100),
  text: solution,
  isExplained: v.optional(v.boolean()),
});

/** A faulty solution to show on the projector. */
export type ShownSolution = v.InferOutput<typeof shownSolution>;

/** A move's `Idempotency-Key` header, by which the room recognises one that is sent again after its reply was lost. */
export const moveId = v.optional(textUpTo(64));

export const moveRequest = v.variant("kind", [
  ofKind("ask", { lesson: slug, question: slug }),
  ofKind("ask own", { own: ownQuestion }),
  ofKind("close question", {}),
  ofKind("open question again", {}),
  ofKind("show right answer", {}),
  ofKind("end question", {}),
  // Reveals exactly these free-text answers, so that one which arrives in the meantime stays hidden.
  ofKind("show answers", { answers: listOf(textUpTo(300)) }),
  // Shows a solution on the projector. Null hides it.
  ofKind("show solution", { shown: v.nullable(shownSolution) }),
  // Shows or hides the room code on the projector.
  ofKind("show code", { isShown: v.boolean() }),
  ofKind("door", { isOpen: v.boolean() }),
  // Invalidates the old room code. Participants who have already joined stay.
  ofKind("new code", {}),
  ofKind("end workshop", {}),
  // Starts the timer. Null stops it.
  ofKind("timer", { minutes: v.nullable(minutes) }),
  ofKind("more time", { minutes }),
  ofKind("call", { place }),
  ofKind("release", { what: v.picklist(["exercise", "solution"]), slug }),
  ofKind("take hand", { participant: count }),
  ofKind("rename", { participant: count, name }),
  // The participant's work stays in the room's folder, and they can join again.
  ofKind("remove", { participant: count }),
  ofKind("remove all", { participants: listOf(count) }),
  // Merges two entries for the same person. The first one remains, with the work of both.
  ofKind("unite", { participant: count, other: count }),
  // Starts the step of the workshop plan with this zero-based index.
  ofKind("step", { step: count }),
]);

/** A command from the instructor. */
export type InstructorCommand = v.InferOutput<typeof moveRequest>;
