import { spawn, type ChildProcess } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { program } from "../../support/program.ts";

export interface Ran {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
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
    return readdirSync("/proc").filter((id) => {
      if (!/^\d+$/.test(id)) return false;
      try {
        return readFileSync(`/proc/${id}/environ`, "utf8").includes(`TMPDIR=${this.folder}`);
      } catch {
        return false;
      }
    });
  }

  isSomePaused(): boolean {
    return this.alive().some((id) => {
      const stat = existsSync(`/proc/${id}/stat`) ? readFileSync(`/proc/${id}/stat`, "utf8") : "";
      return stat.includes(") T ");
    });
  }

  end(): void {
    rmSync(this.folder, { recursive: true });
  }
}
