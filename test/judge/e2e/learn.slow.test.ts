import { execFile } from "node:child_process";
import { copyFile, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { shellArgument } from "../../../src/text/index.ts";
import { needs, whyNoProgram } from "../../support/needs.ts";
import { program } from "../../support/program.ts";

const root = join(import.meta.dirname, "../../..");
const run = promisify(execFile);

/** A real terminal, with `paxoslab learn` in it: what it shows is what a learner sees. */
let folder: string;
let socket: string;

const tmux = async (...args: readonly string[]): Promise<string> => {
  const { stdout } = await run("tmux", ["-S", socket, ...args]);
  return stdout;
};

const screen = (): Promise<string> => tmux("capture-pane", "-p", "-t", "learn");
const press = (...keys: readonly string[]): Promise<string> => tmux("send-keys", "-t", "learn", ...keys);

/** Waits until the screen says it, and gives the whole of it. */
async function waitForText(text: string): Promise<string> {
  await expect.poll(screen, { interval: 50 }).toContain(text);
  return screen();
}

describe("paxoslab learn in a terminal", needs(whyNoProgram("tmux")), () => {
  const learn = (...args: string[]): string =>
    ["env", `PAXOSLAB_WORK=${folder}/work`, "node", program, "learn", ...args, "--dir", `${folder}/exercises`]
      .map(shellArgument)
      .join(" ");

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "learn-"));
    socket = join(folder, "tmux");
    const command = `${learn("acceptor")}; echo "exit code $?"; sleep 60`;
    await tmux(
      "-f",
      "/dev/null",
      "new-session",
      "-d",
      "-s",
      "learn",
      "-x",
      "110",
      "-y",
      "50",
      "-c",
      folder,
      command,
    );
  });

  afterAll(async () => {
    await tmux("kill-server");
    await rm(folder, { recursive: true, force: true });
  });

  it("leads from the stub to the solution and on to the next exercise", async () => {
    const file = join(folder, "exercises/acceptor/acceptor.ts");
    expect(await waitForText("0 of 13 points")).toContain("Edit exercises/acceptor/acceptor.ts");

    await press("h");
    // The one that helps with the first mistake.
    expect(await waitForText("Hint 2: ")).not.toContain("Hint 1: ");
    await press("h");
    await waitForText("Hint 1: ");
    await press("Escape");
    await waitForText("0 of 13 points");

    // A save leaves the hints and shows its verdict.
    await press("h");
    await waitForText("Hint 1: ");
    await copyFile(join(root, "solutions/acceptor/acceptor.ts"), file);
    await waitForText("All checks passed");
    await waitForText("1 of 6 on the path passed");

    await press("s");
    await waitForText("and why it is correct");
    await press("Escape");
    await waitForText("All checks passed");

    await press("r");
    await waitForText("Start again from the stub");
    await press("y");
    await waitForText("saved as acceptor.attempt-1.ts");
    await waitForText("0 of 13 points");
    expect(await readdir(join(folder, "exercises/acceptor"))).toContain("acceptor.attempt-1.ts");

    await press("n");
    await waitForText("The proposer");
    await press("l");
    expect(await waitForText("Enter open")).toMatch(/✓ The acceptor .*13\/13/);
    await press("q");
    await waitForText("exit code 0");
    const progress = JSON.parse(await readFile(join(folder, "work/progress.json"), "utf8")) as object;
    expect(progress).toMatchObject({
      exercises: { acceptor: { best: 13, of: 13, hints: 2, solutionShown: true } },
    });
  });

  it("opens a custom exercise from --course that is not in the catalogue", async () => {
    const course = join(root, "docs/example-course/course.yaml");
    const command = learn("tickets", "--course", course);
    await tmux("respawn-pane", "-k", "-t", "learn", command);
    expect(await waitForText("0 of 10 points")).toMatch(/Tickets {2}from your course/);
  });

  it("withholds a solution that --course hides", async () => {
    const course = join(folder, "hiding.yaml");
    await writeFile(course, "hideSolutions: all\n");
    const command = learn("quorum", "--course", course);
    await tmux("respawn-pane", "-k", "-t", "learn", command);
    await waitForText("quorum.ts");
    await press("s");
    await waitForText("This course does not show the solution.");
  });
});
