import type { Command } from "commander";
import { parseAmount } from "../../platform/command/index.ts";
import { historyExitCode } from "./exit-codes.ts";
import type { HistoryFlags } from "./history/run.ts";

/** Declares `paxoslab history`, the linearizability checker. */
export function addHistoryCommand(program: Command): void {
  program
    .command("history")
    .description("check whether a recorded history is linearizable")
    .argument(
      "<file>",
      "a history from `paxoslab cluster run --history` or Jepsen (EDN), or a log with Jepsen's operations; may be gzipped",
    )
    .option("--spec <file>", "a *.ts file with the sequential specification of the object")
    .option(
      "--initial <value>",
      "the initial value of the register, or of every key, in JSON or EDN (default: nil)",
    )
    .option(
      "--unknown-initial",
      "let the register, or each key, start with any value, as after an earlier test",
    )
    .option(
      "--max-seconds <s>",
      "time limit of the search, in seconds (default: a limit of 5 million steps)",
      parseAmount,
    )
    .option("--html <file>", "draw the minimal counterexample as an HTML page")
    .addHelpText("after", historyExitCode.inHelp)
    .action(async (file: string, flags: HistoryFlags) => {
      const { judgeHistory } = await import("./history/run.ts");
      process.exitCode = await judgeHistory(file, flags);
    });
}
