import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { catalogue } from "../../../src/judge/core/index.ts";
import type { ClassReport } from "../../../src/grader/index.ts";
import { stubText } from "../../../src/judge/study/stubs.ts";
import { solutionText } from "../../../src/judge/study/reference-solutions.ts";
import { startWorkshop } from "../../../src/workshop/index.ts";
import { folderOfSuite } from "../../support/folders.ts";
import { needs } from "../../support/needs.ts";
import { whyNoBubblewrap } from "../../grader/bubblewrap.ts";
import { fillEditor, launchBrowser, whyNoBrowser, withoutOfflineCache } from "../../support/browser.ts";
import { program } from "../../support/program.ts";
import { StaticServer } from "./static-server.ts";

const folder = folderOfSuite();
const [site, course] = [join(folder, "site"), join(folder, "course.yaml")];
cpSync(join(import.meta.dirname, "../../../docs/example-course"), folder, { recursive: true });

const paxoslab = (...args: string[]): string =>
  execFileSync(process.execPath, [program, ...args], { encoding: "utf8", stdio: "pipe" });

/** Without what JSON and the layout add. */
const lettersOf = (text: string): string => text.replaceAll(/\\n|[^\p{L}\d]/gu, "");

const textIn = (file: string): string => readFileSync(file, "utf8");
const solutions = [
  ...(await Promise.all(
    catalogue.map(async ({ slug }) => [slug, await solutionText(slug), await stubText(slug)] as const),
  )),
  [
    "tickets",
    textIn(join(folder, "tickets/solution.ts")),
    textIn(join(folder, "tickets/tickets.ts")),
  ] as const,
];

/** The long lines that each solution adds to its stub. */
const addedLines = solutions.map(([slug, solution, stub]) => {
  const given = lettersOf(stub);
  const lines = [...new Set(solution.split("\n").map(lettersOf))];
  return { slug, lines: lines.filter((line) => line.length >= 25 && !given.includes(line)) };
});

/** Searching a site takes seconds, and the sites of these tests have most of their files in common. */
const searched = new Map<string, readonly string[]>();

/** The solutions of which the text has more than a third of the added lines. */
function solutionsIn(text: string): readonly string[] {
  if (searched.has(text)) return searched.get(text)!;
  const letters = lettersOf(text);
  const found = addedLines
    .filter(({ lines }) => lines.filter((line) => letters.includes(line)).length > lines.length / 3)
    .map(({ slug }) => slug);
  searched.set(text, found);
  return found;
}

const leaks = (cwd = site): readonly string[] =>
  globSync("**/*.{ts,js,json,html,ipynb,txt,map}", { cwd })
    .flatMap((name) =>
      solutionsIn(textIn(join(cwd, name))).map((slug) => `${slug} in ${name.replaceAll("\\", "/")}`),
    )
    // That exercise starts from a correct acceptor, such as lesson 02 lists too.
    .filter((leak) => leak !== "acceptor in exercises/durable-acceptor/stub.ts")
    .toSorted();

it("paxoslab site omits hidden solutions, even when it overwrites a site that had them", () => {
  writeFileSync(course, "exercises: [tickets]\nhideSolutions: [acceptor]\n");
  paxoslab("site", "--out", site, "--course", course);
  const shown = solutions.filter(([slug]) => slug !== "acceptor");
  expect(leaks()).toEqual(shown.map(([slug]) => `${slug} in exercises/${slug}/reference.ts`).toSorted());

  writeFileSync(course, "exercises: [tickets]\nhideSolutions: all\nscoring: own-work\n");
  expect(paxoslab("site", "--out", site, "--course", course)).toContain(
    "still contain a minified correct program",
  );
  expect(leaks()).toEqual([]);
});

it("a workshop restarted with hideSolutions serves no solutions", async () => {
  const [room, hiding] = [join(folder, "room"), join(folder, "room.yaml")];
  writeFileSync(hiding, "hideSolutions: all\n");
  const options = { folder: room, plan: undefined, host: "127.0.0.1", port: 0 };
  await (await startWorkshop(options)).close();
  const references = leaks(join(room, "site")).filter((leak) => leak.endsWith("reference.ts"));
  expect(references).toHaveLength(catalogue.length);
  await (await startWorkshop({ ...options, course: hiding })).close();
  expect(leaks(join(room, "site"))).toEqual([]);
});

it.each([
  ["hideSolutions: [aceptor]", 'did you mean "acceptor"?'],
  ["hideSolutions: yes", 'must be "all", or a list'],
  ["hideSolution: all", 'did you mean "hideSolutions"?'],
])("paxoslab site rejects “%s” in the course file and writes nothing", (text, sentence) => {
  const file = join(folder, "wrong.yaml");
  writeFileSync(file, text);
  const { status, stderr } = spawnSync(
    process.execPath,
    [program, "site", "--out", join(folder, "wrong"), "--course", file],
    { encoding: "utf8" },
  );
  expect([status === 0, stderr]).toEqual([false, expect.stringContaining(sentence)]);
  expect(globSync("wrong/*", { cwd: folder })).toEqual([]);
});

it(
  "the site judges without the solution, and its hand-in file is graded from each platform",
  needs(whyNoBrowser, whyNoBubblewrap()),
  async () => {
    const [server, browser] = [await StaticServer.start(site, "/"), await launchBrowser()];
    onTestFinished(async () => void (await Promise.all([browser.close(), server.stop()])));
    const page = await (await browser.newContext(withoutOfflineCache)).newPage();
    await page.goto(`${server.address}exercises/tickets/`);
    const fileAfter = async (button: string) => {
      const [download] = await Promise.all([
        page.waitForEvent("download"),
        page.getByRole("button", { name: button }).click(),
      ]);
      return { name: download.suggestedFilename(), text: textIn(await download.path()) };
    };
    await page.getByRole("button", { name: "File to hand in" }).click();
    await page.getByLabel("Your full name").fill("Asha/Rao ");
    const first = await fileAfter("Save the file");
    expect(first.name).toBe("Asha Rao - tickets.ts");
    expect(first.text).toMatch(/\n\/\/ Handed in: tickets, 0 of 3 points so far, by Asha Rao\n$/);

    await fillEditor(
      page.getByRole("textbox", { name: "Your solution" }),
      "export const nextTicket = (all: number[]) => Math.max(0, ...all) + 1;",
    );
    const { name, text } = await fileAfter("File to hand in");
    expect(text).toContain("3 of 3 points");
    await page.getByText("All checks passed.").waitFor();
    expect(await page.getByRole("button", { name: "Compare with the reference" }).count()).toBe(0);

    await page.goto(`${server.address}exercises/proposer/`);
    expect((await fileAfter("File to hand in")).text).toContain("0 of 30 points");

    const files = {
      [name]: text,
      [`Ben Kim_4711_assignsubmission_file/${name}`]: first.text,
      ["Ben Kim_4711_assignsubmission_file/Asha Rao - tickets (1).ts"]: text,
      [`sencem_4712_90210_${name}`]: first.text.replace("0 of 3", "3 of 3"),
    };
    mkdirSync(join(folder, "class/Ben Kim_4711_assignsubmission_file"), { recursive: true });
    for (const [path, content] of Object.entries(files)) writeFileSync(join(folder, "class", path), content);
    const options = [
      "--course",
      course,
      "--exercise",
      "tickets",
      "--format",
      "json",
      "--allow-weak-isolation",
    ];
    const { stdout, stderr } = spawnSync(
      process.execPath,
      [program, "grade", join(folder, "class"), ...options],
      { encoding: "utf8" },
    );
    expect(stderr).toMatch(/are the unchanged stub.*\n.*"sencem_4712".*\n$/);
    const rows = (JSON.parse(stdout) as ClassReport).grades.map(({ student, result, note }) => [
      student,
      result.kind === "judged" && result.verdict.points,
      note,
    ]);
    expect(rows).toEqual([
      ["Asha Rao", 3, undefined],
      ["Ben Kim_4711", 3, undefined],
      ["sencem_4712", 0, expect.stringContaining("records 3 points")],
    ]);
  },
);

it(
  "the start page shows the course's plan, and the site has nothing private",
  needs(whyNoBrowser),
  async () => {
    writeFileSync(
      course,
      `title: Systems 101 # private-comment
exercises: [tickets]
timeZone: America/New_York
homework: { hw1: { exercises: [tickets], deadline: 2026-10-11 } }
extensions: [{ student: private-name, until: 2026-10-20, because: private-reason }]`,
    );
    paxoslab("site", "--out", site, "--course", course);
    const files = globSync("**/*.{js,json,html,txt,yaml}", { cwd: site });
    expect(files.filter((name) => /private-(?:comment|name|reason)/.test(textIn(join(site, name))))).toEqual(
      [],
    );
    const [server, browser] = [await StaticServer.start(site, "/"), await launchBrowser()];
    onTestFinished(async () => void (await Promise.all([browser.close(), server.stop()])));
    const page = await (await browser.newContext(withoutOfflineCache)).newPage();
    await page.goto(server.address);
    const plan = page.locator('[id="lab:page"] .course-plan');
    const expected = /Systems 101.*hw1.*Sunday 11 October 2026, 23:59 \(America\/New_York\)/s;
    expect(await plan.textContent()).toMatch(expected);
    expect(textIn(join(site, "index.html"))).toMatch(expected);
    await plan.getByRole("link").click();
    await page.getByRole("button", { name: "File to hand in" }).waitFor();
  },
);
