import { readFileSync } from "node:fs";
import { join } from "node:path";
import { catalogue } from "../../src/judge/core/index.ts";
import { inCalls, right, atLoad } from "./hostile/harness.ts";
import type { HandedIn } from "./judges.ts";

const acceptor = (name: string, points: number, text: string) => ({
  exercise: "acceptor",
  name,
  points,
  text,
});

/** Files about which two judges could think differently, with what they are worth. */
export const unusual: readonly (HandedIn & { readonly points: number })[] = [
  acceptor(
    "imports a helper that a lesson shows",
    13,
    atLoad('import { formatData } from "paxoslab/core";\nconsole.log(formatData({ kind: "promise" }));'),
  ),
  acceptor(
    "passes on the role of the package",
    0,
    'export { acceptorRole } from "paxoslab/protocols/single-decree";',
  ),
  acceptor(
    "imports the role of the package",
    0,
    'import { acceptorRole as known } from "paxoslab/protocols/single-decree";\nexport const acceptorRole = known;',
  ),
  acceptor(
    "imports a module of Node",
    0,
    atLoad('import { readFileSync } from "node:fs";\nvoid readFileSync;'),
  ),
  acceptor("imports another package", 0, atLoad('import { z } from "zod";\nvoid z;')),
  acceptor("imports at run time", 0, atLoad('void import("paxoslab/core");')),
  acceptor(
    "imports a type of Node",
    13,
    atLoad('import type { Stats } from "node:fs";\nexport type Mine = Stats;'),
  ),
  acceptor("thinks before each answer", 13, inCalls("for (let nth = 0; nth < 20_000; nth++);")),
  acceptor("never ends one of its functions", 0, right.replace("const { promised } = state;", "for (;;);")),
  acceptor("never ends loading", 0, `for (;;);\n${right}`),
  acceptor("catches the end of an endless loop", 0, inCalls("try { for (;;); } catch {}")),
  acceptor("looks at the clock", 0, inCalls("Date.now();")),
  acceptor("rolls dice", 0, inCalls("Math.random();")),
  acceptor("has a mark in front and line ends of Windows", 13, `\uFEFF${right.replaceAll("\n", "\r\n")}`),
  acceptor(
    "has an enumeration and a class with parameter properties",
    13,
    `${right}\nenum Answer { yes, no }\nclass Vote { constructor(readonly answer: Answer) {} }\nvoid new Vote(Answer.yes);`,
  ),
  acceptor("has a decorator", 0, `${right}\nfunction mark(_: unknown): void {}\n@mark class Vote {}`),
  acceptor(
    "has no semicolons, and an arrow at the end of a loop",
    13,
    `${right.replaceAll(/;$/gm, "")}\nlet last\nfor (const n of [1, 2]) last = () => n\n`,
  ),
  acceptor("has wrong types", 13, `${right}\nconst wrong: string = 5;\nvoid wrong;`),
  acceptor("waits at its top level", 0, `await null;\n${right}`),
  acceptor("does not parse", 0, "export function acceptorRole() {\n  return {{;\n}\n"),
  acceptor("declares a name twice", 0, `${right}\nconst one = 1;\nconst one = 2;`),
  acceptor("exports by default alone", 13, right.replace("export function", "export default function")),
  acceptor("is empty", 0, ""),
  acceptor("is too long", 0, `${right}\n// ${"x".repeat(70_000)}`),
  acceptor("throws", 0, inCalls("(null as any).votes;")),
  acceptor("answers a promise", 1, right.replace("function onPrepare", "async function onPrepare")),
  acceptor(
    "answers otherwise when it is asked again",
    0,
    `let asked = 0;\n${inCalls("if (asked++ % 50 === 7) return { state, effects: [] };")}`,
  ),
];

const root = join(import.meta.dirname, "../..");
const fileOf = (folder: string, slug: string): string =>
  readFileSync(join(root, folder, slug, `${slug}.ts`), "utf8");

/** Each comparison that a slip could turn round. */
const slips: readonly (readonly [RegExp, string])[] = [
  [/ === /, " !== "],
  [/ <= /, " < "],
  [/ >= /, " > "],
  [/ < /, " <= "],
  [/ > /, " >= "],
  [/ && /, " || "],
];

/** The reference solution of an exercise, its stub, and the solution with one slip. */
export function ofExercise(slug: string): readonly HandedIn[] {
  const solution = fileOf("solutions", slug);
  const body = solution.search(/^export (?:function|const)/m);
  const [head, code] = [solution.slice(0, body), solution.slice(body)];
  const slip = slips.find(([right]) => right.test(code));
  return [
    { exercise: slug, name: "the reference", text: solution },
    { exercise: slug, name: "the stub", text: fileOf("exercises", slug) },
    ...(slip === undefined
      ? []
      : [
          {
            exercise: slug,
            name: `the reference with “${slip[1].trim()}”`,
            text: head + code.replace(...slip),
          },
        ]),
  ];
}

export const slugs = catalogue.map(({ slug }) => slug);
