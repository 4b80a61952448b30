import type { Ballot } from "../../../protocols/core/index.ts";
import type { Message } from "../../../protocols/single-decree/index.ts";

/** The ballot that a `promise` message promises, or null for any other message. */
export function promiseIn<V>(message: Message<V>): Ballot | null {
  return message.kind === "promise" ? message.ballot : null;
}
