import { extname } from "node:path";
import { fileURLToPath } from "node:url";
import { InvalidArgumentError, Option, type Command } from "commander";
import { type Parameter, otherLanguages } from "../../kernel/ipynb/index.ts";
import { runInstead } from "../../platform/runtime/index.ts";
import { badUsage, requireCompleteInstallation } from "../../platform/command/index.ts";
import { runExitCode } from "./exit-codes.ts";
import type { RunFlags } from "./run/targets.ts";

/** `paxoslab run`: runs notebooks without a browser. */
export function addRunCommand(program: Command): void {
  program
    .command("run")
    .description("run notebooks, lessons or a program without a browser")
    .argument(
      "<file...>",
      "notebooks, patterns such as lessons/*.ipynb, folders of notebooks or lesson names; or one program (.ts, .js)",
    )
    .option("--out <dir>", "write the executed notebooks into this folder")
    .addOption(new Option("--in-place", "write the outputs into the notebooks themselves").conflicts("out"))
    .option("--html", "write a self-contained HTML page beside each executed notebook")
    .option("-p, --parameter <name=value>", "set a variable (repeatable)", addParameter)
    .optionsGroup("Running the cells:")
    .option("--kernel <name>", "the kernel to use: paxoslab, tslab or any other Jupyter kernel", "paxoslab")
    .option("--timeout <seconds>", "time limit for each cell (default: none)", parseSeconds)
    .option("--allow-errors", "continue after a cell fails, and do not count that as a failed run")
    .option("--facts", "also check the fact comments in Markdown cells (see docs/kernel.md)")
    .optionsGroup("The text and the page:")
    .addOption(
      new Option("--no-execute", "with --html, write only the page, from the stored outputs").conflicts([
        "facts",
        "parameter",
      ]),
    )
    .addOption(
      new Option("--lang <language>", "the language of the prose, for lessons that have a translation")
        .choices(["english", ...otherLanguages])
        .conflicts("inPlace"),
    )
    .addHelpText("after", parametersHelp)
    .addHelpText("after", helpText + runExitCode.inHelp)
    .action(async (files: readonly string[], flags: RunFlags, command: Command) => {
      const [file = "", ...others] = files;
      if (others.length === 0 && isScript(file)) {
        const given = command.options.find(
          (option) => command.getOptionValueSource(option.attributeName()) === "cli",
        );
        if (given) throw badUsage(`${given.long} applies only to notebooks, and ${file} is a program.`);
        process.exitCode = await runScript(file);
        return;
      }
      const { runFiles } = await import("./run/run.ts");
      process.exitCode = await runFiles(files, flags);
    });
}

function parseSeconds(text: string): number {
  const seconds = Number(text);
  if (!(seconds > 0 && seconds <= 1_000_000)) {
    throw new InvalidArgumentError("Expected a number of seconds greater than 0, for example 60.");
  }
  return seconds;
}

function addParameter(text: string, before: readonly Parameter[] = []): readonly Parameter[] {
  const [, name, value] = /^([\p{ID_Start}$_][\p{ID_Continue}$]*)=(.*)$/su.exec(text) ?? [];
  if (name === undefined || value === undefined) {
    throw new InvalidArgumentError("Expected a name and a value, for example n=5.");
  }
  // If a name is given several times, the last value wins.
  return [...before.filter((other) => other.name !== name), { name, text: value }];
}

const parametersHelp = `
Parameters are set after the cell tagged "parameters", which declares their defaults and types, or before the first cell
if there is no such cell. A value is parsed as JSON, as in -p "sizes=[3, 5]", and otherwise taken as a string.`;

const helpText = `
Nothing is written without --out or --in-place. Later notebooks still run when one fails.
The cell tags "remove-cell", "remove-input" and "remove-output" affect only the HTML page.
With "hide-" in place of "remove-", the page folds that part.
`;

function isScript(path: string): boolean {
  return /\.[cm]?[jt]sx?$/i.test(path);
}

/** Runs a user's program with the Node that runs this process, and resolves with its exit code. */
function runScript(path: string): Promise<number> {
  const runner = fileURLToPath(new URL(`../../kernel/script${extname(import.meta.url)}`, import.meta.url));
  requireCompleteInstallation();
  return runInstead(process.execPath, ["--enable-source-maps", runner, path]);
}
