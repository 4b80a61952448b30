/** The questions that earlier releases had in their lessons, and that plans and stored rooms may still refer to. */
import { join } from "node:path";
import { readTextSync } from "../../notebook/files/index.ts";
import type { Question } from "../../notebook/ipynb/index.ts";
import { courseNotebooks } from "../site/index.ts";

export interface RetiredQuestion extends Pick<Question, "text" | "choices" | "right"> {
  /** The slug that its lesson had. */
  readonly lesson: string;
  /** The id of its cell. */
  readonly id: string;
}

/** test/released/record-plans.ts writes it. */
export const retiredQuestionsFile = join(courseNotebooks, "plans", "retired-questions.json");

let questions: readonly RetiredQuestion[] | undefined;

export const retiredQuestions = (): readonly RetiredQuestion[] =>
  (questions ??= JSON.parse(readTextSync(retiredQuestionsFile)) as readonly RetiredQuestion[]);
