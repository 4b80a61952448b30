import type { Group } from "../byzantine/group.ts";
import { cacheSeal, numbered, type Authentication } from "../byzantine/signatures.ts";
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
export interface Verifier extends Signer {
  readonly group: Group;
}

/** What a replica needs in order to sign. */
export interface Signer {
  readonly authentication: Authentication;
}

const nameOf = numbered("node");

/** Adds this node's signature to a statement. */
function signed<Statement extends object>(
  self: NodeId,
  statement: Statement,
  { authentication }: Signer,
): Statement & { readonly signature: Signature } {
  return { ...statement, signature: { signer: self, seal: authentication.seal(nameOf(self), statement) } };
}

/** Whether the signer belongs to the group and has signed this statement. */
function isGenuine(
  statement: object,
  { signer, seal }: Signature,
  { authentication, group }: Verifier,
): boolean {
  return signer < group.nodes && authentication.isGenuine(nameOf(signer), statement, seal);
}

export const signVote = (self: NodeId, view: View, block: Digest, signing: Signer): Vote =>
  signed(self, voteFor(view, block), signing);

export function signNewView(self: NodeId, view: View, justify: QC, signing: Signer): NewView {
  return { ...signed(self, readyFor(view), signing), justify };
}

export const isGenuineVote = ({ view, block, signature }: Vote, verifier: Verifier): boolean =>
  isGenuine(voteFor(view, block), signature, verifier);

export const isGenuineNewView = ({ view, signature }: NewView, verifier: Verifier): boolean =>
  isGenuine(readyFor(view), signature, verifier);

/** Whether a quorum has signed the QC. The genesis QC needs no signatures. */
export function isGenuineQC(qc: QC, verifier: Verifier): boolean {
  if (qc.view === genesisQC.view) return qc.block === genesisQC.block;
  return isSignedByQuorum(voteFor(qc.view, qc.block), qc.signatures, verifier);
}

/** Whether a quorum has signed the timeout certificate. */
export function isGenuineEntry({ view, signatures }: ViewCertificate, verifier: Verifier): boolean {
  return isSignedByQuorum(readyFor(view), signatures, verifier);
}

function isSignedByQuorum(statement: object, signatures: readonly Signature[], verifier: Verifier): boolean {
  const signers = new Set(signatures.map(({ signer }) => signer));
  return (
    signers.size >= verifier.group.quorum &&
    signatures.every((signature) => isGenuine(statement, signature, verifier))
  );
}

const voteFor = (view: View, block: Digest) => ({ kind: "vote" as const, view, block });

const readyFor = (view: View) => ({ kind: "new-view" as const, view });

/** The name with which a client signs. No node has its key. */
const clientName = numbered("client");

export function sealRequest<C>(
  { client, sequence, command }: ClientCommand<C>,
  proxy: NodeId,
  { authentication }: Signer,
): SealedRequest<C> {
  const content = cacheSeal({ client, sequence, command, proxy });
  const request = { ...content, seal: authentication.seal(clientName(client), content) };
  contents.set(request, content);
  return request;
}

/** Whether the request has a valid signature from its client. */
export function isGenuineRequest(request: SealedRequest, authentication: Authentication): boolean {
  let content = contents.get(request);
  if (content === undefined) {
    const { seal: _, ...rest } = request;
    contents.set(request, (content = cacheSeal(rest)));
  }
  return authentication.isGenuine(clientName(request.client), content, request.seal);
}

/** Caches the signed content of each request, and so its hash, because a proxy sends the same request many times. */
const contents = new WeakMap<SealedRequest, object>();

export function signedReply<R>(
  self: NodeId,
  content: Omit<Reply<R>, "kind" | "signature">,
  signing: Signer,
): Reply<R> {
  return signed(self, { kind: "reply" as const, ...content }, signing);
}

export function isGenuineReply({ signature, ...statement }: Reply, verifier: Verifier): boolean {
  return isGenuine(statement, signature, verifier);
}
