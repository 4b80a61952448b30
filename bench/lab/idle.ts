import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser } from "playwright-core";
import { labLink } from "../../test/support/browser.ts";
import { sized } from "../size.ts";
import { startedLab } from "./started-lab.ts";

const notebooks = join(import.meta.dirname, "../../notebooks");
const lessons = sized(10, 4);
const goals = { megabytes: 500, cores: 0.01 } as const;
/** After the last key, and then for the measurement, in seconds. */
const [quiet, measured] = sized([60, 20], [2, 1]);

/** What the lab costs while nobody does anything: ten lessons are open, and in one of them a cell has run. */
export async function idle(browser: Browser, work: string): Promise<void> {
  if (process.platform !== "linux")
    return console.log("idle: only Linux says how much memory processes share");
  await using lab = await startedLab(work);
  const visitor = await browser.newContext();
  const names = (await readdir(notebooks)).filter((name) => /^\d.*\.ipynb$/.test(name));
  for (const name of names.slice(0, lessons)) {
    const page = await visitor.newPage();
    await page.goto(labLink(lab.address, `/lessons/${name.replace(".ipynb", "")}`));
    await page.locator('.pill.kernel[data-status="idle"]').waitFor();
  }
  await report("nothing has run", lab.pid);
  const page = visitor.pages()[3]!;
  await page.locator(".cm-content").first().click();
  await page.keyboard.press("Shift+Enter");
  await report("a cell has run", lab.pid);
  await visitor.close();
}

async function report(what: string, pid: number): Promise<void> {
  await sleep(quiet * 1_000);
  const before = await costOf(pid);
  await sleep(measured * 1_000);
  const after = await costOf(pid);
  const cores = (after.seconds - before.seconds) / measured;
  const holds = after.megabytes <= goals.megabytes && cores <= goals.cores ? "holds" : "MISSED";
  console.log(
    `${lessons} open lessons, ${what}: ${Math.round(after.megabytes)} MB and ${(cores * 100).toFixed(1)} % of a core ` +
      `in ${after.processes} processes ${holds}, goal at most ${goals.megabytes} MB and ${goals.cores * 100} %`,
  );
}

interface Cost {
  readonly megabytes: number;
  readonly seconds: number;
  readonly processes: number;
}

/** What a process and all that it has started have taken. Memory that several share counts once. */
async function costOf(pid: number): Promise<Cost> {
  const processes = await familyOf(pid);
  const costs = await Promise.all(
    processes.map(async (id) => {
      const memory = await readFile(`/proc/${id}/smaps_rollup`, "utf8");
      const stat = await readFile(`/proc/${id}/stat`, "utf8");
      const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
      // utime and stime, in hundredths of a second.
      const seconds = (Number(fields[11]) + Number(fields[12])) / 100;
      return { megabytes: Number(/^Pss:\s+(\d+)/m.exec(memory)?.[1]) / 1_000, seconds };
    }),
  );
  return {
    megabytes: costs.reduce((sum, each) => sum + each.megabytes, 0),
    seconds: costs.reduce((sum, each) => sum + each.seconds, 0),
    processes: processes.length,
  };
}

async function familyOf(pid: number): Promise<readonly number[]> {
  const children = await readFile(`/proc/${pid}/task/${pid}/children`, "utf8");
  const families = await Promise.all(children.trim().split(" ").filter(Boolean).map(Number).map(familyOf));
  return [pid, ...families.flat()];
}
