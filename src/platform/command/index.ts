/** What every command shares: errors, exit codes, the values of options, output files and the terminal. */
export { exitCodes, exitCode } from "./exit-codes.ts";
export {
  CliError,
  warn,
  badUsage,
  cannotBeWritten,
  report,
  cannotBeRead,
  requireCompleteInstallation,
  writtenPath,
} from "./errors.ts";
export {
  parsePort,
  parseAmount,
  parseCount,
  parsePositive,
  parseJobs,
  parseShard,
  expandPatterns,
  adviceIfSplit,
  quoteListsAdvice,
  type Shard,
} from "./arguments.ts";
export { requireHtmlExtension, requireWritable, writeOutputFile } from "./output-files.ts";
export { rejectOverwriting } from "./overwriting.ts";
export { ProgressLine, stopOnSignal } from "./terminal.ts";
export { courseFileOf } from "./course-file.ts";
