import { nodes } from "../../../src/protocols/core/index.ts";
import type { KeyValueOperation, KeyValueResult } from "../../../src/protocols/properties/index.ts";
import {
  logEventIn,
  raft,
  raftSafety,
  sessionsOf,
  type Configuration,
  type Raft,
} from "../../../src/protocols/raft/index.ts";
import type { KeyValueState } from "../../../src/protocols/services/index.ts";
import { ledger, map, type Served } from "./replicated-log-work.ts";
import type { LogCandidate } from "./replicated-log.ts";

export type MapRaft = Raft<KeyValueState, KeyValueOperation, KeyValueResult>;
export type MapCandidate = LogCandidate<MapRaft, KeyValueOperation, KeyValueResult>;
export type MapOptions = Partial<Configuration<KeyValueState, KeyValueOperation, KeyValueResult>>;

const candidate =
  <S, C, R>({ service, work }: Served<S, C, R>) =>
  (
    name: string,
    count: number,
    options: Partial<Configuration<S, C, R>> = {},
  ): LogCandidate<Raft<S, C, R>, C, R> => {
    const protocol = raft({ members: nodes(count), service, ...options });
    return {
      name,
      nodes: count,
      protocol,
      logEventIn,
      sessions: sessionsOf(),
      work,
      properties: raftSafety(),
    };
  };

export const mapCandidate = candidate(map);
export const ledgerCandidate = candidate(ledger);
