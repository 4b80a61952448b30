import { byzantineGroup, withFaulty, type Faulty } from "../../../src/protocols/byzantine/index.ts";
import { milliseconds, nodes, type NodeId } from "../../../src/protocols/core/index.ts";
import {
  askedAndExecuted,
  logEventIn,
  pbft,
  sessionsOf,
  type Configuration,
  type Pbft,
} from "../../../src/protocols/pbft/index.ts";
import { type KeyValueOperation, type KeyValueResult } from "../../../src/protocols/properties/index.ts";
import { onlyAskedExecuted } from "../../support/fixtures/protocols/properties/only-asked.ts";
import type { KeyValueState } from "../../../src/protocols/services/index.ts";
import { map } from "./replicated-log-work.ts";
import type { LogCandidate } from "./replicated-log.ts";

export type MapPbft = Pbft<KeyValueState, KeyValueOperation, KeyValueResult>;
export type PbftCandidate = LogCandidate<MapPbft, KeyValueOperation, KeyValueResult>;
export type PbftOptions = Partial<
  Omit<Configuration<KeyValueState, KeyValueOperation, KeyValueResult>, "service">
>;

/** PBFT with a key-value map, as a candidate of the suite: small logs, so that checkpoints come often. */
export function pbftCandidate(
  name: string,
  count: number,
  faulty: Faulty<MapPbft> = {},
  options: PbftOptions = {},
): PbftCandidate {
  const protocol = pbft({
    group: byzantineGroup(count),
    service: map.service,
    checkpointEvery: 4,
    timing: { patience: milliseconds(150), doublings: 3 },
    ...options,
  });
  const correct = nodes(count).filter((node: NodeId) => faulty[node] === undefined);
  return {
    name,
    nodes: count,
    protocol: withFaulty<MapPbft>(protocol, faulty),
    correct,
    logEventIn,
    sessions: sessionsOf(),
    work: map.work,
    properties: [onlyAskedExecuted(askedAndExecuted())],
  };
}
