import { commands, filesWith, mistakes, processTree, runOn } from "../test/cli/e2e/bad-steps/table.ts";
import { megabytes } from "./memory.ts";
import { allOrFirst } from "./size.ts";

/** Runs every bad step with every command, and prints the time, the peak memory of all its processes, and the message. */
export async function badSteps(): Promise<void> {
  for (const [mistake, code] of allOrFirst(Object.entries(mistakes))) {
    console.log(`A step that ${mistake}`);
    for (const [name, command] of Object.entries(commands)) {
      let peak = 0;
      let sampling: NodeJS.Timeout | undefined;
      const ran = await runOn(filesWith(code), command, (pid) => {
        sampling = setInterval(() => {
          const sizes = [...processTree(pid).values()];
          peak = Math.max(
            peak,
            sizes.reduce((sum, bytes) => sum + bytes, 0),
          );
        }, 25);
      });
      clearInterval(sampling);
      const [message = "no fault"] =
        /(?:Server|Node) \d+ failed.*|counter .* at node.*/.exec(ran.output) ?? [];
      const shown = message.length > 240 ? `${message.slice(0, 110)} … ${message.slice(-120)}` : message;
      console.log(
        `  ${name}: exit code ${ran.code}, ${ran.seconds.toFixed(1)} s, ${megabytes(peak)}. ${shown}`,
      );
    }
  }
}
