/** Exit codes that every command shares. */
export const exitCode = { ok: 0, badUsage: 2, bug: 70, interrupted: 130 } as const;

/**
 * Maps the name of each outcome to its exit code and its description in the help. If two outcomes share a code, only one of
 * them has a description.
 */
type Table = Readonly<Record<string, readonly [code: number, meaning?: string]>>;

export type ExitCodes<T extends Table> = typeof exitCode & { readonly [Name in keyof T]: T[Name][0] } & {
  /** The list of exit codes that ends the command's help. */
  readonly inHelp: string;
};

/** The exit codes of one command, together with the shared ones. */
export function exitCodes<const T extends Table>(table: T, heading = "Exit codes"): ExitCodes<T> {
  const entries = Object.entries<Table[string]>(table);
  const lines = [
    ...entries.map(([, entry]) => entry),
    [exitCode.badUsage, "invalid arguments or options"] as const,
  ]
    .filter(([, meaning]) => meaning !== undefined)
    .sort(([a], [b]) => a - b)
    .map(([code, meaning = ""]) => `${String(code).padStart(5)}  ${meaning.replaceAll("\n", "\n       ")}`);
  const own = Object.fromEntries(entries.map(([name, [code]]) => [name, code]));
  return { ...exitCode, ...own, inHelp: `\n${heading}:\n${lines.join("\n")}` } as unknown as ExitCodes<T>;
}
