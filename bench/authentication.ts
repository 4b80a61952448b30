import { createHmac, generateKeyPairSync, sign, timingSafeEqual, verify, type KeyObject } from "node:crypto";
import { configure } from "safe-stable-stringify";
import type { Authentication } from "../src/protocols/byzantine/index.ts";

type KeyPair = Readonly<Record<"publicKey" | "privateKey", KeyObject>>;

/**
 * Real signatures (RFC 8032), as text because messages are plain data. Each author has a key pair, and every
 * node knows the public keys.
 */
export function ed25519(): Authentication {
  const pairs = new Map<string, KeyPair>();
  const pairOf = (author: string): KeyPair => {
    let pair = pairs.get(author);
    if (pair === undefined) pairs.set(author, (pair = generateKeyPairSync("ed25519")));
    return pair;
  };
  return {
    name: "Ed25519",
    seal: (author, content) => sign(null, bytesOf(content), pairOf(author).privateKey).toString("base64url"),
    isGenuine: (author, content, seal) =>
      verify(null, bytesOf(content), pairOf(author).publicKey, Buffer.from(String(seal), "base64url")),
  };
}

/**
 * A message authentication code with one key for each author. Every node that can check a code can also make
 * it, so it proves nothing to a third node. Serves as the lower bound for the cost of a seal.
 */
export function hmac(): Authentication {
  const codeOf = (author: string, content: object): Buffer =>
    createHmac("sha256", `the key of ${author}`).update(bytesOf(content)).digest();
  return {
    name: "HMAC-SHA-256",
    seal: (author, content) => codeOf(author, content).toString("base64url"),
    isGenuine: (author, content, seal) =>
      timingSafeEqual(codeOf(author, content), Buffer.from(String(seal), "base64url")),
  };
}

const stringify = configure({ deterministic: true, strict: true });

/** Messages never change and are checked by every receiver, so their encoding is cached. */
const encoded = new WeakMap<object, Buffer>();

function bytesOf(content: object): Buffer {
  let bytes = encoded.get(content);
  if (bytes === undefined) encoded.set(content, (bytes = Buffer.from(stringify(content) ?? "")));
  return bytes;
}
