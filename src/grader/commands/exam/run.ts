import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { drawPapers, keyPage, papersPage, type Paper, type QuestionName } from "../../exam/index.ts";
import { version } from "../../../platform/runtime/index.ts";
import { createRandom } from "../../../protocols/core/index.ts";
import { shellArgument } from "../../../text/index.ts";
import {
  cannotBeWritten,
  CliError,
  requireWritable,
  writeOutputFile,
  ProgressLine,
} from "../../../platform/command/index.ts";
import { examExitCode } from "../exit-codes.ts";
import { isGuessable, newSeed } from "./seed.ts";

export interface ExamFlags {
  readonly papers: number;
  readonly questions: readonly QuestionName[];
  readonly title?: string;
  readonly date?: string;
  readonly seed?: string;
  readonly out: string;
}

/** Writes papers.html and key.html, once every key has been confirmed. */
export async function writeExam({
  papers: count,
  questions,
  title,
  date,
  out,
  seed = newSeed(),
}: ExamFlags): Promise<void> {
  const [papersFile, keyFile] = [join(out, "papers.html"), join(out, "key.html")];
  const existing = [papersFile, keyFile].find((file) => existsSync(file));
  if (existing !== undefined) {
    const message = `${existing} already exists. Move the earlier exam away, or choose another folder with --out.`;
    throw new CliError(message, examExitCode.file);
  }
  await mkdir(out, { recursive: true }).catch((error: unknown) => {
    throw cannotBeWritten(out, error, examExitCode.file);
  });
  await requireWritable([papersFile, keyFile], examExitCode.file);

  if (isGuessable(seed)) {
    process.stderr.write(
      "paxoslab: This seed may be easy to guess, and anybody who guesses it can compute the key. For a real exam, leave out --seed.\n",
    );
  }

  const texts = Object.entries({ seed, title, date }).flatMap(([flag, text]) =>
    text === undefined ? [] : `--${flag} ${shellArgument(text)}`,
  );
  const command = `paxoslab exam --papers ${count} --questions ${shellArgument(questions.join(","))} ${texts.join(" ")}`;
  const heading = { title: title ?? "Consensus", date };
  const papers = draw(count, questions, seed, command);
  // Another exam may have been written in the meantime. The key comes first, because it can reproduce the papers.
  const create = async (file: string, text: string): Promise<void> => writeFile(file, text, { flag: "wx" });
  await writeOutputFile(keyFile, keyPage(papers, heading, version, command), examExitCode.file, create);
  await writeOutputFile(papersFile, papersPage(papers, heading), examExitCode.file, create);
}

function draw(
  count: number,
  questions: readonly QuestionName[],
  seed: string,
  command: string,
): readonly Paper[] {
  // With a cryptographic hash, one student's paper reveals nothing about the seed or about another paper.
  const drawn = drawPapers(questions, (paper, name) =>
    createRandom(createHash("sha256").update(`${paper}/${name}/${seed}`).digest().readUInt32BE()),
  );
  const papers: Paper[] = [];
  const progress = new ProgressLine();
  try {
    while (papers.length < count) {
      progress.show(() => `Drawing paper ${papers.length + 1} of ${count}`);
      papers.push(drawn.next().value);
    }
    return papers;
  } catch (error) {
    const message =
      `Paper ${papers.length + 1} could not be drawn, so nothing was written. ${(error as Error).message}\n` +
      `This is a bug in paxoslab. Use another seed, and please report this command: ${command}`;
    throw new CliError(message, examExitCode.bug, { cause: error });
  } finally {
    progress.clear();
  }
}
