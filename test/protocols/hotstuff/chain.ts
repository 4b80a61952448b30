import { byzantineGroup, digestOf, signatures } from "../../../src/protocols/byzantine/index.ts";
import { genesisQC, type Block, type QC } from "../../../src/protocols/hotstuff/blocks.ts";
import { sealRequest, signNewView, signVote } from "../../../src/protocols/hotstuff/certificates.ts";
import { hotStuff } from "../../../src/protocols/hotstuff/index.ts";
import { started } from "../driver.ts";
import { letters, clientCommand } from "../letters.ts";

// Replica 0 leads views 1 to 9, and replica 1 the next ten.
export const protocol = hotStuff({ group: byzantineGroup(4), service: letters, tenure: 10 });
export const signer = { authentication: signatures };

export const request = (letter: string) => sealRequest(clientCommand(letter), 2, signer);
export const vote = (from: number, block: Block) => signVote(from, block.view, digestOf(block), signer);
export const newView = (from: number, view: number, justify = genesisQC) =>
  signNewView(from, view, justify, signer);
export const qc = (block: Block, voters = [0, 1, 2]): QC => ({
  view: block.view,
  block: digestOf(block),
  signatures: voters.map((from) => vote(from, block).signature),
});
export const entryTo = (view: number, senders = [0, 2, 3]) => ({
  view,
  signatures: senders.map((from) => newView(from, view).signature),
});
export const blockOf = (view: number, letter: string, justify = genesisQC): Block<string> => ({
  view,
  commands: [request(letter)],
  justify,
});
export const proposal = (
  block: Block<string>,
  entry = block.justify.view === block.view - 1 ? null : entryTo(block.view),
) => ({ kind: "generic", block, entry }) as const;
export const forged = <M extends { readonly signature: object }>(message: M): M => ({
  ...message,
  signature: { ...message.signature, seal: 0 },
});

/** Blocks in these views, each a child of the one before, with the commands a, b, c and so on. */
export function chain(...views: number[]): Block<string>[] {
  const blocks: Block<string>[] = [];
  for (const [index, view] of views.entries())
    blocks.push(blockOf(view, "abcdef"[index % 6]!, index === 0 ? genesisQC : qc(blocks.at(-1)!)));
  return blocks;
}
export const a = blockOf(1, "a");
export const b = blockOf(2, "b", qc(a));
export const c = blockOf(3, "c", qc(b));

/** Replica 3 after the proposals of these blocks. */
export const replica = (...blocks: Block<string>[]) =>
  blocks.reduce((node, block) => node.receive(0, proposal(block)), started(protocol, 3));
