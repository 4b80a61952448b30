import type { LedgerCommand, LedgerResult } from "../../../protocols/services/index.ts";

/** The amount by which a command with this result changes the total balance. */
export function growthBy(command: LedgerCommand, result: LedgerResult): number {
  if (result === "refused") return 0;
  if (command.kind === "open" || command.kind === "deposit") return command.amount;
  return command.kind === "withdraw" ? -command.amount : 0;
}
