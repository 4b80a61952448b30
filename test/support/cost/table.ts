import { countsChildren } from "./cpu.ts";

export interface FileCost {
  /** Relative to the repository, with forward slashes. */
  readonly file: string;
  readonly seconds: number;
  readonly tests: readonly { readonly name: string; readonly seconds: number }[];
}

const testsPerFolder = 3;
const width = 120;

/** The CPU time of each folder, followed by its most expensive tests. It omits whatever takes less than a second, and tests below 0.3% of the total. */
export function costTable(files: readonly FileCost[]): readonly string[] {
  const total = sum(files);
  const folders = [...Map.groupBy(files, ({ file }) => folderOf(file))].map(([name, inside]) => ({
    name,
    seconds: sum(inside),
    tests: dearestFirst(
      inside.flatMap((one) => partsOf(one, name)),
      total * 0.003,
    ).slice(0, testsPerFolder),
  }));
  return [
    line(total, `CPU time in all, ${countsChildren ? "with" : "without"} child processes`),
    ...dearestFirst(folders).flatMap(({ name, seconds, tests }) => [
      line(seconds, name),
      ...tests.map((test) => `  ${line(test.seconds, test.name)}`),
    ]),
  ].map((text) => (text.length > width ? `${text.slice(0, width - 1)}…` : text));
}

const folderOf = (file: string): string => /^(?:test\/)?[^/]+(?=\/)/.exec(file)?.[0] ?? ".";

/** What a file does outside its tests can be the expensive part, as when a hook runs a whole lesson. */
function partsOf({ file, seconds, tests }: FileCost, folder: string): FileCost["tests"] {
  const short = file
    .replace(`${folder}/`, "")
    .replace(/(?:\.integration|\.slow|\.campaign)?\.test\.\w+$/, "");
  return [...tests, { name: "(imports and hooks)", seconds: seconds - sum(tests) }].map((part) => ({
    name: `${short}: ${part.name.replaceAll(/\s+/g, " ")}`,
    seconds: part.seconds,
  }));
}

const dearestFirst = <Part extends { readonly seconds: number }>(parts: readonly Part[], min = 0): Part[] =>
  parts.filter(({ seconds }) => seconds >= Math.max(1, min)).toSorted((a, b) => b.seconds - a.seconds);

const sum = (parts: readonly { readonly seconds: number }[]): number =>
  parts.reduce((total, { seconds }) => total + seconds, 0);

const line = (seconds: number, name: string): string => `${seconds.toFixed(0).padStart(6)} s  ${name}`;
