import { expect, it } from "vitest";
import type { KeyValueOperation, KeyValueResult } from "../../../src/protocols/properties/index.ts";
import {
  emptyArray,
  endOf,
  fromIndex,
  itemAt,
  itemsFrom,
  majority,
  nodes,
  sameBallot,
  type Input,
  type Protocol,
} from "../../../src/protocols/core/index.ts";
import {
  multiPaxos,
  noOp,
  defaultRules,
  type Configuration,
} from "../../../src/protocols/multi-paxos/index.ts";
import {
  keyValueStore,
  type KeyValueCommand,
  type KeyValueState,
} from "../../../src/protocols/services/index.ts";
import { unreliableNetwork, type Network } from "../../../src/engine/sim/index.ts";
import {
  mapCandidate,
  type MapCandidate,
  type MapPaxos as V,
} from "../../protocols/conformance/multi-paxos-candidate.ts";
import { drawLogStorm } from "../../protocols/conformance/replicated-log-storms.ts";
import { explainFailure, runLogStorm } from "../../protocols/conformance/replicated-log.ts";
import { testByStorms, inLogStorms, type Trial, type Trials } from "./by-storms.ts";
import { withStep, withoutDisk, withDisk, withMessages } from "./changes.ts";

type Options = Partial<Configuration<KeyValueState, KeyValueCommand, string | null | boolean>>;

const sound = defaultRules<KeyValueState, KeyValueCommand, string | null | boolean>();

/** Small slots and snapshots, so that much happens in a short storm. */
const small = (options: Options, count = 3): Protocol<V> =>
  multiPaxos({
    quorums: majority(nodes(count)),
    service: keyValueStore,
    batch: { size: 1 },
    window: 4,
    snapshotEvery: 5,
    ...options,
  });

const right = small({});

const trialOf = (protocol: Protocol<V>, count = 3, network?: Network): Trial =>
  inLogStorms({ ...mapCandidate("variant", count), protocol }, network);

const withRules = (rules: NonNullable<Options["rules"]>): Trial => trialOf(small({ rules }));

const trialWithStep = (change: (step: Protocol<V>["step"]) => Protocol<V>["step"]): Trial =>
  trialOf(withStep(right, change));

/** Changes the snapshots that the nodes send. */
const withSnapshots = (change: (replica: V["state"]["replica"]) => V["state"]["replica"]): Trial =>
  trialOf(
    withMessages(right, (message) =>
      message.kind === "snapshot" ? { ...message, replica: change(message.replica) } : message,
    ),
  );

const mutants: Trials = {
  "a gap is never filled": withRules({ adopts: (reported, slot) => itemAt(reported, slot)?.value ?? null }),
  "a new leader fills its slots with no-ops, without reading the promises": withRules({ adopts: () => noOp }),
  "a slot is applied past a gap": withRules({
    appliesNext({ log, replica }, ballot, chosenBelow) {
      const later = itemsFrom(log, replica.next).find(({ item }) => sameBallot(item.ballot, ballot));
      return later !== undefined && later.index < chosenBelow ? later.index : null;
    },
  }),
  "a command chosen in two slots is executed twice": withRules({
    execute: (replica, value, service) => {
      const { sessions } = replica;
      const forgetful = { ...replica, sessions: emptyArray };
      const execution = sound.execute(forgetful, value, service);
      const news = sound.execute({ ...replica, sessions }, value, service).replica.sessions;
      return { ...execution, replica: { ...execution.replica, sessions: news } };
    },
  }),
  "a promise reports the last slot only": withRules({
    reports: (state, from) => sound.reports(state, from).slice(-1),
  }),
  "a promise reports the first slot only": withRules({
    reports: (state, from) => sound.reports(state, from).slice(0, 1),
  }),
  "phase 1 begins after the last slot that the candidate has accepted": withRules({
    asksFrom: ({ log, replica }) => Math.max(replica.next, endOf(log)),
  }),
  "what was accepted at another ballot is taken for what is chosen": withRules({
    appliesNext: ({ log, replica: { next } }, _ballot, chosenBelow) =>
      next < chosenBelow && itemAt(log, next) !== null ? next : null,
  }),
  "nothing is written to disk": trialOf(withoutDisk(right)),
  "the log is not written to disk": trialOf(
    withDisk(right, (disk) =>
      disk.snapshot.next === 0 ? { ...disk, log: emptyArray, chosenBelow: 0 } : disk,
    ),
  ),
  "a snapshot loses the sessions": withSnapshots((replica) => ({ ...replica, sessions: emptyArray })),
  "a snapshot claims one slot more than it holds": withSnapshots((replica) => ({
    ...replica,
    next: replica.next + 1,
  })),
};

/** A message of this kind, if that is what comes in. */
function received<K extends V["message"]["kind"]>(
  input: Input<V>,
  kind: K,
): Extract<V["message"], { kind: K }> | null {
  if (input.kind !== "message" || input.message.kind !== kind) return null;
  return input.message as Extract<V["message"], { kind: K }>;
}

/** Bugs in what nodes do with what they hear, each in one place. */
const stepMutants: Trials = {
  "a leader answers its client before a quorum has accepted": trialWithStep(
    (step) => (state, input, context) => {
      const { state: next, effects } = step(state, input, context);
      const wish = input.kind === "request" && input.request.kind === "execute" ? input.request : null;
      if (wish === null || state.role.kind !== "leading") return { state: next, effects };
      const { result } = keyValueStore.apply(state.replica.service, wish.command);
      const { client, sequence } = wish;
      return {
        state: next,
        effects: [...effects, { kind: "decide", decision: { kind: "answered", client, sequence, result } }],
      };
    },
  ),
  "an acceptance that comes twice counts for two": trialOf(
    withStep(small({}, 5), (step) => (state, input, context) => {
      const accepted = received(input, "accepted");
      if (accepted === null || input.kind !== "message" || state.role.kind !== "leading") {
        return step(state, input, context);
      }
      const acceptors = state.role.inFlight[accepted.slot - state.replica.next]?.acceptors ?? [];
      const isSecond = acceptors.includes(input.from);
      const from = isSecond ? (nodes(5).find((node) => !acceptors.includes(node)) ?? input.from) : input.from;
      return step(state, { ...input, from }, context);
    }),
    5,
    { ...unreliableNetwork, duplication: 0.4 },
  ),
  "a catch-up brings what is only accepted as well": trialOf(
    withStep(small({ snapshotEvery: 1_000 }, 5), (step) => (state, input, context) => {
      const { state: next, effects } = step(state, input, context);
      const more = itemsFrom(next.log, next.replica.next).map(({ index: slot, item }) => ({
        slot,
        ...item,
      }));
      return {
        state: next,
        effects: effects.map((effect) => {
          if (effect.kind !== "send" || effect.message.kind !== "catch-up") return effect;
          const { message } = effect;
          return { ...effect, message: { ...message, chosen: [...message.chosen, ...more] } };
        }),
      };
    }),
    5,
  ),
  "whatever was accepted is chosen if a heartbeat says how far things are, at whichever ballot":
    trialWithStep((step) => (state, input, context) => {
      const heartbeat = received(input, "heartbeat");
      const transition = step(state, input, context);
      const ballot = itemAt(transition.state.log, transition.state.replica.next)?.ballot;
      if (heartbeat === null || input.kind !== "message" || ballot === undefined) return transition;
      const { chosenBelow } = heartbeat;
      const more = step(
        transition.state,
        { ...input, message: { kind: "chosen", ballot, chosenBelow } },
        context,
      );
      return { state: more.state, effects: [...transition.effects, ...more.effects] };
    }),
  "what a client asks for is brought to a leader once, and to no other leader after that": trialWithStep(
    (step) => (state, input, context) => {
      if (input.kind === "timer" && input.timer === "retry") return { state, effects: [] };
      const isKnown =
        input.kind === "request" &&
        input.request.kind === "execute" &&
        itemAt(state.waiting, input.request.client)?.sequence === input.request.sequence;
      if (isKnown) return { state, effects: [] };
      const { state: next, effects } = step(state, input, context);
      const isForward = (effect: (typeof effects)[number]): boolean =>
        effect.kind === "send" && effect.message.kind === "forward";
      return { state: next, effects: effects.filter((each) => input.kind === "request" || !isForward(each)) };
    },
  ),
  "a snapshot is taken over even if it is older than what is there": trialWithStep(
    (step) => (state, input, context) => {
      const snapshot = received(input, "snapshot");
      if (snapshot === null || state.role.kind === "leading") return step(state, input, context);
      const { replica } = snapshot;
      const [slot, log] = [replica.next, fromIndex(state.log, replica.next)];
      return {
        state: { ...state, replica, snapshot: replica, log, logStart: slot },
        effects: [{ kind: "decide", decision: { kind: "restored", slot, state: replica.service } }],
      };
    },
  ),
  "a restarted node has forgotten its log above the snapshot": trialWithStep(
    (step) => (state, input, context) => {
      if (input.kind !== "start" || input.persisted === null) return step(state, input, context);
      const { snapshot } = input.persisted;
      const persisted = {
        ...input.persisted,
        log: emptyArray,
        logStart: snapshot.next,
        chosenBelow: snapshot.next,
      };
      return step(state, { ...input, persisted }, context);
    },
  ),
};

const rightVariants: Trials = {
  "small slots and snapshots": trialOf(right),
  "a promise that reports more than was asked for": withRules({
    reports: (state) => sound.reports(state, state.logStart),
  }),
  "phase 1 from the beginning of the log": withRules({ asksFrom: ({ logStart }) => logStart }),
  "no window: as many slots at a time as there are commands": trialOf(small({ window: Infinity })),
};

testByStorms({ mutants: { ...mutants, ...stepMutants }, rightVariants, patience: 2_000, storms: 100 });

it("explainFailure reports the seed and a shrunk fault schedule", () => {
  const candidate: MapCandidate = { ...mapCandidate("forgetful", 3), protocol: withoutDisk(right) };
  const storm = drawLogStorm<V, KeyValueOperation, KeyValueResult>(candidate, 4);
  const { complaint } = runLogStorm(candidate, storm);
  const [headline, size, ...happenings] = explainFailure(candidate, storm, complaint!).split("\n");
  expect(headline).toMatch(/^forgetful, seed 4: log agreement: node \d applied/);
  expect(size).toBe(`It takes ${happenings.length} of the storm's ${storm.happenings.length} happenings:`);
  expect(happenings.length).toBeLessThan(storm.happenings.length / 2);
});
