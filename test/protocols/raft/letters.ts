import { nodes, type NodeId, type Protocol } from "../../../src/protocols/core/index.ts";
import {
  appended,
  blank,
  emptyLog,
  raft,
  type Configuration,
  type PersistentState,
  type Entry,
  type Log,
  type Raft,
} from "../../../src/protocols/raft/index.ts";
import { letters, clientCommand } from "../letters.ts";

/** Commands are letters, and the service is the text they make. */
export type Letters = Raft<string, string, string>;

export type LetterRules = NonNullable<Configuration<string, string, string>["rules"]>;

export const lettersOn = (
  count: number,
  options: Partial<Configuration<string, string, string>> = {},
): Protocol<Letters> => raft({ members: nodes(count), service: letters, ...options });

/** `a1` is the letter a as a leader of term 1 put it into its log, `-2` the no-op of term 2. */
export function entry(text: string): Entry<string> {
  const [letter, term] = [text.charAt(0), Number(text.slice(1))];
  return {
    term,
    content: letter === "-" ? { kind: "no-op" } : { kind: "command", ...clientCommand(letter) },
  };
}

export function log(...entries: readonly string[]): Log<string> {
  return entries.reduce<Log<string>>((longer, text) => appended(longer, entry(text)), emptyLog);
}

/** What one of three servers has on disk. */
export function disk(
  currentTerm: number,
  votedFor: NodeId | null,
  ...entries: readonly string[]
): PersistentState<string, string, string> {
  return { currentTerm, votedFor, log: log(...entries), snapshot: blank(letters, nodes(3)) };
}
