// A solution must get the same points from `check` as from either sandbox.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { constants, createContext, runInContext } from "node:vm";
import { afterAll, describe, expect, it } from "vitest";
import { Graders } from "../../src/grader/index.ts";
import { exerciseScript } from "../../src/grader/inside/bundle.ts";
import { quickJs } from "../../src/grader/judging/quickjs-subject.ts";
import { loadExercise } from "../../src/judge/core/index.ts";
import { checkFile } from "../../src/judge/study/check-exercise.ts";
import { folderOfSuite } from "../support/folders.ts";
import { needs } from "../support/needs.ts";
import { whyNoBubblewrap } from "./bubblewrap.ts";
import { writeFiles } from "./fixtures.ts";

/** Evaluates to the names of the globals, of their members, and of those of their prototypes. */
const names = `JSON.stringify(
  [["TypedArray", { value: Object.getPrototypeOf(Int8Array) }], ...Object.entries(Object.getOwnPropertyDescriptors(globalThis))].flatMap(
    ([name, { value }]) => [
      name,
      ...Object.getOwnPropertyNames(Object(name === "globalThis" ? null : value)).map((key) => name + "." + key),
      ...Object.getOwnPropertyNames(value?.prototype ?? {}).map((key) => name + "#" + key),
    ],
  ),
)`;

/** These cannot be removed, and serve only stack traces, or `using`, which is refused. */
const harmless =
  /^(?:Error\.prepareStackTrace|Function#(?:fileName|lineNumber|columnNumber)|Symbol\.(?:dispose|asyncDispose))$/;

it("check and both sandboxes have the same globals, with the same members", async () => {
  const script = await exerciseScript(await loadExercise("quorum"));
  const purity = new URL("../../src/judge/submission/purity.ts", import.meta.url).href;
  const inCheck = `import { writeSync } from "node:fs"; import { purify } from "${purity}"; purify(globalThis); writeSync(1, ${names});`;
  const realm = createContext(constants.DONT_CONTEXTIFY);
  const interpreter = (await quickJs()).newContext();
  const [check, ...sandboxes] = [
    execFileSync(process.execPath, ["--input-type=module", "--eval", inCheck], { encoding: "utf8" }),
    runInContext(`${script};${names}`, realm) as string,
    interpreter.getString(interpreter.unwrapResult(interpreter.evalCode(`${script};${names}`))),
  ].map((text) => (JSON.parse(text) as string[]).filter((name) => !harmless.test(name)).sort());
  expect(check).toEqual(expect.arrayContaining(["Map#get", "Math.max", "Intl"]));
  expect(sandboxes).toEqual([check, check]);
});

describe("a correct solution that relies on", needs(whyNoBubblewrap()), () => {
  const folder = folderOfSuite();
  const graders = (["bubblewrap", "quickjs"] as const).map((kind) => new Graders({ isolation: { kind } }));
  afterAll(async () => void (await Promise.all(graders.map(async (one) => one.close()))));
  const reference = readFileSync(new URL("../../solutions/quorum/quorum.ts", import.meta.url), "utf8");

  it.each([
    ['"a".localeCompare("B") < 0', null],
    ['"10".localeCompare("9", "en", { numeric: true }) > 0', null],
    ['(1234).toLocaleString() === "1,234"', null],
    ['new Intl.Collator().compare("a", "b") < 0', "Intl is not available"],
    ["Temporal.Duration.from({ seconds: 1 }).seconds === 1", "Temporal is not available"],
    ["Math.sumPrecise([1]) === 1", "Math.sumPrecise is not available"],
    ['new Uint8Array([1]).toBase64() === "AQ=="', "toBase64 is not available"],
    ["!new DisposableStack().disposed", "DisposableStack is not available"],
    ['/(?i:A)b/.test("ab")', "newer than ES2024"],
    ["(() => { using nothing = null; return true; })()", "newer than ES2024"],
  ])("%s fares alike everywhere", async (condition, refusal) => {
    const text = reference.replace(/function majoritySize.*\n/, `$& if (!(${condition})) return 0;\n`);
    const checked = await checkFile("quorum", `${await writeFiles(folder, { "quorum.ts": text })}/quorum.ts`);
    const graded = await Promise.all(
      graders.map(async (one) => (await one.grade({ exercise: "quorum", text, seed: 1 })).verdict),
    );
    const points = checked.kind === "judged" ? checked.verdict.points : 0;
    expect(graded.map((verdict) => verdict.points)).toEqual([points, points]);
    expect(points === 14).toBe(refusal === null);
    for (const result of refusal === null ? [] : [checked, ...graded])
      expect(JSON.stringify(result)).toContain(refusal);
  });
});
