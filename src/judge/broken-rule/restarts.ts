/** Whether a restart explains why a server contradicts itself. */
import { sameData } from "../../protocols/core/index.ts";
import type { Deed } from "../../figures/sheet/index.ts";
import { fieldOf, label, partsOf } from "./data.ts";
import type { FailedRun } from "./diagnosis.ts";
import type { ReadRun } from "./reading.ts";

/** The position of a restart between two deeds of a server, unless the server still remembered the earlier deed after it. */
export function restartToBlame(
  earlier: Deed,
  later: Pick<Deed, "node" | "at">,
  run: ReadRun,
  failed: FailedRun,
): number | undefined {
  const restart = run.restartBetween(earlier, later);
  if (restart === undefined || (earlier.kind !== "promise" && earlier.kind !== "vote")) return restart;
  const state = failed.steps?.find(({ event }) => event === restart)?.transition.state;
  const parts = partsOf(state ?? fieldOf(run.events[restart], "persisted"));
  const isRemembered = parts.some(({ data, key, parent }) => {
    if (!sameData(data, run.heads[earlier.column]!.ballot)) return false;
    if (earlier.kind === "promise") return /promis/i.test(key);
    const siblings = parts.filter((part) => part.parent === parent);
    return !/promis/i.test(key) && siblings.some((part) => label(part.data) === earlier.value);
  });
  return isRemembered ? restartToBlame({ ...earlier, at: restart + 1 }, later, run, failed) : restart;
}

export function restartText(earlier: Deed, restart: number, { trace, stepOf }: FailedRun): string {
  const step = stepOf(earlier.at);
  const isWritten = trace.events.some(
    ({ kind }, at) => kind === "persist" && at < earlier.at && stepOf(at) === step,
  );
  const isUnwritten = (earlier.kind === "promise" || earlier.kind === "vote") && !isWritten;
  return (
    ` It restarted in between, in step ${stepOf(restart)}.` +
    (isUnwritten ? ` Nothing was written to disk in step ${step} before its message left.` : "")
  );
}
