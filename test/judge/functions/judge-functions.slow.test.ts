import { runInNewContext } from "node:vm";
import { expect, it, test } from "vitest";
import { loadExercise } from "../../../src/judge/core/index.ts";
import {
  judgeFunctions,
  functionsHtml,
  functionsText,
  type FunctionVerdict,
  type OwnFunctions,
} from "../../../src/judge/core/lesson-functions.ts";
import { givenRun } from "../../../src/judge/core/verdict-html.ts";
import { sanitize } from "../../../src/kernel/ipynb/html/sanitize.ts";
import { compareBallots } from "../../../src/protocols/core/index.ts";
import { complaint } from "../../../src/judge/core/verdict.ts";
import { exercises } from "../core/all-exercises.ts";
import { lessonFunctions } from "./cells.ts";

async function judged(slug: string, functions: Readonly<Record<string, unknown>>): Promise<FunctionVerdict> {
  const right = (await import(`../../../solutions/${slug}/${slug}.ts`)) as object;
  return judgeFunctions(await loadExercise(slug), right, functions as OwnFunctions, 1);
}

const all = Object.entries(lessonFunctions).flatMap(([slug, functions]) =>
  Object.entries(functions).map(([name, written]) => ({ slug, name, ...written })),
);

it.each(all)(
  "$slug: a correct $name passes, and its starter code fails",
  async ({ slug, name, right, atFirst }) => {
    const good = await judged(slug, { [name]: right });
    expect(good.mistake).toBeNull();
    expect(good.holds).not.toEqual([]);
    const bad = await judged(slug, { [name]: atFirst });
    expect(bad).toMatchObject({ isRight: false, functions: [name] });
    expect(functionsText(bad)).toContain("Not yet: ");
    if (bad.consequence === null) expect(sanitize(functionsHtml(bad, givenRun)).isWhole).toBe(true);
  },
);

const allSlips = all.flatMap(({ slug, name, slips }) =>
  Object.entries(slips).map(([slip, own]) => ({ slug, name, slip, own })),
);

it.each(allSlips)("$slug: $name fails with the mistake $slip", async ({ slug, name, own }) => {
  const { mistake } = await judged(slug, { [name]: own });
  expect(mistake && complaint(mistake.outcome)).toEqual(expect.any(String));
});

test("the fixtures cover every exercise's lessonFunctions, apart from message handlers", () => {
  const roles = /^on[A-Z]/;
  for (const { slug, lessonFunctions: taken = {} } of exercises) {
    const names = Object.keys(taken).filter((name) => !roles.test(name));
    expect(Object.keys(lessonFunctions[slug] ?? {})).toEqual(expect.arrayContaining(names));
  }
});

test("the function judge accepts role handlers and module exports, and rejects unknown names", async () => {
  const onPrepare = (state: object) => ({ state, effects: [] });
  expect((await judged("acceptor", { onPrepare })).mistake?.name).toMatch(/^promises a higher ballot/);
  expect((await judged("ballots", { compareBallots })).isRight).toBe(true);
  const unknown = judged("ballots", { isHiger: () => true });
  await expect(unknown).rejects.toThrow(
    /does not use a function isHiger. It accepts: isHigher, compareBallots/,
  );
});

test("functionsText prints calls only if the notebook defines the functions that they use", async () => {
  const direct = functionsText(await judged("ballots", { compareBallots: () => 0 }));
  expect(direct).toMatch(/run this in a cell:\n.*compareBallots\(/);
  const onPrepare = (state: object) => ({ state, effects: [] });
  expect(functionsText(await judged("acceptor", { onPrepare }))).not.toContain("acceptorRole");
});

test("the function judge handles a function from another realm (vm context)", async () => {
  const text = "(count, steady, takeover) => ({ phase1: count - takeover, phase2: takeover + 1 })";
  const cheapest: unknown = runInNewContext(text);
  const { mistake } = await judged("flexible-quorum", { cheapest });
  expect(mistake?.name).toBe("returns null if no sizes reach the target");
});

test("a half-right answer gets credit for its right half, and is not sent on to the exercise", async () => {
  const { mustMeet, mayBeMissing } = lessonFunctions["quorum"]!;
  const text = functionsText(
    await judged("quorum", { mustMeet: mustMeet!.right, mayBeMissing: mayBeMissing!.atFirst }),
  );
  expect(text).toMatch(/^mustMeet: passed. mayBeMissing: not correct yet.\n/);
  expect(text).not.toContain("Continue with");
});
