import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { join } from "node:path";

/** `paxoslab workshop` in a process of its own. */
export interface RunningRoom {
  readonly address: string;
  readonly port: number;
  readonly code: string;
  readonly instructorKey: string;
  /** How much time of the processor it has taken, in seconds; only Linux tells. */
  processorTime(): number;
  /** As `kill -9`. */
  kill(): void;
}

const command = join(import.meta.dirname, "../../dist/cli/bin.js");

export async function startRoom(
  data: string,
  port: number,
  ...flags: readonly string[]
): Promise<RunningRoom> {
  const args = [command, "workshop", "--host", "127.0.0.1", "--port", String(port), "--data", data];
  const child = spawn(process.execPath, [...args, ...flags], { stdio: ["ignore", "pipe", "inherit"] });
  const found: { address?: string | undefined; code?: string | undefined } = {};
  for await (const line of createInterface({ input: child.stdout })) {
    found.address ??= /^Participants open +(\S+)/.exec(line)?.[1];
    found.code ??= /^and type the code +(\S+)/.exec(line)?.[1];
    const key = /^You open +\S+#(\S+)/.exec(line)?.[1];
    const { address, code } = found;
    if (key === undefined || address === undefined || code === undefined) continue;
    const { port } = new URL(address);
    return {
      address,
      port: Number(port),
      code,
      instructorKey: key,
      processorTime: () => processorTimeOf(child.pid!),
      kill: () => void child.kill("SIGKILL"),
    };
  }
  throw new Error("The workshop ended before it was open.");
}

/** The 14th and 15th field are user and system time, in hundredths of a second. */
function processorTimeOf(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ");
  return (Number(fields[11]) + Number(fields[12])) / 100;
}
