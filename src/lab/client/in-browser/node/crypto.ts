import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";

/**
 * A shim for the parts of `node:crypto` that the course uses. Web Crypto cannot replace them, because it is
 * asynchronous.
 */
interface Hash {
  update(data: string | Uint8Array): Hash;
  digest(): Buffer;
  digest(encoding: "hex" | "base64"): string;
}

function hashOf(hash: { update(data: Uint8Array): unknown; digest(): Uint8Array }): Hash {
  const self = {
    update(data: string | Uint8Array): Hash {
      hash.update(typeof data === "string" ? new TextEncoder().encode(data) : data);
      return self;
    },
    digest(encoding?: "hex" | "base64"): never {
      const bytes = hash.digest();
      if (encoding === "hex") return bytesToHex(bytes) as never;
      // Only workers have a Buffer polyfill. The page itself uses hex digests, which keeps the polyfill out of its bundle.
      const buffer = Buffer.from(bytes);
      return (encoding === undefined ? buffer : buffer.toString(encoding)) as never;
    },
  } as Hash;
  return self;
}

function requireSha256(algorithm: string): void {
  if (algorithm !== "sha256")
    throw new Error(`Unsupported hash ${algorithm}: only sha256 is available in the browser.`);
}

export function createHash(algorithm: string): Hash {
  requireSha256(algorithm);
  return hashOf(sha256.create());
}

export function createHmac(algorithm: string, key: Uint8Array): Hash {
  requireSha256(algorithm);
  return hashOf(hmac.create(sha256, key));
}

/** Generates a version 4 UUID. The browser's `crypto.randomUUID` is only available in secure contexts. */
export function randomUUID(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, "$1-$2-$3-$4-$5");
}
