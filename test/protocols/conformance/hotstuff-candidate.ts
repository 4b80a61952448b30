import { byzantineGroup, withFaulty, type Faulty } from "../../../src/protocols/byzantine/index.ts";
import { nodes } from "../../../src/protocols/core/index.ts";
import {
  askedAndExecuted,
  hotStuff,
  logEventIn,
  sessionsOf,
  type Configuration,
  type HotStuff,
} from "../../../src/protocols/hotstuff/index.ts";
import { type KeyValueOperation, type KeyValueResult } from "../../../src/protocols/properties/index.ts";
import { onlyAskedExecuted } from "../../support/fixtures/protocols/properties/only-asked.ts";
import type { KeyValueState } from "../../../src/protocols/services/index.ts";
import { ledger, map, type Served } from "./replicated-log-work.ts";
import type { LogCandidate } from "./replicated-log.ts";

export type MapHotStuff = HotStuff<KeyValueState, KeyValueOperation, KeyValueResult>;
export type MapOptions = Options<KeyValueState, KeyValueOperation, KeyValueResult>;

/** Besides what a protocol is configured with: which nodes misbehave. */
type Options<S, C, R> = Partial<Configuration<S, C, R>> & { readonly faulty?: Faulty<HotStuff<S, C, R>> };

const candidate =
  <S, C, R>({ service, work }: Served<S, C, R>) =>
  (
    name: string,
    count: number,
    { faulty = {}, ...options }: Options<S, C, R> = {},
  ): LogCandidate<HotStuff<S, C, R>, C, R> => ({
    name,
    nodes: count,
    protocol: withFaulty(hotStuff({ group: byzantineGroup(count), service, ...options }), faulty),
    correct: nodes(count).filter((node) => faulty[node] === undefined),
    logEventIn,
    sessions: sessionsOf(),
    work,
    properties: [onlyAskedExecuted(askedAndExecuted())],
  });

export const mapCandidate = candidate(map);
export const ledgerCandidate = candidate(ledger);
