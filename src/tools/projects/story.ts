import type { NodeId } from "../../protocols/core/index.ts";
import type { Trace, TraceEvent } from "../../engine/sim/index.ts";
import { capitalise, formatCount, formatList, pluralise } from "../../text/index.ts";
import type { Service } from "./project.ts";
import { quote } from "./values.ts";

/** A longer story keeps its beginning and its end. */
const maxLines = 24;

const timeout = " times out and writes to its disk";

/** Such as "servers 0 and 2". */
export const serverList = (group: readonly NodeId[]): string =>
  `${pluralise(group.length, "server")} ${formatList(group.map(String))}`;

/** Summarises a run by what can be seen from outside: calls, replies, crashes, partitions, and messages that went astray. */
export function faultStory({ events, names }: Trace, servers: number, service: Service): readonly string[] {
  const operations = new Map<NodeId, string>();
  const all = events.flatMap((event, index): readonly string[] => {
    switch (event.kind) {
      case "request": {
        operations.set(event.node, service.describe(event.request));
        const sent = events[index + 1];
        return [
          `${names[event.node]} sends its ${operations.get(event.node)} to ${sent?.kind === "send" ? names[sent.to] : "a server"}`,
        ];
      }
      case "decide": {
        const reply = events.slice(0, index).findLast(({ kind }) => kind === "deliver");
        if (event.node < servers || reply?.kind !== "deliver") return [];
        return [
          `${names[event.node]} gets ${quote(event.decision)} from ${names[reply.from]} for its ${operations.get(event.node)}`,
        ];
      }
      case "timer":
        // A timeout that leads to a disk write usually starts an election, unlike a heartbeat or a retry.
        return events[index + 1]?.kind === "persist" ? [names[event.node] + timeout] : [];
      case "crash":
        return [`${names[event.node]} crashes`];
      case "start":
        return index > 0 && events.slice(0, index).some(({ kind }) => kind === "crash")
          ? [`${names[event.node]} restarts`]
          : [];
      case "partition":
        return [
          `a partition separates ${formatList(event.groups.map((group) => serverList(group))).replace(/ and (?=server)/, " from ")}`,
        ];
      case "heal":
        return ["the partition heals"];
      default:
        return [];
    }
  });
  const lines = withTimeoutsFolded(all);
  const omitted = lines.length - maxLines + 1;
  const kept = omitted > 1 ? lines.toSpliced(6, omitted, `(${omitted} more events follow)`) : lines;
  return [...kept, ...networkSummary(events)].map((line) => `${capitalise(line)}.`);
}

/** Replaces three or more timeouts in a row by one line. */
function withTimeoutsFolded(lines: readonly string[]): readonly string[] {
  const groups: string[][] = [];
  for (const line of lines)
    if (line.endsWith(timeout) && groups.at(-1)?.[0]!.endsWith(timeout)) groups.at(-1)!.push(line);
    else groups.push([line]);
  return groups.flatMap((group) => {
    if (group.length < 3) return group;
    const servers = new Set(group.map((line) => line.slice(0, -timeout.length)).toSorted());
    return `${formatCount(group.length, "timeout")} with a write to disk follow, at ${formatList(servers)}`;
  });
}

function networkSummary(events: readonly TraceEvent[]): readonly string[] {
  const deliveries = events.flatMap((event) => (event.kind === "deliver" ? [event.id] : []));
  const arrived = new Set(deliveries).size;
  const missing = events.filter(({ kind }) => kind === "send").length - arrived;
  const repeated = deliveries.length - arrived;
  const facts = [
    ...(missing > 0
      ? [`${formatCount(missing, "message")} ${pluralise(missing, "was", "were")} lost or still in flight`]
      : []),
    ...(repeated > 0 ? [`${formatCount(repeated, "duplicate")} arrived`] : []),
  ];
  return facts.length === 0 ? [] : [`in all, ${facts.join(", and ")}`];
}
