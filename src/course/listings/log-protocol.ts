/** Turns a class with the messages of lesson 05 into a protocol that can be narrated and drawn. */
import {
  formatBallot,
  formatData,
  majority,
  nodes,
  protocolOf,
  type LogSheetLens,
  type Phrasebook,
  type Picture,
  type ProcessTypes,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { listedLogLens } from "../../figures/sheet/index.ts";
import { formatList } from "../../text/index.ts";
import type { ProcessClass } from "./class-source.ts";
import type { MultiPaxos } from "./log-program.ts";
import { commandInWords, type LogHabits } from "./log-runs.ts";

export type ListedLog = ProcessTypes<MultiPaxos>;
type Entry = ListedLog["decision"];

const quoted = (value: unknown): string => formatData(commandInWords(value));
const placed = ({ slot, value }: Entry): string => `${quoted(value)} in slot ${slot}`;
const listed = (entries: readonly Entry[], none: string): string => formatList(entries.map(placed)) || none;

/** A noun for a message, and a verb for sending it. */
function wordsFor(message: ListedLog["message"]): readonly [string, string] {
  const ballot = "ballot" in message ? `ballot ${formatBallot(message.ballot)}` : "";
  const both = (noun: string, verb: string, rest: string) => [`${noun} ${rest}`, `${verb} ${rest}`] as const;
  switch (message.kind) {
    case "prepare":
      return both("the prepare for", "prepares", `${ballot} from slot ${message.first}`);
    case "promise":
      return both("the promise for", "promises", `${ballot} (reporting ${listed(message.votes, "no vote")})`);
    case "accept":
      return both("the request to accept", "proposes", `${placed(message)} at ${ballot}`);
    case "accepted":
      return both("the acceptance of", "accepts", `${placed(message)} at ${ballot}`);
    case "heartbeat":
      return both("the heartbeat with", "announces", `commit index ${message.commitIndex} at ${ballot}`);
    case "fetch":
      return both("the request for", "asks for", `the entries from slot ${message.first}`);
    case "entries":
      return both("the reply with", "replies with", listed(message.entries, "no entries"));
    default:
      return [formatData(message), `sends ${formatData(message)}`];
  }
}

const phrases: Partial<Phrasebook<ListedLog>> = {
  letter: (message) => wordsFor(message)[0],
  act: (message) => wordsFor(message)[1],
  occasion: (kind, node) => (kind === "timeout" ? `${node} times out` : `A client sends ${node} a command`),
  decision: (entry) => `applies ${placed(entry)}`,
};

export function listedLogSheet(
  n: number,
  isChosenBy: LogSheetLens<unknown, unknown>["isChosenBy"] = (voters) =>
    majority(nodes(n)).isPhase2Quorum(voters),
): LogSheetLens<unknown, unknown> {
  const lens = listedLogLens({ voters: nodes(n), isChosenBy });
  const named = <T extends object>(part: T): T =>
    "value" in part ? { ...part, value: commandInWords(part.value) } : part;
  return {
    ...lens,
    read: (message) =>
      lens
        .read(message)
        .map((act) => (act.kind === "promise" ? { ...act, votes: act.votes.map(named) } : named(act))),
    applied: (decision) => named(decision as Entry),
  };
}

/** The picture has only a sheet, since an attack shows no stage. */
export function logProtocol(habits: LogHabits, Class: ProcessClass, n: number): Protocol<ProtocolTypes> {
  const protocol = protocolOf(Class, n) as unknown as Protocol<ListedLog>;
  const picture: Picture<ListedLog> = {
    disk: () => ({}),
    memory: () => ({}),
    face: ({ kind }) => ({ word: kind, glyphs: [] }),
    logSheet: listedLogSheet(n, (voters) => habits.isChosenBy(n, voters)),
  };
  const narrated = habits.missing.length > 0 ? protocol : { ...protocol, phrases: { ...phrases, picture } };
  return narrated;
}
