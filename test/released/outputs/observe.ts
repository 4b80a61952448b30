import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { observeCommands, run, type Place } from "./commands.ts";
import { observeLab, observeWorkshop } from "./servers.ts";
import { fieldsOfJson, type Observations } from "./shape.ts";

const recording = join(import.meta.dirname, "last-release.json");

export const recordOutputs = (observed: Observations): void =>
  writeFileSync(recording, `${JSON.stringify(observed, null, 2)}\n`);

export const recordedOutputs = (): Observations =>
  JSON.parse(readFileSync(recording, "utf8")) as Observations;

/** Observes every output of the built clone at `root`. What it stores on the way stays in `folder`. */
export async function observeOutputs(root: string, folder: string): Promise<Observations> {
  const place: Place = { program: join(root, "dist/cli/bin.js"), folder };
  cpSync(join(import.meta.dirname, "inputs"), folder, { recursive: true });
  writeSubmissions(root, folder);
  const served = { ...(await observeLab(place)), ...(await observeWorkshop(place)) };
  const commands = await observeCommands(place);
  const { status } = await run(place, "work save work.json");
  const stored = ["work.json", "work/01-sums.ipynb", "work/progress.json", "work/recall.json"].map((file) => [
    `file ${file}`,
    { status, fields: fieldsOfJson(JSON.parse(readFileSync(join(folder, file), "utf8"))) },
  ]);
  return { ...commands, ...served, ...Object.fromEntries(stored) };
}

/** Asha hands in the published solution, and Bela an unsafe one that never writes to disk. */
function writeSubmissions(root: string, folder: string): void {
  const published = readFileSync(join(root, "solutions/acceptor/acceptor.ts"), "utf8");
  const unsafe = published.replaceAll('{ kind: "persist", value: next },', "");
  const files = {
    "class/Asha_Rao/acceptor.ts": published,
    "class/Bela_Sen/acceptor.ts": unsafe,
    "project-class/Asha_Rao/kv-server.ts": readFileSync(join(folder, "forgetful.js"), "utf8"),
    "odd-class/asha/acceptor.ts": published,
    "odd-class/bela.zip": "not an archive",
    "semester/submissions/hw1/raoasha_1001_1_acceptor.ts": published,
    "semester/submissions/hw1/senbela_1002_2_acceptor.ts": unsafe,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
