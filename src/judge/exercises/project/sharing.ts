// A server's successive states share most of their objects, and validation and playback skip the objects that they have seen.
// A trip through JSON loses that sharing, so without this module a run would keep and visit a copy of the log for every step.
import { isObject } from "../../../protocols/core/index.ts";

/** Deeper parts stay as they are, because the data has not been validated yet. */
const maxDepth = 20;

/** Replaces each part of `fresh`, in place, by the part of `old` at the same path if the two are equal. */
function shared(fresh: unknown, old: unknown, depth = 0): unknown {
  if (!isObject(fresh) || !isObject(old) || depth > maxDepth) return fresh;
  const [keys, oldKeys] = [Object.keys(fresh), Object.keys(old)];
  let isEqual = keys.length === oldKeys.length && Array.isArray(fresh) === Array.isArray(old);
  for (const [index, key] of keys.entries()) {
    if (isObject(fresh[key]) && Object.hasOwn(old, key)) fresh[key] = shared(fresh[key], old[key], depth + 1);
    isEqual &&= key === oldKeys[index] && fresh[key] === old[key];
  }
  return isEqual ? old : fresh;
}

/** Makes freshly parsed results of `step` share their unchanged parts with earlier ones. */
export class Sharing {
  /** Each server's latest write, and its latest message to each node. */
  readonly #effects = new Map<string, unknown>();

  /** @param result any JSON, which is modified in place. */
  restore(self: number, before: unknown, result: unknown): void {
    if (!isObject(result) || !Array.isArray(result["effects"])) return;
    if ("state" in result) result["state"] = shared(result["state"], before);
    result["effects"] = result["effects"].map((effect: unknown) => {
      if (!isObject(effect) || (effect["kind"] !== "send" && effect["kind"] !== "persist")) return effect;
      const key = `${self} ${typeof effect["to"] === "number" ? effect["to"] : "disk"}`;
      this.#effects.set(key, shared(effect, this.#effects.get(key)));
      return this.#effects.get(key);
    });
  }
}
