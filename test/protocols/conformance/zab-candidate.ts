import type { KeyValueOperation, KeyValueResult } from "../../../src/protocols/properties/index.ts";
import type { KeyValueState } from "../../../src/protocols/services/index.ts";
import {
  logEventIn,
  sessionsOf,
  zab,
  type Configuration,
  type Zab,
} from "../../../src/protocols/zab/index.ts";
import { ledger, map, type Served } from "./replicated-log-work.ts";
import type { LogCandidate } from "./replicated-log.ts";

export type MapZab = Zab<KeyValueState, KeyValueOperation, KeyValueResult>;

const candidate =
  <S, C, R>({ service, work }: Served<S, C, R>) =>
  (
    name: string,
    count: number,
    options: Partial<Configuration<S, C, R>> = {},
  ): LogCandidate<Zab<S, C, R>, C, R> => {
    const protocol = zab({ processes: count, service, ...options });
    return { name, nodes: count, protocol, logEventIn, sessions: sessionsOf(), work };
  };

export const mapZab = candidate(map);
export const ledgerZab = candidate(ledger);
