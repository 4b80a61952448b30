import { readdirSync, readFileSync } from "node:fs";

/** Only Linux reports the time of other processes without a tool. */
export const countsChildren = process.platform === "linux";

let [lastTicks, totalTicks] = [0, 0];

/**
 * The CPU seconds that this process and its descendants have used so far. A descendant that is killed together with its
 * parent takes its time with it, so it counts only up to the last call: call this often while such processes run.
 */
export function cpuSeconds(): number {
  if (!countsChildren) {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e6;
  }
  const ticks = ticksOfTree(String(process.pid));
  totalTicks += Math.max(0, ticks - lastTicks);
  lastTicks = ticks;
  return totalTicks / ticksPerSecond;
}

/** `USER_HZ`, the unit of the times in `/proc`. */
const ticksPerSecond = 100;

function ticksOfTree(pid: string): number {
  // The program's name may contain spaces. The fields are utime, stime, cutime and cstime: see proc_pid_stat(5).
  const fields = unlessEnded(() => readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").at(-1)!.split(" "));
  const children = unlessEnded(() => readdirSync(`/proc/${pid}/task`)).flatMap((thread) =>
    unlessEnded(() => readFileSync(`/proc/${pid}/task/${thread}/children`, "utf8").match(/\d+/g) ?? []),
  );
  return [...fields.slice(11, 15).map(Number), ...children.map(ticksOfTree)].reduce((a, b) => a + b, 0);
}

/** A process or thread can end while its files are being read. */
function unlessEnded(read: () => readonly string[]): readonly string[] {
  try {
    return read();
  } catch (error) {
    if (/^(?:ENOENT|ESRCH)$/.test((error as NodeJS.ErrnoException).code ?? "")) return [];
    throw error;
  }
}
