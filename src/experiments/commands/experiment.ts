import { InvalidArgumentError, Option, type Command } from "commander";
import { parseCount, parseJobs, parseShard } from "../../platform/command/index.ts";
import { experimentExitCode } from "./exit-codes.ts";
import type { OutputFlags } from "./experiment/output.ts";
import type { PrecisionOption } from "./experiment/precise.ts";
import type { ExperimentFlags } from "./experiment/run.ts";

/** Declares `paxoslab experiment`, which runs parameter sweeps in the simulator on all processors. */
export function addExperimentCommand(program: Command): void {
  const command = program
    .command("experiment")
    .description("simulate a grid of parameters with many seeds, and print statistics")
    .argument(
      "[what]",
      "the name of a built-in experiment, or your own *.ts file; omit it to list the built-in experiments",
    )
    .option("--set <k=v,…>", "override the values of a parameter (repeatable)", parseSetting)
    .option("--seeds <n>", "number of seeds at each point of the grid", parseCount)
    .option(
      "--precision <p>",
      "add runs until the main measure is known to ± p: 5%, 0.5 (in its unit), or time=5% for another measure",
      parsePrecision,
    )
    .optionsGroup("Comparing designs:")
    .option(
      "--compare <k=A,B>",
      "compare two values of a parameter in paired runs, with confidence intervals for difference and ratio",
      parseSetting,
    )
    .option("--baseline <file>", "compare in paired runs with an earlier JSON result written by --out")
    .optionsGroup("Long sweeps:")
    .option("--jobs <n>", "number of threads (default: one per processor)", parseJobs)
    .option("--shard <i/n>", "run only shard i of n, numbered from 0", parseShard)
    .option("--first-seed <n>", "the first seed (default: 1)", parseCount)
    .option("--cache <dir>", "cache the runs in this folder (default: only those of built-in experiments)")
    .option("--no-cache", "neither read nor write the cache")
    .addHelpText("after", helpText + experimentExitCode.inHelp)
    .action(async (nameOrPath: string | undefined, flags: ExperimentFlags) => {
      const { runExperiment } = await import("./experiment/run.ts");
      process.exitCode = await runExperiment(nameOrPath, flags);
    });
  addOutputOptions(command.optionsGroup("Options:"));
  const merge = command
    .command("merge")
    .description("merge the results of all shards")
    .argument("<file...>", "the JSON results written with --shard and --out, in any order")
    .action(async (files: readonly string[], flags: OutputFlags) => {
      const { mergeFiles } = await import("./experiment/run.ts");
      process.exitCode = await mergeFiles(files, flags);
    });
  addOutputOptions(merge);
}

function addOutputOptions(command: Command): void {
  command
    .addOption(new Option("--format <name>", "output format").choices(["json", "csv"]))
    .option("--units", "include units in the CSV header")
    .option("--out <file>", "write the result to this file")
    .option("--figure <file>", "write a figure of the result as an HTML page");
}

/** Parses `name=v1,v2` and adds it to the values from earlier occurrences of the option. */
function parseSetting(
  text: string,
  before: Readonly<Record<string, readonly string[]>> = {},
): Readonly<Record<string, readonly string[]>> {
  const [, name, values] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
  if (name === undefined || values === undefined) {
    throw new InvalidArgumentError('Expected a parameter and its values, for example "nodes=3,5".');
  }
  if (Object.hasOwn(before, name)) {
    throw new InvalidArgumentError(
      `${name} is set twice. List all its values in one option, as in "${name}=1,2".`,
    );
  }
  return { ...before, [name]: values.split(",") };
}

function parsePrecision(text: string): PrecisionOption {
  const [, measure, number, percent] = /^(?:([^=]+)=)?(\d+(?:\.\d+)?)\s*(%?)$/.exec(text) ?? [];
  const margin = Number(number);
  if (!(margin > 0)) {
    throw new InvalidArgumentError("Expected a number greater than 0, for example 5%, 0.5 or time=5%.");
  }
  return { ...(measure === undefined ? {} : { measure }), margin, isRelative: percent === "%" };
}

const helpText = `
Your own file must have an experiment as its default export. docs/experiments.md has a complete example and explains
how to spread a sweep over several machines. The result does not depend on the number of threads or shards.
`;
