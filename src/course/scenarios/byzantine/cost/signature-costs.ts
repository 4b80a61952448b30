import { signatures, type Authentication, type Seal } from "../../../../protocols/byzantine/index.ts";
import {
  microseconds,
  type Duration,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
} from "../../../../protocols/core/index.ts";
import { messagePack, type Encoding } from "../../../../engine/wire/index.ts";
import { sumOf } from "../../scenario.ts";

/** The CPU time to make a signature, and to check one. */
export interface SignatureCosts {
  readonly sign: Duration;
  readonly check: Duration;
}

/**
 * Ed25519 on one core of a current server. `openssl speed ed25519` reports about 40,000 signatures and 15,000 verifications per
 * second.
 */
export const ed25519: SignatureCosts = { sign: microseconds(25), check: microseconds(65) };

/**
 * Counts the signatures that nodes make and check. If a node has already made or checked a signature, a further check is free.
 */
export class SignatureMeter {
  readonly #known = new Map<NodeId, Set<string>>();
  #self: NodeId = 0;
  #made = 0;
  #checked = 0;

  /** Pass this to the protocol that {@link watching} wraps, so that its signatures are counted. */
  readonly authentication: Authentication = {
    name: signatures.name,
    seal: (author, content) => {
      const seal = signatures.seal(author, content);
      this.#made++;
      this.#isNew(author, seal);
      return seal;
    },
    isGenuine: (author, content, seal) => {
      if (this.#isNew(author, seal)) this.#checked++;
      return signatures.isGenuine(author, content, seal);
    },
  };

  /** Wraps a protocol, so that each signature is counted for the node that takes the step. */
  watching<V extends ProtocolTypes>(protocol: Protocol<V>): Protocol<V> {
    return {
      ...protocol,
      step: (state, input, context) => {
        this.#self = context.self;
        return protocol.step(state, input, context);
      },
    };
  }

  /** The node that took the last step. */
  get last(): NodeId {
    return this.#self;
  }

  /** The totals over all nodes. */
  get count() {
    return { made: this.#made, checked: this.#checked };
  }

  #isNew(author: string, seal: Seal): boolean {
    let known = this.#known.get(this.#self);
    if (known === undefined) this.#known.set(this.#self, (known = new Set()));
    const signatureBytes = `${author} ${seal}`;
    if (known.has(signatureBytes)) return false;
    known.add(signatureBytes);
    return true;
  }
}

/** The length of an Ed25519 signature (RFC 8032) and of a SHA-256 digest, in bytes. */
const [signatureBytes, digestBytes] = [64, 32];

/** Whether a certificate lists its signatures, or holds one threshold signature, as in HotStuff's paper (section 3). */
export type Certificates = "listed" | "threshold";

/** MessagePack in which the simulation's short signatures and digests are replaced by ones of real length. */
export const realSizes = (certificates: Certificates = "listed"): Encoding => ({
  name: "MessagePack, with signatures and digests as long as real ones",
  encode: (data) => messagePack.encode(withRealLengths(data, certificates)),
});

const isSignature = (name: string, certificates: Certificates): boolean =>
  name === "seal" || (name === "signatures" && certificates === "threshold");

/**
 * Pads signatures and digests to their real length, using ASCII strings, which MessagePack encodes at one
 * byte per character.
 *
 * @param name - The name of the field that holds `data`.
 */
function withRealLengths(data: unknown, certificates: Certificates, name = ""): unknown {
  if (isSignature(name, certificates)) return "x".repeat(signatureBytes);
  if ((name === "digest" || name === "block") && typeof data === "string") return "x".repeat(digestBytes);
  if (typeof data !== "object" || data === null) return data;
  if (Array.isArray(data)) return data.map((item) => withRealLengths(item, certificates));
  return Object.fromEntries(
    Object.entries(data).map(([name, value]) => [name, withRealLengths(value, certificates, name)]),
  );
}

/** How many signatures a message carries; a threshold signature counts as one. */
export function signaturesIn(data: unknown, certificates: Certificates = "listed"): number {
  if (typeof data !== "object" || data === null) return 0;
  return sumOf(Object.entries(data), ([name, value]) =>
    isSignature(name, certificates) ? 1 : signaturesIn(value, certificates),
  );
}
