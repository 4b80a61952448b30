import {
  andThen,
  broadcast,
  majority,
  milliseconds,
  needsMajority,
  type Context,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type StepResult,
} from "../../../protocols/core/index.ts";
import { multiPaxos, type PersistentState } from "../../../protocols/multi-paxos/index.ts";
import { decide, send, setTimer } from "../../scenarios/effects.ts";
import { isGroupTimer, stepOfGroup } from "../shared.ts";
import { extentStep, writerStep } from "./data-path.ts";
import {
  managerService,
  type Extent,
  type ManagerCommand,
  type ManagerNode,
  type ManagerResult,
  type Managers,
  type ManagerState,
  type SealMessage,
  type StreamConfiguration,
  type StreamLayer,
  type StreamRules,
} from "./vocabulary.ts";

const defaultRules: StreamRules = {
  isStored: (storedBy, replicas) => replicas.every((node) => storedBy.includes(node)),
  sealAt: (lengths) => Math.min(...lengths),
};

/**
 * The stream layer of Azure Storage. Managers use Multi-Paxos to agree on where extents are placed and where
 * they end. The data bypasses them, going straight from the writer to three extent nodes.
 *
 * Invariant: a sealed extent contains every acknowledged block. A block is acknowledged only once all
 * replicas have it, so sealing at the shortest length that any replica reports cannot lose one.
 *
 * Source: Calder et al., *Windows Azure Storage* (2011), section 4. In this model the writer appends one
 * block at a time and never crashes, and the managers do not re-replicate an extent that has lost a copy.
 */
export function streamLayer(configuration: StreamConfiguration): Protocol<StreamLayer> {
  const { managers, extentNodes } = configuration;
  const service = managerService(extentNodes);
  const group = multiPaxos({ quorums: majority(managers), service });
  const rules = { ...defaultRules, ...configuration.rules };
  return {
    name: "stream layer",
    initial(self) {
      if (managers.includes(self)) return { role: "manager", group: group.initial(self), sealing: {} };
      if (extentNodes.includes(self)) return { role: "extent node", replicas: {}, pending: {}, round: 0 };
      return { role: "writer", extent: service.initial.extents[0]!, queue: [], nextId: 0, round: 0 };
    },
    step(state, input, context) {
      switch (state.role) {
        case "manager":
          return managerStep(state, input, { ...context, group, configuration, rules });
        case "extent node":
          return extentStep(state, input, configuration, rules);
        case "writer":
          return writerStep(state, input, configuration);
      }
    },
    needs: () => [needsMajority(managers)],
  };
}

function managerStep(state: ManagerNode, input: Input<StreamLayer>, settings: ManagerContext): Result {
  switch (input.kind) {
    case "start": {
      const persisted = input.persisted as PersistentState<
        ManagerState,
        ManagerCommand,
        ManagerResult
      > | null;
      return stepGroup(state, { kind: "start", persisted }, settings);
    }
    case "timer":
      if (isGroupTimer(input.timer)) return stepGroup(state, { kind: "timer", timer: input.timer }, settings);
      return onSealingTimer(state, settings);
    case "message": {
      const { from, message } = input;
      if (message.kind === "paxos") {
        return stepGroup(state, { kind: "message", from, message: message.message }, settings);
      }
      if (message.kind === "failed") return onFailed(state, from, message.extent);
      if (message.kind === "length") return onLength(state, from, message, settings);
      if (message.kind === "complete") return onComplete(state, from, message.extents);
      return { state, effects: [] };
    }
    case "request":
      return { state, effects: [] };
  }
}

type Result = StepResult<ManagerNode, Effect<StreamLayer>>;

interface ManagerContext extends Context {
  readonly group: Protocol<Managers>;
  readonly configuration: StreamConfiguration;
  readonly rules: StreamRules;
}

const sealingTimeout = milliseconds(20);

function stepGroup(state: ManagerNode, input: Input<Managers>, settings: ManagerContext): Result {
  const { state: group, effects, answers } = stepOfGroup(settings.group, state.group, input, settings);
  let partial: Result = { state: { ...state, group }, effects };
  for (const { result } of answers) partial = andThen(partial, (state) => announce(state, result));
  return partial;
}

/**
 * A writer's append has timed out. The manager closes every replica that it can reach and asks for their
 * lengths.
 */
function onFailed(state: ManagerNode, writer: NodeId, extent: number): Result {
  const { extents, lengths } = state.group.replica.service;
  const length = lengths[extent];
  if (length !== undefined) {
    const next = { kind: "next", extent: extents[extent + 1]! } as const;
    return { state, effects: [send(writer, next)] };
  }
  const known = extents[extent];
  // If this manager has not heard of the extent yet, it does nothing, and the writer will retry.
  if (known === undefined) return { state, effects: [] };
  return {
    state: { ...state, sealing: { ...state.sealing, [extent]: { writer, lengths: {} } } },
    effects: [
      ...broadcast(known.replicas, { kind: "length?" as const, extent }),
      setTimer("sealing", sealingTimeout),
    ],
  };
}

function onLength(
  state: ManagerNode,
  from: NodeId,
  { extent, length }: Extract<SealMessage, { readonly kind: "length" }>,
  settings: ManagerContext,
): Result {
  const sealing = state.sealing[extent];
  if (sealing === undefined) return { state, effects: [] };
  const lengths = { ...sealing.lengths, [from]: length };
  const after = { ...state, sealing: { ...state.sealing, [extent]: { ...sealing, lengths } } };
  const { replicas } = state.group.replica.service.extents[extent]!;
  return Object.keys(lengths).length === replicas.length
    ? seal(after, extent, settings)
    : { state: after, effects: [] };
}

/** Seals with the lengths received so far, leaving out the replicas that did not reply. */
function onSealingTimer(state: ManagerNode, settings: ManagerContext): Result {
  let partial: Result = { state, effects: [] };
  for (const extent of Object.keys(state.sealing)) {
    partial = andThen(partial, (state) => seal(state, Number(extent), settings));
  }
  return partial;
}

/** Proposes the only decision that needs consensus: where the extent ends, and which extent follows it. */
function seal(state: ManagerNode, extent: number, settings: ManagerContext): Result {
  const { lengths } = state.sealing[extent]!;
  const { replicas } = state.group.replica.service.extents[extent]!;
  if (Object.keys(lengths).length === 0) return { state, effects: [] };
  const silent = replicas.filter((node) => lengths[node] === undefined);
  const length = settings.rules.sealAt(Object.values(lengths));
  const command = { kind: "seal", extent, length, silent } as const;
  const { managers } = settings.configuration;
  const client = extent * managers.length + managers.indexOf(settings.self);
  const request = { kind: "execute", client, sequence: 0, command } as const;
  return stepGroup(state, { kind: "request", request }, settings);
}

function announce(state: ManagerNode, { length, next }: ManagerResult): Result {
  const extent = next.extent - 1;
  const { [extent]: sealing, ...others } = state.sealing;
  if (sealing === undefined) return { state, effects: [] };
  const known = state.group.replica.service.extents[extent]!;
  return {
    state: { ...state, sealing: others },
    effects: [
      decide({ kind: "sealed", extent, length, next }),
      send(sealing.writer, { kind: "next", extent: next }),
      ...known.replicas.map((to) => sealedNotice(to, known, length)),
    ],
  };
}

const sealedNotice = (to: NodeId, extent: Extent, length: number) =>
  send(to, { kind: "sealed", extent, length });

/** Tells an extent node about the sealed extents that it lacks, because it was down or missed a message. */
function onComplete(state: ManagerNode, from: NodeId, complete: readonly number[]): Result {
  const { extents, lengths } = state.group.replica.service;
  const missing = extents
    .slice(0, lengths.length)
    .filter(({ extent, replicas }) => replicas.includes(from) && !complete.includes(extent));
  return { state, effects: missing.map((extent) => sealedNotice(from, extent, lengths[extent.extent]!)) };
}
