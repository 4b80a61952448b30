import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";

const command = join(import.meta.dirname, "../../dist/cli/bin.js");

export interface StartedLab extends AsyncDisposable {
  readonly address: string;
  readonly pid: number;
}

/** A lab in a process of its own, as `npm start` starts it. */
export async function startedLab(work: string): Promise<StartedLab> {
  const args = [command, "lab", "--no-open", "--port", "0", "--work", work];
  const lab = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
  return {
    address: await addressIn(lab.stdout),
    pid: lab.pid!,
    async [Symbol.asyncDispose]() {
      lab.kill("SIGINT");
      await once(lab, "exit");
    },
  };
}

async function addressIn(output: NodeJS.ReadableStream): Promise<string> {
  for await (const line of createInterface({ input: output })) {
    const [address] = /http:\S+/.exec(line) ?? [];
    if (address !== undefined) return address;
  }
  throw new Error("The lab ended before it printed its address.");
}
