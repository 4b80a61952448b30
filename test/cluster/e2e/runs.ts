import { spawn, type ChildProcess } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import { program } from "../../support/program.ts";

export interface Ran {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Empty if the process has exited, or belongs to another user. */
function readOfProcess(id: string, file: string): string {
  try {
    return readFileSync(`/proc/${id}/${file}`, "utf8");
  } catch {
    return "";
  }
}

/** Runs `paxoslab cluster run …` in a folder of its own. All that it starts keeps its files there. */
export class ClusterRuns {
  readonly folder = mkdtempSync(join(tmpdir(), "cluster-"));

  start(
    args: readonly string[],
    env: NodeJS.ProcessEnv = {},
  ): { readonly child: ChildProcess; readonly ended: Promise<Ran> } {
    const { folder } = this;
    const child = spawn(process.execPath, [program, "cluster", "run", ...args], {
      cwd: folder,
      env: { ...process.env, TMPDIR: folder, TEMP: folder, TMP: folder, ...env },
    });
    let [out, err] = ["", ""];
    child.stdout.on("data", (text: Buffer) => (out += text.toString()));
    child.stderr.on("data", (text: Buffer) => (err += text.toString()));
    const ended = new Promise<Ran>((resolve) => child.on("close", (code) => resolve({ code, out, err })));
    return { child, ended };
  }

  run(...args: readonly string[]): Promise<Ran> {
    return this.start(args).ended;
  }

  /** The folders of clusters that are still there. */
  remains(): readonly string[] {
    return readdirSync(this.folder).filter((name) => name.startsWith("paxoslab-"));
  }

  /** On Linux: the processes that work in this folder, the paused ones too. */
  alive(): readonly string[] {
    return readdirSync("/proc").filter(
      (id) => /^\d+$/.test(id) && readOfProcess(id, "environ").includes(`TMPDIR=${this.folder}`),
    );
  }

  isSomePaused(): boolean {
    return this.paused().length > 0;
  }

  paused(): readonly number[] {
    return this.#having("stat", ") T ");
  }

  /** On Linux: waits for a process of this folder whose command line contains the text, and returns its id. */
  async started(text: string): Promise<number> {
    await expect.poll(() => this.#having("cmdline", text), { interval: 10 }).not.toEqual([]);
    return this.#having("cmdline", text)[0]!;
  }

  #having(file: string, text: string): readonly number[] {
    return this.alive()
      .filter((id) => readOfProcess(id, file).includes(text))
      .map(Number);
  }

  end(): void {
    rmSync(this.folder, { recursive: true });
  }
}
