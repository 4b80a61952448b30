import { formatCount } from "../../text/index.ts";
import {
  formatData,
  phrasesOfMessages,
  type ClientCommand,
  type MessageTable,
  type Phrasebook,
} from "../core/index.ts";
import { describeAnswer } from "../core/parts.ts";
import { genesisQC, type Block, type QC, type ViewCertificate } from "./blocks.ts";
import type { CatchUp, Decision, Message } from "./messages.ts";
import type { HotStuff } from "./vocabulary.ts";

export const hotStuffMessages: MessageTable<Message> = {
  forward: {
    phase: "other",
    noun: (message) => `the request for ${commands(message.commands)}`,
    verb: (message) => `forwards ${commands(message.commands)}`,
  },
  generic: {
    phase: "phase2",
    part: "question",
    noun: (message) => `the proposal of ${block(message.block)} (${commands(message.block.commands)})`,
    verb: ({ block, entry }) => `proposes ${described(block)}${viewProof("with", entry)}`,
  },
  vote: {
    phase: "phase2",
    part: "answer",
    noun: (message, name) => `${name(message.signature.signer)}’s vote for ${block(message)}`,
    verb: (message) => `votes for ${block(message)}`,
  },
  "new-view": {
    phase: "phase1",
    noun: ({ signature, view, justify }, name) =>
      `${name(signature.signer)}’s new-view message for view ${view} (with ${certificate(justify)})`,
    verb: ({ view, justify }) => `sends a new-view message for view ${view} with ${certificate(justify)}`,
  },
  reply: {
    phase: "decision",
    noun: ({ signature, client, result }, name) =>
      `${name(signature.signer)}’s reply to client ${client} (${formatData(result)})`,
    verb: describeAnswer,
  },
  "catch-up": {
    noun: (message) => `a catch-up message (with ${proof(message)})`,
    verb: (message) => `sends a catch-up message with ${proof(message)}`,
  },
  missing: {
    part: "question",
    noun: ({ from }) => `the request for the blocks from height ${from} onwards`,
    verb: ({ from }) => `asks for the blocks from height ${from} onwards`,
  },
  blocks: {
    part: "answer",
    noun: ({ blocks }) => `the missing blocks (${list(blocks.map(block), "blocks")})`,
    verb: ({ blocks }) => `sends ${list(blocks.map(block), "blocks")}`,
  },
};

/** The phrasebook of HotStuff. */
export const hotStuffPhrases: Phrasebook<HotStuff> = {
  label,
  ...phrasesOfMessages(hotStuffMessages),
  wish: ({ command }) => `for ${formatData(command)}`,
  decision,
  card: {
    disk: (disk) => ({
      "voted in": disk === null || disk.vheight === 0 ? "no view" : `view ${disk.vheight}`,
      "locked on": disk === null || disk.lockedQC.view === genesisQC.view ? "nothing" : block(disk.lockedQC),
      "highest certificate":
        disk === null || disk.genericQC.view === genesisQC.view ? "none" : block(disk.genericQC),
    }),
    memory(state) {
      // The faulty leader in the model has a different kind of state.
      if (!("replica" in state)) return { role: "lies" };
      const { next } = state.replica;
      return { executed: next === 0 ? "nothing" : formatCount(next, "block") };
    },
  },
};

/** For a faulty leader that begins views at will, and sends blocks unasked in order to reveal their certificate. */
export const forkPhrases: Phrasebook<HotStuff> = {
  ...hotStuffPhrases,
  ...phrasesOfMessages<Message>({
    ...hotStuffMessages,
    generic: {
      ...hotStuffMessages.generic,
      noun: (message) => `${block(message.block)} (${commands(message.block.commands)})`,
      verb: (message) => `proposes ${described(message.block)}`,
    },
    vote: { ...hotStuffMessages.vote, noun: (message) => `a vote for ${block(message)}` },
    blocks: {
      noun: (message) => certificate(message.certificate),
      verb: (message) => `reveals ${certificate(message.certificate)}`,
    },
  }),
};

/** The label of a message's arrow in a diagram. */
function label(message: Message): string {
  switch (message.kind) {
    case "generic": {
      const { view, commands: carried } = message.block;
      return carried.length === 0 ? `block ${view}` : `block ${view}: ${commands(carried)}`;
    }
    case "vote":
      return `vote ${message.view}`;
    case "new-view":
      return `ready for view ${message.view}`;
    case "forward":
      return `asks for ${commands(message.commands)}`;
    default:
      return message.kind;
  }
}

function decision(decision: Decision): string {
  switch (decision.kind) {
    case "applied":
      return `executes ${block(decision)} (${commands(decision.executed)})`;
    case "answered":
      return `accepts the result ${formatData(decision.result)} for client ${decision.client}`;
  }
}

/** A block is named after its view. */
const block = ({ view }: { readonly view: number }): string => `block ${view}`;

const described = ({ view, commands: list, justify }: Block): string =>
  `block ${view} (${commands(list)}) on top of ${justify.view === genesisQC.view ? "genesis" : `block ${justify.view}`}`;

const certificate = (qc: QC): string =>
  qc.view === genesisQC.view ? "no certificate" : `the certificate of block ${qc.view}`;

const viewProof = (conjunction: string, entry: ViewCertificate | null): string =>
  entry === null ? "" : ` ${conjunction} proof that view ${entry.view} has begun`;

const proof = ({ justify, entry }: CatchUp): string => certificate(justify) + viewProof("and", entry);

const commands = (all: readonly ClientCommand[]): string =>
  all.length === 0
    ? "no commands"
    : list(
        all.map(({ command }) => formatData(command)),
        "commands",
      );

const list = (items: readonly string[], noun: string): string =>
  items.length > 3 ? `${items.length} ${noun}` : items.join(", ");
