/** Keeps one sample of each format that a release stores, written by that release's own code. */
import { cpSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Game } from "../../src/course/evening/evening.ts";
import { gameKinds, presses, type Press } from "../../src/course/evening/moves.ts";
import type * as Judge from "../../src/judge/core/index.ts";
import type * as HandIn from "../../src/grader/intake/hand-in.ts";
import { createRandom, nodes } from "../../src/protocols/core/index.ts";
import { launchBrowser } from "../support/browser.ts";
import { outcomeOf } from "./evening-outcome.ts";
import type * as Month from "./month/outcome.ts";
import { graded, run, type Place } from "./outputs/commands.ts";
import { clientOf, served, workshopIn } from "./outputs/servers.ts";
import { recordBrowser } from "./record-browser.ts";
import { packSamples } from "./samples.ts";

/** What `observeOutputs` and the functions below leave in their folder. */
const samples = [
  "work",
  "work.json",
  "ran/notebook.ipynb",
  "report.json",
  "shard-0.json",
  "shard-1.json",
  "sharded-semester",
  "plans",
  "slides",
  "experiment.json",
  "history.jsonl",
  "counterexample.json",
  "raft-run.json",
  "counter.search",
  "paxos.search",
  "semester",
  "new-semester/course.yaml",
  "hand-in",
  "evenings.jsonl",
  "evening.yaml",
  "evening-room/room.sqlite",
  "schedule.json",
  "checks.json",
  "browser.json",
  "updated",
  "learner/progress.json",
  "learner/levels.json",
  "learner/failures/kv-server.json",
  "learner/exercises/kv-server/kv-server.ts",
  "learner/02-single-decree.ipynb",
  "learner/notebooks/.handed-out.json",
  "learner/notebooks/00-welcome.ipynb",
  "learner/notebooks/01-bmc-meeting.ipynb",
  "learner/notebooks/06b-what-to-forget.ipynb",
];

/** @param folder has the results of `observeOutputs` for the same release. */
export async function recordSamples(release: string, root: string, folder: string): Promise<void> {
  const place = { program: join(root, "dist/cli/bin.js"), folder };
  const sourceOf = async <Module>(path: string) =>
    (await import(pathToFileURL(join(root, "src", path)).href)) as Module;

  const { handInFile } = await sourceOf<typeof HandIn>("grader/intake/hand-in.ts");
  const text = readFileSync(join(folder, "class/Asha_Rao/acceptor.ts"), "utf8");
  const handedIn = handInFile({ slug: "acceptor", text, student: "Asha Rao" }, { points: 13, of: 13 });
  mkdirSync(join(folder, "hand-in"));
  writeFileSync(join(folder, "hand-in", handedIn.name), handedIn.text);

  const { catalogue, loadExercise } = await sourceOf<typeof Judge>("judge/core/index.ts");
  const checks = catalogue.map(async ({ slug }) => [
    slug,
    (await loadExercise(slug)).cases.map(({ name }) => name),
  ]);
  writeFileSync(join(folder, "checks.json"), JSON.stringify(Object.fromEntries(await Promise.all(checks))));

  const games = await sourceOf<{ readonly Game: typeof Game }>("course/evening/evening.ts");
  const evenings = nodes(30).map((seed) => playedAtRandom(games.Game, seed));
  const lines = evenings.map(
    (evening) => `${JSON.stringify({ file: evening.saved, outcome: outcomeOf(evening) })}\n`,
  );
  writeFileSync(join(folder, "evenings.jsonl"), lines.join(""));

  await run(place, "semester init 2026-10-05 --folder new-semester");
  await run(place, "verify election --save raft-run.json");
  await run(place, "verify register-paxos --max-states 300 --save-search paxos.search");
  for (const name of ["plans", "slides"])
    cpSync(join(root, "notebooks", name), join(folder, name), { recursive: true });
  await gradeInShards(place);
  await playInRoom(place);
  await failProject(place);
  await useLab(place);
  await updateLesson(root, folder);
  await editInJupyterLab(place);
  // The work folder has a link to the installed package.
  const filter = (path: string): boolean => !path.endsWith("node_modules");
  for (const path of samples)
    cpSync(join(folder, path), join(folder, "samples", path), { recursive: true, filter });
  await packSamples(release, join(folder, "samples"));
}

/** Every button is pressed, and every kind of answer is given. */
function playedAtRandom(Evening: typeof Game, seed: number): Game {
  const random = createRandom(seed, "people");
  const faults = Object.keys(presses).filter((press) => press !== "ask" && press !== "tell") as Press[];
  const evening = new Evening({
    kind: gameKinds[seed % 3]!,
    wards: 3 + (seed % 5),
    people: 1 + (seed % 4),
    seed,
  });
  for (const _ of nodes(30)) {
    const waiting = nodes(evening.people).filter((seat) => evening.calls[evening.wardAt(seat)]!.length > 0);
    if (waiting.length === 0 || random.chance(0.2))
      evening.take({ kind: random.pick([...faults, "sit" as const]) });
    else {
      const seat = random.pick(waiting);
      const { number: call, sent } = evening.calls[evening.wardAt(seat)]![0]!;
      const answer = random.chance(0.6) ? "yes" : random.pick([...evening.answersTo(sent).keys()]);
      evening.take({ kind: "reply", seat, reply: { kind: "answer", call, answer } });
    }
  }
  for (const kind of ["ask", "tell"] as const) evening.take({ kind });
  return evening;
}

/** Leaves the reports of all shards unmerged, both outside a semester and in one. */
async function gradeInShards(place: Place): Promise<void> {
  await run(place, `grade class ${graded} --shard 1/2 --format json --out shard-1.json`);
  for (const name of ["course.yaml", "class.csv", "submissions"])
    cpSync(join(place.folder, "semester", name), join(place.folder, "sharded-semester", name), {
      recursive: true,
    });
  for (const shard of ["0/2", "1/2"])
    await run(
      place,
      `semester grade hw1 --folder sharded-semester --seed 7 --allow-weak-isolation --shard ${shard}`,
    );
}

async function playInRoom(place: Place): Promise<void> {
  writeFileSync(
    join(place.folder, "evening.yaml"),
    "title: One evening\nsteps:\n  - { minutes: 5, cluster: rules }\n",
  );
  await using workshop = await workshopIn(place, "--data evening-room --plan evening.yaml");
  const { address = "", code, key } = workshop.found;
  const instructor = clientOf(address, `Bearer ${key}`);
  const asha = clientOf(
    address,
    `Bearer ${(await instructor("POST room/join", { code, name: "Asha" })).key}`,
  );
  await asha("PUT room/work", { files: { "exercises/acceptor/acceptor.ts": "// mine" } });
  await asha("GET room/evenings/0/ward");
  await instructor("POST room/evenings/0/board", { kind: "begin" });
  const { round, view } = await asha("GET room/evenings/0/ward");
  await asha("POST room/evenings/0/ward", {
    round,
    reply: { kind: "answer", call: view.call.number, answer: "yes" },
  });
  for (const kind of ["hurry", "rival", "hurry", "hurry", "ask", "tell"])
    await instructor("POST room/evenings/0/board", { kind });
}

async function failProject(place: Place): Promise<void> {
  cpSync(join(place.folder, "forgetful.js"), join(place.folder, "learner/exercises/kv-server/kv-server.ts"));
  await run(place, "check kv-server --work learner");
}

/** Only the lab's page records the moves of a game. A lost game is the harder case, because its cell has not run. */
async function useLab(place: Place): Promise<void> {
  await using lab = await served(
    place,
    "lab --no-open --port 0 --work learner",
    /(?<url>http:\S+token=\w+)\s/,
  );
  await using browser = await launchBrowser();
  const page = await browser.newPage();
  await page.goto(lab.found["url"]!);
  await page.goto(new URL("lessons/02-single-decree#by-hand-witness", lab.found["url"]).href);
  const game = page.locator('[data-cell="by-hand-witness"]');
  await game.getByRole("button", { name: "Promise, and report my vote" }).click();
  await game.getByRole("button", { name: "Vote again" }).click();
  await page.waitForResponse((response) => /"gameAnswers":[^\]]*,/.test(response.request().postData() ?? ""));
  await recordBrowser(page, place.folder);
}

/** Only an update marks sections as completed, and leaves a backup with errors whose errata have been seen. */
async function updateLesson(root: string, folder: string): Promise<void> {
  const url = pathToFileURL(join(root, "test/released/month/outcome.ts")).href;
  const { lessonsIn, monthWith, todaysLessons, update } = (await import(url)) as typeof Month;
  const work = join(folder, "month/work");
  await monthWith("f1643c5e", dirname(work));
  await update(await lessonsIn(todaysLessons), work);
  for (const file of globSync("**/12-*", { cwd: work }))
    cpSync(join(work, file), join(folder, "updated", file));
}

/** Adds a note to the copy of lesson 00, and leaves those of 01, which has slide types, and 06b, which has a tag, as they were. */
async function editInJupyterLab(place: Place): Promise<void> {
  await run(place, "jupyter --work learner -- --version");
  const file = join(place.folder, "learner/notebooks/00-welcome.ipynb");
  const copy = JSON.parse(readFileSync(file, "utf8"));
  copy.cells.push({ cell_type: "markdown", id: "note", metadata: {}, source: "My note: ₹500 crore." });
  writeFileSync(file, JSON.stringify(copy));
}
