import {
  formatBallot,
  itemsFrom,
  type NodeId,
  type Phrasebook,
  type Glyph,
  type Glyphs,
  type LogBox,
  type Picture,
  type QuorumSystem,
} from "../../../protocols/core/index.ts";
import {
  logEventIn,
  logOnDisk,
  multiPaxosPhrases,
  multiPaxosPicture,
  multiPaxosSheet,
  type Proposal,
  type Role,
  type SlotProposal,
  type Value,
} from "../../../protocols/multi-paxos/index.ts";
import type { LedgerCommand } from "../../../protocols/services/index.ts";
import type { Run } from "../../../engine/sim/index.ts";
import type { WardLog } from "./ward-log.ts";

type Message = WardLog["message"];

/** A Multi-Paxos phrasebook that names ledger commands, as in "proposes pay 80 in slot 2". */
export const wardLogPhrases = {
  label,
  letter: (message, name) => {
    if (message.kind === "promise") return `a promise (${formatReports(message.accepted)})`;
    if (message.kind === "accept")
      return `the request to accept ${slotInWords(message.value)} in slot ${message.slot}`;
    if (message.kind === "forward") return `a forwarded request to ${formatCommands(message.commands)}`;
    return multiPaxosPhrases.letter(message, name);
  },
  act: (message, name) => {
    if (message.kind === "promise")
      return `promises ballot ${formatBallot(message.ballot)} (${formatReports(message.accepted)})`;
    if (message.kind === "accept") return `proposes ${slotInWords(message.value)} in slot ${message.slot}`;
    if (message.kind === "forward") return `forwards the request to ${formatCommands(message.commands)}`;
    if (message.kind === "accepted") return `accepts the proposal in slot ${message.slot}`;
    return multiPaxosPhrases.act(message, name);
  },
  wish: (request, name) =>
    request.kind === "execute"
      ? `to ${commandInWords(request.command)} (client ${request.client})`
      : multiPaxosPhrases.wish(request, name),
  decision: (decision, name) =>
    decision.kind === "applied"
      ? `applies slot ${decision.slot}: ${slotInWords(decision.value)}`
      : multiPaxosPhrases.decision(decision, name),
  card: {
    disk: (disk: WardLog["persisted"] | null) => {
      if (disk === null) return { promised: "nothing" };
      const { promised, snapshot, chosenBelow } = disk;
      const entries = itemsFrom(disk.log, disk.logStart).map(({ index, item }) => [
        `slot ${index}`,
        index < chosenBelow ? `${slotInWords(item.value)}, chosen` : formatProposal(item),
      ]);
      return {
        promised: formatBallot(promised),
        ...(snapshot.next > 0 && { snapshot: `slots 0 to ${snapshot.next - 1}` }),
        ...Object.fromEntries(entries),
      };
    },
    memory: ({ role, replica }: WardLog["state"]) => ({
      role: describeRole(role),
      "in the fund": `${replica.service["fund"] ?? "nothing"}`,
    }),
  },
} as const satisfies Phrasebook<WardLog> & { readonly card: unknown };

/** The picture of Multi-Paxos with fixed members, which also names ledger commands and shows the fund's balance. */
export function wardLogPicture(quorums: QuorumSystem): Picture<WardLog> {
  const picture: Picture<WardLog> = multiPaxosPicture(() => quorums, slotInWords);
  const plain = (glyphs: Glyphs): Glyphs =>
    Object.fromEntries(Object.entries(glyphs).map(([key, glyph]) => [key, uncoloured(glyph)]));
  return {
    ...picture,
    logSheet: multiPaxosSheet(quorums, slotInWords),
    disk: (...input) => plain(picture.disk(...input)),
    memory(state, self, name) {
      const balance = state.replica.service["fund"];
      return {
        ...(balance !== undefined && { fund: `${balance}` }),
        ...plain(picture.memory(state, self, name)),
      };
    },
    face(...input) {
      const face = picture.face(...input);
      return { ...face, glyphs: face.glyphs.map(uncoloured) };
    },
  };
}

/** A ledger has more commands than there are colours, so its entries take the colours of their ballots, as in its figures. */
function uncoloured(glyph: Glyph): Glyph {
  if (typeof glyph === "string" || "badge" in glyph) return glyph;
  if ("token" in glyph) return [glyph.at, glyph.token].filter(Boolean).join(" ");
  if ("tally" in glyph) return { ...glyph, tally: glyph.tally.map(({ name }) => ({ name })) };
  const asText = ({ value, ...box }: LogBox): LogBox => ({
    ...box,
    ...(value !== undefined && { text: value }),
  });
  return { ...glyph, log: glyph.log.map((box) => box && asText(box)) };
}

function label(message: Message): string {
  switch (message.kind) {
    case "accept":
      return `accept ${message.slot}: ${slotInWords(message.value)}`;
    case "accepted":
      return `accepted ${message.slot}`;
    case "prepare":
    case "promise":
      return `${message.kind} ${formatBallot(message.ballot)}`;
    default:
      return message.kind;
  }
}

const formatCommands = (commands: readonly { readonly command: LedgerCommand }[]): string =>
  commands.map(({ command }) => commandInWords(command)).join(", ");

const formatProposal = ({ ballot, value }: Proposal<LedgerCommand>): string =>
  `${slotInWords(value)} at ${formatBallot(ballot)}`;

const formatReports = (accepted: readonly SlotProposal<LedgerCommand>[]): string =>
  accepted.length === 0
    ? "nothing to report"
    : `reporting ${accepted.map(({ slot, value }) => `${slotInWords(value)} in slot ${slot}`).join(", ")}`;

function describeRole(role: Role): string {
  switch (role.kind) {
    case "following":
      return role.leader === null ? "" : `follows ${formatBallot(role.leader)}`;
    case "campaigning":
      return `waits for promises for ${formatBallot(role.ballot)}`;
    case "leading":
      return `leads ${formatBallot(role.ballot)}`;
  }
}

/** Formats a command: "open 500", "pay 80". */
export function commandInWords(command: LedgerCommand): string {
  if (!("amount" in command)) return command.kind;
  return `${command.kind === "open" ? "open" : "pay"} ${command.amount}`;
}

/** Formats the value in a slot: "pay 80", "no-op". */
export const slotInWords = (value: Value<LedgerCommand>): string =>
  value.kind === "commands"
    ? value.commands.map(({ command }) => commandInWords(command)).join(", ")
    : value.kind;

/**
 * A table row for each slot that the node applied: what the slot holds, and which of its commands were
 * executed.
 */
export function executedBy(node: NodeId, { decisions }: Pick<Run<WardLog>, "decisions">) {
  return decisions.flatMap(({ node: other, decision }) => {
    if (other !== node || decision.kind !== "applied") return [];
    const { slot, value, executed } = decision;
    const commands = value.kind === "commands" ? value.commands : [];
    return [
      {
        slot,
        holds: slotInWords(value),
        "of client": commands.map(({ client }) => client).join(),
        "the ward": executed.map(({ result }) => `executes it: ${result}`).join() || "executes nothing",
      },
    ];
  });
}

/** The figure options for drawing the ledger's log. */
export const wardLogView = {
  see: { disk: logOnDisk, event: logEventIn },
  words: commandInWords,
} as const;
