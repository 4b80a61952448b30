import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { program } from "../../support/program.ts";

/** The command as the instructor starts it, so that it can be killed like one. */
export class Server {
  readonly #folder: string;
  #process: ChildProcess | undefined;
  address = "";
  code = "";
  instructor = "";

  constructor(folder: string) {
    this.#folder = folder;
  }

  async start(...flags: readonly string[]): Promise<void> {
    const given = ["workshop", "--data", join(this.#folder, "room"), ...flags];
    const child = spawn(process.execPath, [program, ...given], { stdio: ["ignore", "pipe", "inherit"] });
    this.#process = child;
    let said = "";
    for await (const part of child.stdout.setEncoding("utf8")) {
      said += part as string;
      if (said.includes("Press Ctrl-C")) break;
    }
    [this.address = "", this.instructor = ""] = said.match(/http\S+/g) ?? [];
    this.code = /type the code +(\S+)/.exec(said)?.[1] ?? `The command has said: ${said}`;
  }

  async kill(): Promise<void> {
    if (this.#process === undefined || this.#process.exitCode !== null || this.#process.killed) return;
    this.#process.kill("SIGKILL");
    await once(this.#process, "exit");
  }
}
