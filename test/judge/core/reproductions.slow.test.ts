/** The feedback tells students to paste its calls at the end of their file, where a type error would keep them from checking it. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { callsOf, type AnyExercise, type Verdict } from "../../../src/judge/core/index.ts";
import { root, stubFile } from "../stubs/slugs.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { exercises } from "./all-exercises.ts";
import { judged, solutionFile, usualSeed } from "./bank.ts";
import { judgedText, pasteProblem } from "./from-text.ts";

interface Reproduction {
  readonly name: string;
  /** The file into which the calls are pasted. */
  readonly text: string;
  readonly calls: readonly string[];
}

const reproductionsIn = ({ exercise, cases }: Verdict, name: string, text: string): Reproduction[] =>
  cases
    .map(({ outcome }) => ({ name: `${exercise}, ${name}`, text, calls: callsOf(outcome) }))
    .filter(({ calls }) => calls.length > 0);

async function ofStub(exercise: AnyExercise): Promise<Reproduction[]> {
  const text = readFileSync(stubFile(exercise.slug), "utf8");
  const reproductions = reproductionsIn(await judgedText(exercise, text), "the stub", text);
  for (const { calls } of reproductions)
    expect.soft(await pasteProblem(exercise, text, calls), calls.join("\n")).toBeNull();
  return reproductions;
}

/** A planted bug has no file, so the reference stands in, which has the same types. The searches of whole runs would take minutes. */
function ofPlantedBug(
  exercise: AnyExercise,
  { name, module }: AnyExercise["mutants"][number],
): Reproduction[] {
  const quick = { ...exercise, cases: exercise.cases.filter(({ isRun }) => !isRun), mutants: [] };
  const verdict = judged(quick, module, { seed: usualSeed });
  return reproductionsIn(verdict, name, readFileSync(solutionFile(exercise.slug), "utf8"));
}

/** The compiler's errors, each with the solution and the line that it is about. */
function typeErrors(reproductions: readonly Reproduction[]): readonly string[] {
  const files = new Map(reproductions.map(({ name, text, calls }) => [text + calls.join("\n"), name]));
  const texts = [...files.keys()];
  // As in a student's editor, a result that is never used is not an error.
  const compilerOptions = {
    noUnusedLocals: false,
    incremental: false,
    tsBuildInfoFile: null,
    types: ["node"],
    typeRoots: [join(root, "node_modules/@types")],
  };
  const config = { extends: join(root, "tsconfig.json"), compilerOptions, include: ["."], exclude: [] };
  const folder = writeFiles(folderOfTest(), {
    ...Object.fromEntries(texts.map((text, nth) => [`${nth}.ts`, text])),
    "package.json": JSON.stringify({ type: "module" }),
    "tsconfig.json": JSON.stringify(config),
  });
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  const { status, stdout, stderr } = spawnSync(process.execPath, [compiler], {
    cwd: folder,
    encoding: "utf8",
  });
  if (status === 0) return [];
  return `${stdout}${stderr}`.split(/\n(?=\S)/).map((error) =>
    error.replace(/^(\d+)\.ts\((\d+),\d+\)/, (_, nth: string, line: string) => {
      const text = texts[Number(nth)]!;
      return `${files.get(text)}: ${text.split("\n")[Number(line) - 1]}\n`;
    }),
  );
}

it("the calls that the feedback prints have readable lines, and run and type-check at the end of the solution", async () => {
  // All planted bugs would take five minutes, and neighbours in a list print much the same calls.
  const bugs = exercises.flatMap((exercise) =>
    exercise.mutants.filter((_, nth) => nth % 4 === 0).map((bug) => ({ exercise, bug })),
  );
  const reproductions: Reproduction[] = [];
  for (const exercise of exercises) reproductions.push(...(await ofStub(exercise)));
  for (const { exercise, bug } of bugs) reproductions.push(...ofPlantedBug(exercise, bug));

  expect(reproductions.length).toBeGreaterThan(100);
  expect(reproductions.filter(({ calls }) => calls.some((line) => line.includes("root:")))).toEqual([]);
  const code = reproductions.flatMap(({ calls }) => calls).filter((line) => !line.startsWith("//"));
  expect(code.filter((line) => line.length > 170)).toEqual([]);
  expect(typeErrors(reproductions)).toEqual([]);
}, 600_000);
