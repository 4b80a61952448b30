/** Parses a submission's replies and enforces limits on them. The lab loads this module too. */
import * as v from "valibot";
import {
  Misbehaviour,
  NotPlainData,
  plainData,
  type AnyExercise,
  type Json,
  type MisbehaviourKind,
  type Subject,
  oneLine,
} from "../core/index.ts";
import { needsTooMuchMemory, neverEnds } from "../../engine/check/index.ts";
import type { Limits } from "./limits.ts";

/** The errors that the sandbox may report; the judge detects all others. */
const reportableKinds = [
  "does not load",
  "throws",
  "answers no plain data",
  "changes its arguments",
  "takes too long",
] as const satisfies MisbehaviourKind[];

const replySchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.union([
    v.strictObject({ answer: v.unknown() }),
    v.strictObject({ threw: v.strictObject({ kind: v.picklist(reportableKinds), sentence: v.string() }) }),
  ]),
);

// Created up front, because a submission could remove the global.
const encoder = new TextEncoder();

/**
 * Parses a reply without trusting it, since the submission may have written it.
 *
 * @param text expected to be JSON.
 * @param maxBytes its largest size in bytes.
 * @throws Misbehaviour if it is not an answer.
 */
export function parseAnswer(text: string, call: string, maxBytes: number): Json {
  if (encoder.encode(text).length > maxBytes)
    throw new Misbehaviour("breaks the protocol", `${call} answers with more than ${maxBytes} bytes.`);
  const parsed = v.safeParse(replySchema, text);
  if (!parsed.success)
    throw new Misbehaviour("breaks the protocol", `The reply to ${call} is not an answer.`);
  if ("threw" in parsed.output) {
    const { kind, sentence } = parsed.output.threw;
    throw new Misbehaviour(kind, oneLine(sentence));
  }
  try {
    return plainData(parsed.output.answer);
  } catch (error) {
    if (!(error instanceof NotPlainData)) throw error;
    throw new Misbehaviour("answers no plain data", `The result of ${call} ${error.message}.`);
  }
}

/**
 * Limits the number of questions, since a wrong solution may have infinitely many states. Unlike a time
 * limit, it gives the same result on every machine.
 */
export function withQuestionLimit(subject: Subject, { questions }: Limits): Subject {
  let count = 0;
  return {
    ask(question) {
      if (++count > questions) {
        throw new Misbehaviour(
          "takes too long",
          `The solution is still reaching new states after ${questions} distinct calls, so it may have infinitely many.`,
        );
      }
      return subject.ask(question);
    },
    restart() {
      // After a restart the judge repeats earlier questions, which must not count twice.
      count = 0;
      subject.restart?.();
    },
  };
}

/** @param time in milliseconds. */
export function tooSlow(call: string, time: number): Misbehaviour {
  return new Misbehaviour("takes too long", neverEnds(call, `${time / 1_000} seconds of processor time`));
}

export function tooMuchMemory(call: string, { heap }: Limits): Misbehaviour {
  return new Misbehaviour("is gone", needsTooMuchMemory(call, heap));
}

/** A stage of a project in which an earlier attempt to judge the solution was stopped. */
export interface StoppedCheck {
  readonly check: number;
  readonly sentence: string;
}

/** The exercise in which that stage fails without being run again, so that the earlier stages keep their points. */
export function withStoppedCheck(exercise: AnyExercise, stopped: StoppedCheck | undefined): AnyExercise {
  if (stopped === undefined) return exercise;
  const { check, sentence } = stopped;
  const run = (): never => {
    throw new Misbehaviour("takes too long", sentence);
  };
  const { cases, bonus } = exercise;
  const cut = (one: (typeof cases)[number], index: number): typeof one =>
    index < check ? one : { ...one, credit: () => 0, ...(index === check && { run }) };
  if (bonus !== undefined && check === cases.length) return { ...exercise, bonus: { ...bonus, run } };
  return { ...exercise, cases: cases.map(cut) };
}

/** There is no verdict, through no fault of the submission. */
export class SandboxError extends Error {
  override readonly name = "SandboxError";
}
