import { getDotPath, safeParse, type BaseIssue, type GenericSchema } from "valibot";
import type { AnswersOf } from "./exercise.ts";
import { kindOf, type Json } from "./plain-data.ts";
import type { CallsOf } from "./port.ts";
import { callText, show } from "./sentences.ts";
import { Misbehaviour, type Question, type Subject } from "./subject.ts";

/**
 * The solution as functions that validate their answers, and throw {@link Misbehaviour} for an invalid one. Fields that the
 * schema does not have are removed and reported to `extraFields`.
 */
export function callsTo<Calls extends CallsOf<Calls>>(
  subject: Subject,
  answers: AnswersOf<Calls>,
  extraFields: ExtraFields,
): Calls {
  const calls = Object.entries(answers).map(([call, schema]) => {
    // A memoised answer is the same object each time, and needs validating only once.
    const validated = new WeakMap<object, unknown>();
    const validate = (...args: readonly Json[]): unknown => {
      const answer = ask(subject, { call, args });
      const isObject = typeof answer === "object" && answer !== null;
      if (isObject && validated.has(answer)) return validated.get(answer);
      const parsed = safeParse(schema as GenericSchema<unknown, unknown>, answer);
      if (!parsed.success) {
        const sentence = `${callText(call, args)} returned ${show(answer, 160)}: ${problemOf(parsed.issues[0])}.`;
        throw new Misbehaviour("answers the wrong shape", sentence);
      }
      extraFields.note(call, answer, parsed.output);
      if (isObject) validated.set(answer, parsed.output);
      return parsed.output;
    };
    return [call, validate];
  });
  return Object.fromEntries(calls) as Calls;
}

function ask(subject: Subject, question: Question): Json {
  try {
    return subject.ask(question);
  } catch (error) {
    throw error instanceof Misbehaviour ? withArguments(error, question) : error;
  }
}

/** A fault from subject.ts names only the function. This replaces that name with the whole call, including its arguments. */
export function withArguments(fault: Misbehaviour, { call, args }: Question): Misbehaviour {
  const sentence = fault.message.replace(
    /^\S+(?= (?:throws:|returns|modifies|answers) )|(?<=^The result of )\S+/,
    (name) => (name === call ? callText(call, args) : name),
  );
  return new Misbehaviour(fault.kind, sentence, { cause: fault });
}

function problemOf(issue: BaseIssue<unknown>): string {
  const exact = deepestIssue(issue);
  const path = getDotPath(exact);
  const where = path === null ? "" : ` at ${path}`;
  if (exact.expected === "never") return `expected no value${where}`;
  if (exact.received === "undefined") return `the field ${path} is missing`;
  const expected = exact.expected ?? (exact.type === "integer" ? "an integer" : "a different value");
  return `expected ${expected}${where}, received ${kindOf(exact.input) ?? exact.received}`;
}

/** For a union, the issue of the member that matched furthest. */
function deepestIssue(issue: BaseIssue<unknown>): BaseIssue<unknown> {
  const depth = ({ path }: BaseIssue<unknown>): number => path?.length ?? 0;
  const deepest = (issue.issues ?? []).reduce((best, one) => (depth(one) > depth(best) ? one : best), issue);
  return deepest === issue ? issue : deepestIssue(deepest);
}

/** Collects fields of answers that the schema does not have. They are ignored, and each is reported once. */
export class ExtraFields {
  readonly #fields = new Map<string, string>();

  /** @param read the answer after validation. */
  note(call: string, answer: unknown, read: unknown): void {
    const field = extraField(answer, read);
    if (field !== null && !this.#fields.has(field)) this.#fields.set(field, call);
  }

  get remarks(): readonly string[] {
    return [...this.#fields].map(
      ([field, call]) =>
        `The result of ${call} has an extra field “${field}”. The judge ignores it, and it costs no points.`,
    );
  }
}

/** The first field of the answer that validation removed. */
function extraField(answer: unknown, read: unknown): string | null {
  if (answer === read || typeof answer !== "object" || typeof read !== "object") return null;
  if (answer === null || read === null) return null;
  for (const [key, item] of Object.entries(answer)) {
    if (key.startsWith("@")) continue; // A tag of plain-data.ts.
    if (!Object.hasOwn(read, key)) return key;
    const deeper = extraField(item, (read as Readonly<Record<string, unknown>>)[key]);
    if (deeper !== null) return deeper;
  }
  return null;
}

/** A question and its reply. */
export interface Asked {
  readonly question: Question;
  readonly reply: Reply;
}

export type Reply =
  | { readonly kind: "answer"; readonly answer: Json }
  | { readonly kind: "none"; readonly fault: Misbehaviour };

/** Asks a question, and returns faults as values. */
export function replyTo(subject: Subject, question: Question): Reply {
  try {
    return { kind: "answer", answer: subject.ask(question) };
  } catch (error) {
    if (error instanceof Misbehaviour) return { kind: "none", fault: error };
    throw error;
  }
}
