import type { MessageSetSpec } from "../../protocols/core/index.ts";
import { type Limits, type MessageSetReport, messageSetExplorer } from "../../engine/check/index.ts";

/** Explores all states of the specification, breadth-first. */
export function exploreMessageSet<Process, Message>(
  spec: MessageSetSpec<Process, Message>,
  limits: Limits = {},
): MessageSetReport<Message> {
  const search = messageSetExplorer(spec, limits);
  while (search.advance(10_000));
  return search.report();
}
