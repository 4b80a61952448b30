import { ed25519 } from "@noble/curves/ed25519.js";
import { Buffer } from "buffer/";

/** A shim for the Ed25519 signatures of `node:crypto`, which one lesson benchmarks. */
interface Key {
  readonly type: "private" | "public";
  readonly bytes: Uint8Array;
}

export function generateKeyPairSync(type: string): { readonly privateKey: Key; readonly publicKey: Key } {
  if (type !== "ed25519")
    throw new Error(`Unsupported key type ${type}: only ed25519 is available in the browser.`);
  const { secretKey, publicKey } = ed25519.keygen();
  return {
    privateKey: { type: "private", bytes: secretKey },
    publicKey: { type: "public", bytes: publicKey },
  };
}

export const sign = (_: null, data: Uint8Array, key: Key): Buffer =>
  Buffer.from(ed25519.sign(Uint8Array.from(data), key.bytes));

export const verify = (_: null, data: Uint8Array, key: Key, signature: Uint8Array): boolean =>
  ed25519.verify(Uint8Array.from(signature), Uint8Array.from(data), key.bytes);
