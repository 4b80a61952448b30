/** A learner's route through the last commit, with the Windows builds of Node, npm and the compilers. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { root } from "../../../../dev/places.ts";
import { newConnection } from "../../../../src/kernel/client/channels.ts";
import { WireClient } from "../../../kernel/e2e/wire-client.ts";
import { LessonOnPage } from "../../../lab/e2e/local/lab-page.ts";
import { fillEditor, labLink, launchBrowser, whyNoBrowser } from "../../../support/browser.ts";
import { folderOfSuite, writeFiles } from "../../../support/folders.ts";
import { needs } from "../../../support/needs.ts";
import { whyNoWine, Windows, type WindowsProgram } from "./wine.ts";

const minutes = 60_000;
const ctrlC = "\u0003";

describe("on the Windows build of Node, under Wine", needs(whyNoWine, whyNoBrowser), () => {
  const windows = new Windows(folderOfSuite());
  const clone = join(windows.home, "paxos lab (1)");
  const ownFolder = join(clone, "work/my files");
  const cli = ["node", String.raw`..\..\dist\cli\bin.js`];
  const textOf = (path: string): string => readFileSync(join(clone, path), "utf8");

  const start: Windows["start"] = (...args) => {
    const program = windows.start(...args);
    onTestFinished(program.kill);
    return program;
  };

  const paxoslab = async (args: readonly string[], code: number): Promise<string> =>
    outputOf(start([...cli, ...args], ownFolder), code);

  beforeAll(async () => {
    await windows.install();
    const asOnWindows = ["-c", "core.autocrlf=true", "-c", "core.symlinks=false"];
    execFileSync("git", ["clone", "--quiet", ...asOnWindows, root, clone], { stdio: "pipe" });
    // Wine has no junctions, so the npm of Windows could not link node_modules/paxoslab to the clone.
    const forWindows = ["--os=win32", "--cpu=x64", "--ignore-scripts"];
    execFileSync("npm", ["ci", ...forWindows, "--no-audit", "--prefer-offline"], {
      cwd: clone,
      stdio: "pipe",
    });
    await outputOf(windows.start(["cmd", "/c", "npm run prepare"], clone), 0);
    mkdirSync(ownFolder, { recursive: true });
  }, 30 * minutes);

  test("npm start serves a lab that runs, interrupts and saves cells, judges an exercise, and stops on Ctrl-C", async () => {
    const lab = start(["cmd", "/c", "npm start -- --port 0 --no-open"], clone, { hasConsole: true });
    const [link] = await lab.prints(/http:\S+token=[0-9a-f]{64}/);
    const browser = await launchBrowser();
    onTestFinished(async () => browser.close());
    const page = await browser.newPage();
    await page.goto(labLink(link, "/lessons/02-single-decree"));
    const lesson = new LessonOnPage(page);
    await lesson.kernelIs("idle");
    await lesson.skipAll();
    // A cell far from the window has no editor.
    await lesson.scrollTo("cloudburst-setup");
    const run = async (code: string, output: string): Promise<void> => {
      await lesson.type("cloudburst-setup", code);
      await lesson.press("Control+Enter");
      await lesson.output("cloudburst-setup").getByText(output).waitFor();
    };
    await run("const kept = 6 * 7; `${process.platform} ${kept}`", "win32 42");
    await run('console.log("loop" + "ing"); while (true) {}', "looping");
    await lesson.click("Interrupt");
    await lesson.kernelIs("idle");
    await run("`नमस्ते ${kept}`", "नमस्ते 42");
    await expect.poll(() => textOf("work/02-single-decree.ipynb")).toContain("नमस्ते 42");

    await page.goto(labLink(link, "/exercises/ballots"));
    const editor = page.getByRole("textbox", { name: "Your solution" });
    await fillEditor(editor, textOf("solutions/ballots/ballots.ts"));
    await editor.press("Control+Enter");
    await page.getByText("All checks passed.").waitFor();

    lab.type(ctrlC);
    await lab.exitCode;
    await expect(fetch(link)).rejects.toThrow("fetch failed");
  });

  test("learn fails a stub, and passes a solution that is saved with a byte order mark and CRLF", async () => {
    const learn = start([...cli, "learn", "quorum"], ownFolder, { hasConsole: true });
    await learn.prints(/✗/);
    const saved = `\uFEFF${textOf("solutions/quorum/quorum.ts").replaceAll("\n", "\r\n")}`;
    writeFiles(clone, { "work/exercises/quorum/quorum.ts": saved });
    await learn.prints(/\b(\d+) of \1 points|All checks passed/);
    learn.type("q");
    await outputOf(learn, 0);
  });

  test("verify finds the bug in a new protocol, and draws it", async () => {
    await paxoslab(["new", "protocol", "store"], 0);
    expect(await paxoslab(["verify", String.raw`.\store.ts`, "--html", "store.html"], 1)).toMatch(
      /^Violated/m,
    );
    expect(existsSync(join(ownFolder, "store.html"))).toBe(true);
  });

  test("run expands a pattern, and runs a lesson", async () => {
    const pattern = String.raw`..\..\notebooks\01-*.ipynb`;
    expect(await paxoslab(["run", pattern, "--out", "out folder"], 0)).toMatch(/\d+ cells ran/);
    expect(existsSync(join(ownFolder, "out folder/01-bmc-meeting.ipynb"))).toBe(true);
  });

  test("the installed kernel runs a cell for a ZeroMQ client, and shuts down", async () => {
    await paxoslab(["kernel", "install", "--prefix", "env"], 0);
    const spec = textOf("work/my files/env/share/jupyter/kernels/paxoslab/kernel.json");
    const { argv } = JSON.parse(spec) as { readonly argv: readonly string[] };
    const connection = await newConnection();
    writeFiles(ownFolder, { "connection.json": JSON.stringify(connection) });
    const args = argv.map((word) => word.replace("{connection_file}", "connection.json"));
    const kernel = start(args, ownFolder);
    const client = new WireClient(connection);
    onTestFinished(() => client.close());
    await client.untilReady();
    const cell = 'import { majoritySize } from "paxoslab"; console.log(process.platform, majoritySize(227));';
    expect((await client.execute(cell)).text).toBe("win32 114\n");
    await client.send("control", client.newRequest("shutdown_request", { restart: false }));
    await outputOf(kernel, 0);
  });

  test("npm test passes", { timeout: 60 * minutes }, async () => {
    const output = await outputOf(start(["cmd", "/c", "npm test"], clone), 0);
    expect(output).toMatch(/Tests +\d+ passed/);
    console.log(output.slice(output.lastIndexOf(" Test Files")));
  });
});

/** Waits for a program's end, and expects this exit code. */
async function outputOf(program: WindowsProgram, code: number): Promise<string> {
  const actual = await program.exitCode;
  expect(actual, program.output()).toBe(code);
  return program.output();
}
