import * as v from "valibot";
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { open, type FileHandle } from "node:fs/promises";
import { catalogue } from "../../judge/core/index.ts";
import { fileLimits, readBytes, SerialQueue, retryWhileLocked } from "../../platform/files/index.ts";
import { version } from "../../platform/runtime/index.ts";
import type { Graded, Submission } from "../graders.ts";
import type { Isolation } from "../isolation.ts";
import { judged } from "./schema.ts";

/** The verdict file cannot be written, for example because the disk is full. Its earlier lines stay valid. */
export class VerdictsNotWritten extends Error {
  override readonly name = "VerdictsNotWritten";
}

type StoredVerdict = Pick<Graded, "verdict" | "isolation">;

/** Stores each verdict as one line, so that an interrupted run can continue. Incomplete lines are ignored. */
export class VerdictFile {
  readonly #known: ReadonlyMap<string, StoredVerdict>;
  /** The class seed of the previous run, or null if the file is new. */
  readonly seed: number | null;
  readonly #file: FileHandle | null;
  /** Serialises appends, which could otherwise interleave. */
  readonly #writing = new SerialQueue();

  private constructor(lines: readonly Line[], file: FileHandle | null, borrowed: readonly Line[] = []) {
    this.#known = new Map(
      [...borrowed, ...lines].flatMap(([key, value]) => (typeof value === "number" ? [] : [[key, value]])),
    );
    this.seed = lines.map(([, value]) => value).findLast((value) => typeof value === "number") ?? null;
    this.#file = file;
  }

  /**
   * @param path null to store nothing.
   * @param others the files of other runs, whose verdicts are reused.
   */
  static async open(path: string | null, others: readonly string[] = []): Promise<VerdictFile> {
    if (path === null) return new VerdictFile([], null);
    const borrowed: (readonly Line[])[] = [];
    for (const other of others) if (other !== path) borrowed.push(linesOf(await textAt(other)));
    const text = await textAt(path);
    const file = await retryWhileLocked(() => open(path, "a"));
    // Ends an incomplete line that an interrupted run may have left.
    try {
      if (text !== "" && !text.endsWith("\n")) await file.appendFile("\n");
    } catch (error) {
      await file.close();
      throw error;
    }
    return new VerdictFile(linesOf(text), file, borrowed.flat());
  }

  /** Records the class seed for the verdicts that follow. */
  async begin(seed: number): Promise<void> {
    if (this.seed !== seed) await this.#append([seedMark, seed]);
  }

  known(key: string): StoredVerdict | undefined {
    const stored = this.#known.get(key);
    return stored?.verdict.rule === undefined ? undefined : stored;
  }

  /** Resolves when the verdict is on disk. @throws VerdictsNotWritten */
  async note(key: string, { verdict, isolation }: Graded): Promise<void> {
    await this.#append([key, { verdict, isolation }]);
  }

  async close(): Promise<void> {
    await this.#writing.run(async () => this.#file?.close());
  }

  async #append(line: readonly unknown[]): Promise<void> {
    const file = this.#file;
    if (file === null) return;
    await this.#writing.run(async () => {
      try {
        await file.appendFile(`${JSON.stringify(line)}\n`);
        await file.datasync();
      } catch (error) {
        throw new VerdictsNotWritten("The verdict file cannot be written.", { cause: error });
      }
    });
  }
}

/** A hash of everything that the verdict depends on. */
export function keyOf({ exercise, text, seed }: Submission, isolation: Isolation): string {
  // A custom exercise's judge can change between runs, so its script is part of the key.
  const script = catalogue.find(({ slug }) => slug === exercise)?.packed?.script;
  const all = [version, isolation.kind, exercise, seed, text, ...(script === undefined ? [] : [script])];
  return createHash("sha256").update(JSON.stringify(all)).digest("hex");
}

const seedMark = "seed of the class";
const lineSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.union([
    v.strictTuple([v.literal(seedMark), v.number()]),
    v.strictTuple([v.string(), v.looseObject(judged)]),
  ]),
);

type Line = v.InferOutput<typeof lineSchema>;

const textAt = async (path: string): Promise<string> =>
  existsSync(path) ? String(await readBytes(path, fileLimits.cache)) : "";

const linesOf = (text: string): readonly Line[] => text.split("\n").flatMap(lineOf);

function lineOf(text: string): readonly Line[] {
  const { success, output } = v.safeParse(lineSchema, text);
  return success ? [output] : [];
}
