import { Option, type Command } from "commander";
import { formats } from "../grader/reports/formats.ts";
import { toJobs, toSeed, toShard, expandPatterns } from "./arguments.ts";
import { badUsage } from "./errors.ts";
import { gradeExitCode } from "./exit-codes.ts";
import type { GradeFlags } from "./grade/deliver.ts";
import type { SemesterFlags } from "./grade/semester.ts";

/** `paxoslab grade`: judges submissions in a sandbox. */
export function addGradeCommand(program: Command): void {
  program
    .command("grade")
    .description("grade the submissions of a class, each isolated in a sandbox")
    .argument(
      "[path...]",
      "a folder that holds the submissions: folders, zip or tar files, notebooks, programs; or single submissions; with --init, the folder to write into",
    )
    .option("--single", "each path is one submission, not a folder of submissions")
    .option(
      "--exercise <slug...>",
      "the exercises to grade, or with --from, to report; by default, every exercise for which there is a submission",
    )
    .option(
      "--seed <number or text>",
      "seed of the questions, which differ for each student; by default a random seed, which the report names",
      toSeed,
    )
    .option("--jobs <n>", "how many submissions at a time; by default one for each processor", toJobs)
    .option(
      "--shard <i/n>",
      "grade only part i of n, counted from 0; give all parts the same --seed, and join their JSON reports with --from",
      toShard,
    )
    .addOption(new Option("--format <name>", "format of the report").choices(formats).default("markdown"))
    .option(
      "--out <file>",
      "write the report to this file (html: into this folder); after an interruption, the same command continues",
    )
    .option(
      "--roster <file>",
      "a list of the class (CSV from Moodle, Canvas or a spreadsheet): students without a submission get a row, too",
    )
    .option(
      "--course <file>",
      "a YAML file with points, deadlines and adjustments; docs/grading.md describes it",
    )
    .option(
      "--compare <file>",
      "an earlier report (--format json, any seed): lists the students whose points differ",
    )
    .option("--from", "the paths are reports of --format json, also of shards: nothing is graded again")
    .option("--allow-weak-isolation", weakIsolation)
    .addOption(
      new Option("--init <kind>", "write the files that run the grader on another platform").choices([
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

/** `paxoslab semester`: the homework of a whole course, in one folder. `paxoslab forget` deletes its names. */
export function addSemesterCommands(program: Command): void {
  const semester = program
    .command("semester")
    .description("grade a course week by week, with one course file and one roster");
  const inFolder = (name: string, description: string): Command =>
    semester
      .command(name)
      .description(description)
      .option("--folder <folder>", "the folder with course.yaml and class.csv", ".")
      .addHelpText("after", gradeExitCode.inHelp);
  const load = () => import("./grade/semester.ts");
  inFolder("init", "write a course.yaml for 12 weeks, and a folder for the submissions of each homework")
    .argument("<day>", "the first day of the first week, such as 2026-10-05")
    .action(async (day: string, flags: SemesterFlags) => (await load()).initSemester(day, flags));
  inFolder("grade", "grade submissions/HOMEWORK, and write pages and files to upload into grades/HOMEWORK")
    .argument("<homework>", "its name in course.yaml, such as hw1")
    .option(
      "--seed <number or text>",
      "seed of the questions; by default that of the last run, or a random one",
      toSeed,
    )
    .option("--allow-weak-isolation", weakIsolation)
    .action(async (name: string, flags: SemesterFlags) => {
      process.exitCode = await (await load()).gradeHomework(name, flags);
    });
  inFolder("total", "apply the present rules and roster to all graded homework, and write the totals")
    .option("--allow-weak-isolation", `if damaged verdicts must be computed again, ${weakIsolation}`)
    .action(async (flags: SemesterFlags) => {
      process.exitCode = await (await load()).writeTotal(flags);
    });
  program
    .command("forget")
    .description(
      "delete the submissions, roster and grades of a semester, reports and workshop rooms; list where names remain",
    )
    .argument("<folder>", "the folder to search, with all folders in it")
    .option("--yes", "delete; without it, the command only lists")
    .action(async (folder: string, { yes }: { readonly yes?: true }) => {
      const { forget } = await import("./grade/forget.ts");
      await forget(folder, yes === true);
    });
}

const weakIsolation = "grade although this machine cannot isolate submissions well (see paxoslab doctor)";

/** --exercise takes all arguments after it, the path too. */
function noPath({ exercise, init }: GradeFlags): string {
  const command = `paxoslab grade ${init === undefined ? "submissions" : `--init ${init} FOLDER`}`;
  const taken = exercise === undefined ? "" : `, before --exercise, which takes every word behind it`;
  return `Name the folder${taken}: ${command} --exercise acceptor.`;
}

const examples = `
From a folder of submissions to grades:
  paxoslab grade submissions --exercise acceptor --format html --out grades    then open grades/index.html
  paxoslab grade submissions --exercise acceptor --format csv --out grades.csv
  paxoslab grade submissions --exercise acceptor --format moodle --out grades.csv --roster class.csv
  paxoslab grade submissions --course course.yaml --format html --out grades
  paxoslab grade --from new.json --compare old.json    what a regrade has changed

The name of a folder or file is the name of the student. acceptor.ts counts, or what looks most like it: the report says
what was read. After an interruption, the same command with the same --out continues. For a whole course: paxoslab semester.
`;
