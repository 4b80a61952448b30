import { dataKey, type ProtocolTypes } from "../../../protocols/core/index.ts";
import { formatCount, formatList, isRecord } from "../../../text/index.ts";
import type { CloudSpace } from "./cloud-space.ts";

const manyMembers = 200;
/** A field with fewer values than this is a flag or a phase, which the protocol needs. */
const manyValues = 8;

/** Names the fields that vary within the largest cloud, if that is large. */
export function largeCloudAdvice<V extends ProtocolTypes>(
  { clouds, tables: { hosts } }: CloudSpace<V>,
  names: readonly string[],
): readonly string[] {
  if (clouds.largest.length < manyMembers) return [];
  const members = clouds.largest.map((member) => clouds.vertexOf(member).host);
  const states = members.map((host): unknown => hosts.view(host).state).filter(isRecord);
  const fields = [...new Set(states.flatMap((state) => Object.keys(state)))]
    .filter((key) => new Set(states.map((state) => dataKey(state[key] ?? null))).size >= manyValues)
    .map((key) => `\`${key}\``);
  if (fields.length === 0) return [];
  return [
    `In one reduced state, ${names[hosts.node[members[0]!]!]} has ${formatCount(members.length, "possible state")}, which differ mostly in ${formatList(fields)}. ` +
      "If a node will never count a set of senders again, let it clear that set and stop adding to it.",
  ];
}
