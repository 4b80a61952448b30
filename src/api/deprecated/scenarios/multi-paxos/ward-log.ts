import { wardLedger, type LedgerCommand } from "../../../../protocols/services/index.ts";
import type { Run } from "../../../../engine/sim/index.ts";
import { commandInWords } from "../../../../course/scenarios/multi-paxos/ledger-phrases.ts";
import { type WardLog, linearizabilityProblem } from "../../../../course/scenarios/multi-paxos/ward-log.ts";

/** Applies the commands to an empty ledger, and returns their results and the fund's final balance. */
export function keepBook(...commands: readonly LedgerCommand[]): {
  readonly heard: string;
  readonly results: string;
  readonly left: number | undefined;
} {
  let ledger = wardLedger.initial;
  const results = commands.map((command) => {
    const { state, result } = wardLedger.apply(ledger, command);
    ledger = state;
    return result;
  });
  return {
    heard: commands.map(commandInWords).join(", "),
    results: results.join(", "),
    left: ledger["fund"],
  };
}

/** Formats a command briefly enough for a figure's cell: `open 500`, `pay 20`. */
export function describeLedgerCommand(command: LedgerCommand): string {
  if (!("amount" in command)) return command.kind;
  return `${command.kind === "withdraw" ? "pay" : command.kind} ${command.amount}`;
}

/** The violated property, or why the history is not linearizable. Null if the run was correct. */
export function findProblem(run: Run<WardLog>): string | null {
  const { violation } = run;
  return violation === null ? linearizabilityProblem(run) : `${violation.property}: ${violation.problem}`;
}
