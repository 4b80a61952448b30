import type { Group } from "../byzantine/group.ts";
import { keepsSeal, numbered, type Authentication } from "../byzantine/signatures.ts";
import type { ClientCommand, NodeId } from "../core/index.ts";
import {
  genesisQC,
  type Digest,
  type QC,
  type SealedRequest,
  type Signature,
  type View,
  type ViewCertificate,
} from "./blocks.ts";
import type { NewView, Reply, Vote } from "./messages.ts";

/** Everything that is needed to create and verify signatures and certificates. */
export interface Notary extends Pen {
  readonly group: Group;
}

export interface Pen {
  readonly authentication: Authentication;
}

const nameOf = numbered("node");

/** Adds this node's signature to a statement. */
function signed<Statement extends object>(
  self: NodeId,
  statement: Statement,
  { authentication }: Pen,
): Statement & { readonly signature: Signature } {
  return { ...statement, signature: { signer: self, seal: authentication.seal(nameOf(self), statement) } };
}

/** Whether the signer belongs to the group and has signed this statement. */
function isGenuine(
  statement: object,
  { signer, seal }: Signature,
  { authentication, group }: Notary,
): boolean {
  return signer < group.nodes && authentication.isGenuine(nameOf(signer), statement, seal);
}

export const signVote = (self: NodeId, view: View, block: Digest, pen: Pen): Vote =>
  signed(self, voteFor(view, block), pen);

export function signNewView(self: NodeId, view: View, justify: QC, pen: Pen): NewView {
  return { ...signed(self, readyFor(view), pen), justify };
}

export const isGenuineVote = ({ view, block, signature }: Vote, notary: Notary): boolean =>
  isGenuine(voteFor(view, block), signature, notary);

export const isGenuineNewView = ({ view, signature }: NewView, notary: Notary): boolean =>
  isGenuine(readyFor(view), signature, notary);

/** Whether a quorum has signed the QC. The genesis QC needs no signatures. */
export function isGenuineQC(qc: QC, notary: Notary): boolean {
  if (qc.view === genesisQC.view) return qc.block === genesisQC.block;
  return isSignedByQuorum(voteFor(qc.view, qc.block), qc.signatures, notary);
}

export function isGenuineEntry({ view, signatures }: ViewCertificate, notary: Notary): boolean {
  return isSignedByQuorum(readyFor(view), signatures, notary);
}

function isSignedByQuorum(statement: object, signatures: readonly Signature[], notary: Notary): boolean {
  const signers = new Set(signatures.map(({ signer }) => signer));
  return (
    signers.size >= notary.group.quorum &&
    signatures.every((signature) => isGenuine(statement, signature, notary))
  );
}

const voteFor = (view: View, block: Digest) => ({ kind: "vote" as const, view, block });

const readyFor = (view: View) => ({ kind: "new-view" as const, view });

/** The name with which a client signs. No node has its key. */
const clientName = numbered("client");

export function sealRequest<C>(
  { client, sequence, command }: ClientCommand<C>,
  proxy: NodeId,
  { authentication }: Pen,
): SealedRequest<C> {
  const content = keepsSeal({ client, sequence, command, proxy });
  const request = { ...content, seal: authentication.seal(clientName(client), content) };
  contents.set(request, content);
  return request;
}

/** Whether the request has a valid signature from its client. */
export function isGenuineRequest(request: SealedRequest, authentication: Authentication): boolean {
  let content = contents.get(request);
  if (content === undefined) {
    const { seal: _, ...rest } = request;
    contents.set(request, (content = keepsSeal(rest)));
  }
  return authentication.isGenuine(clientName(request.client), content, request.seal);
}

/** Caches the signed content of each request, and so its hash, because a proxy sends the same request many times. */
const contents = new WeakMap<SealedRequest, object>();

export function signedReply<R>(
  self: NodeId,
  content: Omit<Reply<R>, "kind" | "signature">,
  pen: Pen,
): Reply<R> {
  return signed(self, { kind: "reply" as const, ...content }, pen);
}

export function isGenuineReply({ signature, ...statement }: Reply, notary: Notary): boolean {
  return isGenuine(statement, signature, notary);
}
