import { formatData, type NodeId, type Phrasebook, type ProtocolTypes } from "../../protocols/core/index.ts";
import { kindOf, nameIn, shortened } from "../words.ts";

/** The short label that marks a request on a node's timeline. */
export function requestMark<V extends ProtocolTypes>(
  { node, request }: { readonly node: NodeId; readonly request: V["request"] },
  phrases: Partial<Phrasebook<V>>,
  names: readonly string[],
): string {
  const name = nameIn(names);
  const { kind, value } = Object(request) as Readonly<Record<string, unknown>>;
  if (typeof value === "string") return `asked for ${value}`;
  // An occasion, such as a flood, is not something that a client asks for.
  if (phrases.occasion?.(kind, name(node)) !== undefined) return kindOf(request);
  return shortened(`asked ${phrases.wish?.(request, name) ?? formatData(request)}`);
}
