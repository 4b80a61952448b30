/**
 * Vitest runs this before each file. Every exercise's own test ends by judging the solution, which for the reference
 * repeats the judges' tests, so these take turns. The files cannot say so themselves, because learners receive them.
 */
import { beforeEach } from "vitest";
import { catalogue } from "../../../src/judge/core/catalogue.ts";
import { leaveToAnotherTurn } from "../../support/tests-in-turn.ts";
import { currentTurn, shareOf } from "../../support/turns.ts";

beforeEach((context) => {
  const { name, file } = context.task;
  if (name !== "passes the judge") return;
  const share = shareOf(catalogue, currentTurn(), { kindOf: ({ isProject }) => isProject });
  if (!share.some(({ slug }) => file.name.endsWith(`/${slug}.test.ts`))) leaveToAnotherTurn(context);
});
