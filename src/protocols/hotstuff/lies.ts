import type { Lies } from "../byzantine/behaviour.ts";
import { signatures } from "../byzantine/signatures.ts";
import type { NodeId } from "../core/index.ts";
import { genesisQC, type Block, type QC, type SealedRequest } from "./blocks.ts";
import { signedReply, signNewView, signVote } from "./certificates.ts";
import type { Message } from "./messages.ts";

/** The ways in which a faulty leader can falsify its block. */
export type BlockLie =
  /** A different block with the same parent. */
  | "another block"
  /** A block, and new-view messages, that ignore the latest QCs. */
  | "an old certificate"
  /** A block with a forged QC. */
  | "a made-up certificate"
  /** A block that repeats the last known command under a new sequence number, which its client has not signed. */
  | "a made-up command";

const signing = { authentication: signatures };

/** The lies of HotStuff, for a group of this many nodes. */
export function hotStuffLies<C, R>(about: BlockLie, nodes: number): Lies<Message<C, R>> {
  return {
    reach: 64,
    alternative(message, known, self) {
      switch (message.kind) {
        case "generic":
          return { ...message, block: otherBlock(about, message.block, known, { self, nodes }) };
        case "new-view":
          return about === "an old certificate" ? { ...message, justify: genesisQC } : null;
        case "reply": {
          const { client, sequence } = message;
          return signedReply(self, { client, sequence, result: "a lie" as R }, signing);
        }
        default:
          return null;
      }
    },
    inNameOf(message, victim) {
      if (!("signature" in message)) return null;
      return { ...message, signature: { ...message.signature, signer: victim } };
    },
    inRound(message, by, self) {
      switch (message.kind) {
        case "generic":
          return { ...message, block: { ...message.block, view: message.block.view + by } };
        case "vote":
          return signVote(self, message.view + by, message.block, signing);
        case "new-view":
          return signNewView(self, message.view + by, message.justify, signing);
        default:
          return null;
      }
    },
  };
}

function otherBlock<C, R>(
  about: BlockLie,
  block: Block<C>,
  known: readonly Message<C, R>[],
  { self, nodes }: { readonly self: NodeId; readonly nodes: number },
): Block<C> {
  switch (about) {
    case "another block":
      return { ...block, commands: block.commands.length > 0 ? [] : commandsHeard(known).slice(-1) };
    case "an old certificate":
      return { ...block, justify: older(block, known) };
    case "a made-up certificate":
      return { ...block, commands: [], justify: forgeQC(block, older(block, known), self, nodes) };
    case "a made-up command":
      return { ...block, commands: [...block.commands, ...commandsHeard(known).slice(-1).map(onceMore)] };
  }
}

function commandsHeard<C, R>(known: readonly Message<C, R>[]): readonly SealedRequest<C>[] {
  return known.flatMap((message) => (message.kind === "forward" ? message.commands : []));
}

const onceMore = <C>(request: SealedRequest<C>): SealedRequest<C> => ({
  ...request,
  sequence: request.sequence + 1,
});

/** A QC that is one to three steps below the highest that the node remembers, depending on the view. */
function older<C, R>({ view, justify }: Block<C>, known: readonly Message<C, R>[]): QC {
  const heard = known.flatMap((message) => (message.kind === "generic" ? [message.block.justify] : []));
  const views = new Map([...heard, justify].map((qc) => [qc.view, qc]));
  const highestFirst = [...views.values()].sort((a, b) => b.view - a.view);
  return highestFirst[1 + (view % 3)] ?? genesisQC;
}

/** Forges a QC for an old block. It names the right signers, but every signature is the faulty node's own. */
function forgeQC<C>({ view }: Block<C>, { block }: QC, self: NodeId, nodes: number): QC {
  const { seal } = signVote(self, view - 1, block, signing).signature;
  const votes = Array.from({ length: nodes }, (_, signer) => ({ signer, seal }));
  return { view: view - 1, block, signatures: votes };
}
