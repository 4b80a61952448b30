import { InvalidArgumentError, type Command } from "commander";
import type { QuestionName } from "../exam/index.ts";
import { adviceIfSplit } from "../../platform/command/index.ts";
import { formatList } from "../../text/index.ts";
import type { ExamFlags } from "./exam/run.ts";
import { examExitCode } from "./exit-codes.ts";

const maxPapers = 1_000;
const maxSeedLength = 200;
const maxTitleLength = 80;
const maxDateLength = 60;

/** In the order in which they appear on a paper. */
const topics: Readonly<Record<QuestionName, string>> = {
  chosen: "when a value is chosen (lesson 02)",
  adopt: "what a new proposer may propose (lesson 02)",
  crash: "what must survive a crash (lesson 03)",
  takeover: "what a new Multi-Paxos leader proposes (lesson 05)",
  election: "who can win a Raft election, and which entries are safe (optional lesson 10)",
  reading: "what a linearizable read may return (optional lesson 07b)",
};
const names = Object.keys(topics) as QuestionName[];
/** A new question must not join these, or an existing command with its seed would print different papers. */
const core: readonly QuestionName[] = ["chosen", "adopt", "crash", "takeover"];

/** Declares `paxoslab exam`, which writes a different paper for every student. */
export function addExamCommand(program: Command): void {
  const list = Object.entries({ ...topics, core: `${formatList(core)}, which need only the core lessons` })
    .map(([name, topic]) => `  ${name.padEnd(9)} ${topic}\n`)
    .join("");
  program
    .command("exam")
    .description("write a different exam paper for every student, and the key")
    .requiredOption("--papers <n>", `number of papers, up to ${maxPapers}`, parsePapers)
    .option("--questions <a,b,…>", "the questions to ask (default: core)", parseQuestions)
    .option(
      "--title <text>",
      `the course's title, up to ${maxTitleLength} characters (default: Consensus)`,
      lineOf(maxTitleLength),
    )
    .option(
      "--date <text>",
      `the date as it is to be printed, up to ${maxDateLength} characters (default: a blank)`,
      lineOf(maxDateLength),
    )
    .option(
      "--seed <text>",
      "draw the papers of an earlier exam again (default: a new secret)",
      lineOf(maxSeedLength),
    )
    .option("--out <folder>", "where to write papers.html and key.html", "exam")
    .addHelpText("after", `\nQuestions:\n${list}${examExitCode.inHelp}`)
    .action(async (flags: Omit<ExamFlags, "questions"> & Partial<ExamFlags>) => {
      const { writeExam } = await import("./exam/run.ts");
      await writeExam({ questions: core, ...flags });
    });
}

function parsePapers(text: string): number {
  const papers = Number(text);
  if (!/^\d+$/.test(text) || papers < 1 || papers > maxPapers)
    throw new InvalidArgumentError(`Expected a whole number from 1 to ${maxPapers}.`);
  return papers;
}

function parseQuestions(text: string): readonly QuestionName[] {
  const asked = text
    .split(",")
    .map((name) => name.trim().toLowerCase())
    .flatMap((name) => (name === "core" ? core : name));
  const unknown = asked.find((name) => !Object.hasOwn(topics, name));
  if (unknown !== undefined) {
    throw new InvalidArgumentError(
      `Expected core or some of ${formatList(names)}, separated by commas.${adviceIfSplit(unknown)}`,
    );
  }
  return names.filter((name) => asked.includes(name));
}

/** The text may be typed in again from a printed key, which shows neither outer spaces nor how an accent was encoded. */
const lineOf =
  (maxLength: number) =>
  (text: string): string => {
    const line = text.trim().normalize();
    if (line === "" || line.length > maxLength || /\p{Cc}/u.test(line))
      throw new InvalidArgumentError(`Expected one line of 1 to ${maxLength} characters.`);
    return line;
  };
