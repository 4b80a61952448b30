import { InvalidArgumentError, Option, type Command } from "commander";
import { classSeedFromText } from "../class/seeds.ts";
import { formats } from "../reports/formats.ts";
import { parseJobs, parseShard, expandPatterns, badUsage } from "../../platform/command/index.ts";
import { forgetExitCode, gradeExitCode, semesterInitExitCode } from "./exit-codes.ts";
import type { GradeFlags } from "./grade/deliver.ts";
import type { SemesterFlags } from "./grade/semester.ts";

/** Declares `paxoslab grade`, which judges submissions in a sandbox. */
export function addGradeCommand(program: Command): void {
  program
    .command("grade")
    .description("grade the submissions of a class, each isolated in a sandbox")
    .argument(
      "[path...]",
      "a folder of submissions (subfolders, zip or tar files, notebooks, programs), or individual submissions; with --init, the output folder",
    )
    .option(
      "--exercise <slug...>",
      "the exercises to grade or, with --from, to report (default: those that the class has submitted)",
    )
    .addOption(new Option("--format <name>", "report format").choices(formats).default("markdown"))
    .option(
      "--out <file>",
      "write the report to this file (for html, this folder); after an interruption, the same command resumes",
    )
    .option(
      "--course <file>",
      "a YAML course file with points, deadlines and adjustments (see docs/grading.md)",
    )
    .option(
      "--roster <file>",
      "the class roster (CSV from Moodle, Canvas or a spreadsheet), so that students without a submission also get a row",
    )
    .optionsGroup("Judging:")
    .option("--single", "treat each path as one submission instead of a folder of submissions")
    .option(
      "--seed <number or text>",
      "the class's seed, from which each student's test inputs are derived (default: a random seed, recorded in the report)",
      parseSeed,
    )
    .option("--allow-weak-isolation", weakIsolation)
    .option("--jobs <n>", jobsHelp, parseJobs)
    .option(
      "--shard <i/n>",
      "grade only shard i of n, numbered from 0; give every shard the same --seed, and merge their JSON reports with --from",
      parseShard,
    )
    .optionsGroup("Earlier reports:")
    .option(
      "--from",
      "read the paths as JSON reports, or shards of one, and report on them without grading again",
    )
    .option("--compare <file>", "list the students whose points differ from this earlier JSON report")
    .optionsGroup("Other platforms:")
    .addOption(
      new Option("--init <kind>", "generate the files that run the grader on another platform").choices([
        "gradescope",
        "actions",
      ]),
    )
    .addHelpText("after", examples + gradeExitCode.inHelp)
    .action(async (paths: readonly string[], flags: GradeFlags) => {
      if (paths.length === 0) throw badUsage(noPath(flags));
      if (flags.init === undefined) {
        const { grade } = await import("./grade/run.ts");
        process.exitCode = await grade(await expandPatterns(paths), flags);
      } else {
        const { init } = await import("./grade/init.ts");
        await init(flags.init, paths, flags);
      }
    });
}

/**
 * Declares `paxoslab semester`, which grades a course's homework in one folder, and `paxoslab forget`, which deletes
 * its personal data.
 */
export function addSemesterCommands(program: Command): void {
  const semester = program
    .command("semester")
    .description("grade a course week by week, with one course file and one roster");
  const inFolder = (
    name: string,
    description: string,
    { inHelp }: { inHelp: string } = gradeExitCode,
  ): Command =>
    semester
      .command(name)
      .description(description)
      .option("--folder <folder>", "the folder that contains course.yaml and class.csv", ".")
      .addHelpText("after", inHelp);
  const load = () => import("./grade/semester.ts");
  inFolder(
    "init",
    "create a 12-week course.yaml and a submissions folder for each homework",
    semesterInitExitCode,
  )
    .argument("<day>", "the first day of the first week, such as 2026-10-05")
    .action(async (day: string, flags: SemesterFlags) => (await load()).initSemester(day, flags));
  inFolder(
    "grade",
    "grade submissions/HOMEWORK, and write feedback pages and upload files to grades/HOMEWORK",
  )
    .argument("<homework>", "the homework's name in course.yaml, such as hw1")
    .option(
      "--seed <number or text>",
      "the class's seed, from which the test inputs are derived (default: the previous run's seed, or a random one)",
      parseSeed,
    )
    .option("--jobs <n>", jobsHelp, parseJobs)
    .option(
      "--shard <i/n>",
      "judge only shard i of n, numbered from 0, and write its report to grades/HOMEWORK/shards; give every shard the same --seed",
      parseShard,
    )
    .addOption(
      new Option(
        "--from <report...>",
        "take the verdicts from the JSON reports of all shards instead of judging",
      ).conflicts("shard"),
    )
    .addOption(
      new Option(
        "--again <student>",
        "judge the submission with this in its name again, even if it has not changed",
      ).conflicts(["shard", "from"]),
    )
    .option("--allow-weak-isolation", weakIsolation)
    .action(async (name: string, flags: SemesterFlags) => {
      process.exitCode = await (await load()).gradeHomework(name, flags);
    });
  inFolder("total", "apply the current rules and roster to all graded homework, and write the totals")
    .option("--allow-weak-isolation", `if damaged verdicts have to be recomputed, ${weakIsolation}`)
    .action(async (flags: SemesterFlags) => {
      process.exitCode = await (await load()).writeTotal(flags);
    });
  addForgetCommand(program);
}

function addForgetCommand(program: Command): void {
  program
    .command("forget")
    .description(
      "delete personal data (submissions, rosters, grades, reports, workshop rooms), and list where names remain",
    )
    .argument("<folder>", "the folder to search, including its subfolders")
    .option("--yes", "actually delete; without this option, the command only lists what it would delete")
    .addHelpText("after", forgetExitCode.inHelp)
    .action(async (folder: string, { yes }: { readonly yes?: true }) => {
      const { forget } = await import("./grade/forget.ts");
      await forget(folder, yes === true);
    });
}

const jobsHelp = "number of submissions to grade in parallel (default: one per processor)";

const weakIsolation = "grade even if this machine cannot isolate submissions securely (see paxoslab doctor)";

/** The error for a missing path. A common cause is that the variadic --exercise has consumed it. */
function noPath({ exercise, init }: GradeFlags): string {
  const command = `paxoslab grade ${init === undefined ? "submissions" : `--init ${init} FOLDER`}`;
  const taken = exercise === undefined ? "" : " before --exercise, which consumes all the words after it";
  return `Specify the folder${taken}, as in: ${command} --exercise acceptor`;
}

const examples = `
Examples:
  paxoslab grade submissions --exercise acceptor --format html --out grades    then open grades/index.html
  paxoslab grade submissions --exercise acceptor --format csv --out grades.csv
  paxoslab grade submissions --exercise acceptor --format moodle --out grades.csv --roster class.csv
  paxoslab grade submissions --course course.yaml --format html --out grades
  paxoslab grade --from new.json --compare old.json    list what a regrade changed

Each folder or file is named after its student. The grader reads acceptor.ts, or the closest match, and the report says which
file it read. After an interruption, run the same command with the same --out to resume. For a whole course, see paxoslab semester.
`;

/** Parses a seed, which is an integer or a string such as a CI secret. The seed derived from a string does not reveal it. */
export function parseSeed(text: string): number {
  const seed = Number(text);
  if (/^-?\d+$/.test(text) && Number.isSafeInteger(seed)) return seed;
  if (!/\p{L}/u.test(text) || !Number.isNaN(seed))
    throw new InvalidArgumentError(
      "Expected a whole number, for example 7, or a string that contains letters.",
    );
  return classSeedFromText(text);
}
