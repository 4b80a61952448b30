import { fork } from "node:child_process";
import { existsSync, mkdtempSync, rmdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { folderOfTest } from "../../../support/folders.ts";
import { program } from "../../../support/program.ts";
import {
  commands,
  filesWith,
  mistakes,
  modelWith,
  processTree,
  runOn,
  serverWith,
  statusOf,
} from "./table.ts";
import { sampled } from "../../../support/always.ts";

const step = String.raw`(?:Server|Node) 0 failed on the (?:message|request) .+: `;
const inModel = String.raw`counter .+ at node 0, in state .+, on input .+: `;
const neverEnds = new RegExp(`${step}\`step\` never ends, or takes far too long`);

/** What every command says. Null means that the step is not at fault. */
const messages = {
  "loops forever": neverEnds,
  "hangs in a built-in function": neverEnds,
  "allocates in a loop": new RegExp(`${step}\`step\` needs more memory than the allowed \\d+ MB`),
  "keeps its earlier states": new RegExp(
    `(?:${step}|${inModel})its state.* has grown to more than 4 MB, mostly in \`junk\``,
  ),
  "prints a gigabyte": null,
  "prints forever": neverEnds,
  "throws an object": new RegExp(
    String.raw`(?:${step}.step. threw |${inModel})\{\\?"code\\?":7,\\?"why\\?":\\?"no leader`,
  ),
};

/** The commands that each mistake is tried with, outside the campaign. Many of the other pairs take ten seconds or more. */
const sample = {
  "loops forever": /check|grade|verify/,
  "hangs in a built-in function": /verify$/,
  "allocates in a loop": /verify$|cluster/,
  "keeps its earlier states": /--walk|--rounds|cluster/,
  "prints a gigabyte": /check|verify$/,
  "prints forever": /check|grade/,
  "throws an object": /./,
};

describe.each(Object.keys(mistakes) as (keyof typeof mistakes)[])("a step that %s", (mistake) => {
  const message = messages[mistake];
  const rows = sampled(Object.entries(commands), ([name]) => sample[mistake].test(name));

  it.each(rows)(
    `${message === null ? "is allowed" : "is reported"} by %s`,
    { timeout: 100_000 },
    async (name, command) => {
      const isHanging = message === neverEnds && name.startsWith("verify");
      const { code, output } = await runOn(
        filesWith(mistakes[mistake]),
        isHanging ? `${command} --step-seconds 1` : command,
      );

      expect(output.length).toBeLessThan(100_000);
      expect(output).toMatch(
        message ?? /10 of 10 points|"points": 10|Held|No violation|Run 1 of 2|Linearizable/,
      );
      if (isHanging && name === "verify") expect(output).toContain("no answer within 1 second.");
      if (message !== null && name !== "grade") expect(code).toBe(name === "check" ? 1 : 5);
    },
  );
});

describe("check and grade, when a project's step runs out of memory", { timeout: 100_000 }, () => {
  it.each([
    ["a scenario", "last && sequence <= last.sequence", 1.5],
    // No scenario delivers an old call of the third client.
    ["the random search", "input.from === 3 && last && sequence < last.sequence", 7.5],
  ])(
    "keep the points of the scenarios that passed if that happens in %s of stage 2",
    async (_, when, points) => {
      const server = serverWith(mistakes["allocates in a loop"], when);

      const [checked, graded] = [
        await runOn({ server }, commands.check),
        await runOn({ server }, commands.grade),
      ];

      expect(checked.output).toContain(`${points} of 10 points; 1 of 4 stages passed`);
      expect(graded.output).toContain(`"points": ${points},`);
      for (const { output } of [checked, graded]) expect(output).toMatch(messages["allocates in a loop"]);
    },
  );
});

describe("verify", { timeout: 60_000 }, () => {
  const model = modelWith(mistakes["loops forever"]);

  it("gives a step no more time than --max-seconds", async () => {
    const { code, output } = await runOn({ model }, `${commands.verify} --max-seconds 2`);

    expect([code, output]).toEqual([5, expect.stringContaining("no answer within 2 seconds")]);
  });

  it.skipIf(process.platform === "win32")("reports a hanging step at the first Ctrl-C", async () => {
    const marker = join(folderOfTest(), "hanging");
    const announced = `if (isNow) writeFileSync(${JSON.stringify(marker)}, ""); ${mistakes["loops forever"]}`;
    const interrupt = async (pid: number) => {
      while (!existsSync(marker)) await sleep(20);
      process.kill(pid, "SIGINT");
    };

    const { code, output } = await runOn(
      { model: `import { writeFileSync } from "node:fs";${modelWith(announced)}` },
      commands.verify,
      (pid) => void interrupt(pid),
    );

    expect([code, output]).toEqual([130, expect.stringMatching(neverEnds)]);
  });

  it("stops a predicate that never returns", async () => {
    const hanging = modelWith("").replace("holds: () => true", "holds() { for (;;); }");

    const { code, output } = await runOn({ model: hanging }, `${commands.verify} --step-seconds 1`);

    expect([code, output]).toEqual([
      5,
      expect.stringContaining("A property or predicate of the model never ends"),
    ]);
  });

  it("stops a file that never finishes loading at --max-seconds", async () => {
    const { code, output } = await runOn(
      { model: "for (;;);" },
      `${commands.verify} --max-seconds 1 --step-seconds 2`,
    );

    expect([code, output]).toEqual([4, expect.stringContaining("has not finished loading")]);
  });
});

it(
  "cluster run reports a hanging step although the nemesis keeps killing nodes",
  { timeout: 100_000 },
  async () => {
    const server = serverWith(mistakes["loops forever"]);

    const { code, output } = await runOn(
      { server },
      "cluster run class/ada/kv-server.ts --for 30s --nemesis kill",
    );

    expect([code, output]).toEqual([5, expect.stringMatching(neverEnds)]);
  },
);

it("cluster run reports a step that returns nothing", async () => {
  const { code, output } = await runOn({ server: serverWith("if (isNow) return;") }, commands["cluster run"]);

  expect([code, output]).toEqual([5, expect.stringMatching(/Node 0 failed on .* it returned nothing/)]);
});

describe.runIf(process.platform === "linux")(
  "while a step hangs in a built-in function",
  { timeout: 60_000 },
  () => {
    const files = filesWith(mistakes["hangs in a built-in function"]);

    const interruptions = [
      ["check", "SIGKILL"],
      ["check", "SIGINT"],
      ["grade", "SIGINT"],
      ["cluster run", "SIGINT"],
    ] as const;

    // The grader first lets the submission reach its time limit.
    it.each(sampled(interruptions, ([name]) => name !== "grade"))(
      "%s leaves no process behind after %s",
      async (name, signal) => {
        let processes: number[] = [];
        const interrupt = async (pid: number) => {
          // On a busy machine, the command may not have started its children yet.
          do {
            await sleep(4_000);
            processes = [...processTree(pid).keys()];
          } while (processes.length === 1);
          process.kill(pid, signal);
        };

        await runOn(files, commands[name], (pid) => void interrupt(pid));

        expect(processes.length).toBeGreaterThan(1);
        await expect
          .poll(() => processes.flatMap((pid) => statusOf(pid) ?? []), { timeout: 3_000 })
          .toEqual([]);
      },
    );

    it("the checker ends if its watchdog cannot start, as in a working directory that has been removed", async () => {
      const cwd = mkdtempSync(join(folderOfTest(), "removed-"));
      const checker = fork(join(program, "../../judge/study/checker.js"), {
        cwd,
        execArgv: [],
        serialization: "advanced",
        stdio: ["ignore", "ignore", "ignore", "ipc", "pipe"],
      });
      onTestFinished(() => void checker.kill("SIGKILL"));
      checker.send({ prepare: "kv-server" });
      await sleep(4_000);
      expect(checker.exitCode).toBeNull();
      rmdirSync(cwd);

      checker.send({
        slug: "kv-server",
        solution: { text: "/^(a+)+$/.test(`${'a'.repeat(99)}!`);" },
        seed: 1,
      });

      await expect.poll(() => checker.exitCode, { timeout: 20_000 }).toBe(1);
    });
  },
);
