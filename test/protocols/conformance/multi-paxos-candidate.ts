import { majority, nodes } from "../../../src/protocols/core/index.ts";
import {
  logEventIn,
  multiPaxos,
  sessionsOf,
  type Configuration,
  type MultiPaxos,
} from "../../../src/protocols/multi-paxos/index.ts";
import type { KeyValueOperation, KeyValueResult } from "../../../src/protocols/properties/index.ts";
import type { KeyValueState } from "../../../src/protocols/services/index.ts";
import { ledger, map, type Served } from "./replicated-log-work.ts";
import type { LogCandidate } from "./replicated-log.ts";

export type MapPaxos = MultiPaxos<KeyValueState, KeyValueOperation, KeyValueResult>;
export type MapCandidate = LogCandidate<MapPaxos, KeyValueOperation, KeyValueResult>;
export type MapOptions = Partial<Configuration<KeyValueState, KeyValueOperation, KeyValueResult>>;

const candidate =
  <S, C, R>({ service, work }: Served<S, C, R>) =>
  (
    name: string,
    count: number,
    options: Partial<Configuration<S, C, R>> = {},
  ): LogCandidate<MultiPaxos<S, C, R>, C, R> => {
    const protocol = multiPaxos({ quorums: majority(nodes(count)), service, ...options });
    return { name, nodes: count, protocol, logEventIn, sessions: sessionsOf(), work };
  };

export const mapCandidate = candidate(map);
export const ledgerCandidate = candidate(ledger);
