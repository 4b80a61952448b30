import type { Run } from "../../../src/engine/sim/index.ts";
import type { KeyValueOperation, KeyValueResult } from "../../../src/protocols/properties/index.ts";
import type { KeyValueState } from "../../../src/protocols/services/index.ts";
import {
  logEventIn,
  sessionsOf,
  viewstampedReplication,
  type Configuration,
  type ViewstampedReplication,
} from "../../../src/protocols/viewstamped-replication/index.ts";
import { ledger, map, type Served } from "./replicated-log-work.ts";
import type { LogCandidate } from "./replicated-log.ts";

export type MapReplication = ViewstampedReplication<KeyValueState, KeyValueOperation, KeyValueResult>;

const candidate =
  <S, C, R>({ service, work }: Served<S, C, R>) =>
  (
    name: string,
    count: number,
    options: Partial<Configuration<S, C, R>> = {},
  ): LogCandidate<ViewstampedReplication<S, C, R>, C, R> => {
    const protocol = viewstampedReplication({ replicas: count, service, ...options });
    return { name, nodes: count, protocol, logEventIn, sessions: sessionsOf(), work };
  };

export const mapReplication = candidate(map);
export const ledgerReplication = candidate(ledger);

/**
 * Whether more than f replicas were down or recovering at one moment. The group has then lost its log for good and, as the
 * paper says (section 1), serves nobody any more; whoever wants to survive that keeps the log on disk.
 */
export function hasLostItsLog<S, C, R>({
  trace,
}: Pick<Run<ViewstampedReplication<S, C, R>>, "trace">): boolean {
  const without = new Set<number>();
  const failures = (trace.names.length - 1) / 2;
  for (const event of trace.events) {
    if (event.kind === "crash") without.add(event.node);
    if (event.kind === "start" && event.persisted === null) without.delete(event.node);
    if (event.kind === "send" && event.message.kind === "prepare-ok") without.delete(event.node);
    if (without.size > failures) return true;
  }
  return false;
}
