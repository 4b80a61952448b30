/** How the run of a log is read if its protocol does not say so. */
import { originOf, type Trace } from "../../engine/sim/index.ts";
import { majority, type LogAct, type LogSheetLens, type QuorumSystem } from "../../protocols/core/index.ts";
import { isRecord } from "../../text/index.ts";
import { formatValue, isBallot, kindOf } from "../words.ts";
import { distinct } from "./sheet.ts";

type Lens = LogSheetLens<unknown, unknown>;

/** Reads the messages of lesson 05's class. Its `read` throws a RangeError for a message that has the same kind but other fields. */
export const listedLogLens = ({ voters, isChosenBy }: Pick<Lens, "voters" | "isChosenBy">): Lens => ({
  voters,
  isChosenBy,
  read,
  applied: (decision) =>
    has(decision, "slot", "value") ? (decision as ReturnType<Lens["applied"]>) : undefined,
});

/** Undefined if the run is not one of a log. Unless its protocol declares them, the acceptors are the nodes that are sent a request. */
export function logLensFor(trace: Trace, quorums: QuorumSystem | undefined): Lens | undefined {
  const votersOf = (system: QuorumSystem): Pick<Lens, "voters" | "isChosenBy"> => ({
    voters: system.acceptors,
    isChosenBy: (voters) => system.isPhase2Quorum(voters),
  });
  const declared = originOf(trace)?.protocol.phrases?.picture?.logSheet as Lens | undefined;
  if (declared !== undefined) return { ...declared, ...(quorums && votersOf(quorums)) };
  const requests = trace.events.flatMap((event) =>
    event.kind === "send" && ["prepare", "accept"].includes(kindOf(event.message)) ? event : [],
  );
  if (!requests.some(({ message }) => has(message, "slot") || has(message, "first"))) return undefined;
  const asked = distinct(requests.map(({ to }) => to)).toSorted((a, b) => a - b);
  return listedLogLens(votersOf(quorums ?? majority(asked)));
}

const isIndex = (field: unknown): boolean => Number.isSafeInteger(field) && (field as number) >= 0;

const isValid = {
  ballot: (field: unknown): boolean => typeof field === "number" || isBallot(field),
  first: isIndex,
  slot: isIndex,
  commitIndex: isIndex,
  value: (): boolean => true,
  votes: (field: unknown): boolean =>
    Array.isArray(field) && field.every((vote) => has(vote, "slot", "ballot", "value")),
};
type Field = keyof typeof isValid;

const has = (data: unknown, ...fields: readonly Field[]): boolean =>
  isRecord(data) && fields.every((field) => field in data && isValid[field](data[field]));

const acts = new Map<string, readonly [LogAct["kind"], ...Field[]]>([
  ["prepare", ["ask", "ballot", "first"]],
  ["promise", ["promise", "ballot", "votes"]],
  ["accept", ["propose", "slot", "ballot", "value"]],
  ["accepted", ["vote", "slot", "ballot", "value"]],
  ["heartbeat", ["announce", "ballot", "commitIndex"]],
]);

function read(message: unknown): readonly LogAct[] {
  const [kind, ...fields] = acts.get(kindOf(message)) ?? [];
  if (kind === undefined || !isRecord(message)) return [];
  const missing = fields.find((field) => !has(message, field));
  if (missing === undefined)
    return [{ kind, ...Object.fromEntries(fields.map((field) => [field, message[field]])) } as LogAct];
  // A heartbeat may be a mere sign of life.
  if (kind === "announce") return [];
  const defaults = [...acts].map(([name, [, ...own]]) => `${name} { ${own.join(", ")} }`);
  throw new RangeError(
    `voteSheet: cannot read the message ${formatValue(message, 120)}, because its field "${missing}" is missing or has another type.\n` +
      `The messages of a log are ${defaults.join(", ")}, and a vote in a promise is { slot, ballot, value }.`,
  );
}
