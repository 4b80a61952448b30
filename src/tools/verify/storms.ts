import {
  milliseconds,
  type Property,
  type Protocol,
  type Random,
  type Time,
  type ProtocolTypes,
  type StepInvariant,
  type TimeBounds,
  SettingError,
  type FamilyMember,
} from "../../protocols/core/index.ts";
import { namesOf, type Model, type Sometimes } from "../../engine/check/index.ts";
import {
  defaultFaults,
  unreliableNetwork,
  type FaultProfile,
  type Latency,
  type Network,
  type Referee,
  type Scheduled,
  type StormProfile,
} from "../../engine/sim/index.ts";

/** The input of a randomised fault test: a protocol, its clients and faults, and its properties. */
export interface StormTest<V extends ProtocolTypes> {
  readonly protocol: Protocol<V>;
  readonly properties: readonly Property<V>[];
  readonly stepInvariants?: readonly StepInvariant<V>[];
  readonly sometimes: readonly Sometimes<V>[];
  /** The requests and faults from which each randomised run ("storm") is drawn. */
  readonly storms: StormProfile<V>;
  readonly referee?: () => Referee<V>;
}

/** A model to verify, with an optional full protocol to use instead in randomised fault runs. */
export type Subject = FamilyMember & { readonly storms?: () => AnyStormTest };

/** A fault test with its type parameter erased. */
export type AnyStormTest = StormTest<ProtocolTypes>;

export function anyStormTest<V extends ProtocolTypes>(test: StormTest<V>): AnyStormTest {
  return test as unknown as AnyStormTest;
}

/**
 * Derives a profile for randomised fault testing from a model, with the same requests, request order and kinds of
 * fault. Use it for a model that is too large to explore exhaustively.
 *
 * @throws SettingError if the model's timers expire only when the network is quiet.
 */
export function asStorms<V extends ProtocolTypes>(model: Model<V>): StormProfile<V> {
  const { crashes, timers } = model;
  if (timers === "when quiet" || model.startAfter !== undefined) {
    const setting = model.startAfter === undefined ? '`timers: "when quiet"`' : "`startAfter`";
    throw new SettingError(
      `Randomised fault runs do not support ${setting}; remove that setting, or search the model instead.`,
    );
  }
  const mayCrash = crashes !== undefined && crashes.most > 0;
  return {
    nodes: namesOf(model),
    network: networkOf(model),
    ...(model.time && { clockDrift: speedDrift(model.time) }),
    faults: {
      ...defaultFaults,
      ...(model.time && faultsInTime(model)),
      crashes: mayCrash ? defaultFaults.crashes : 0,
      ...(crashes?.nodes && { crashing: crashes.nodes }),
      // A partition or cut loses messages, and the next message on a FIFO link would then overtake the lost one.
      ...(model.network?.kind === "fifo" ? { partitions: 0, cuts: 0 } : {}),
      diskLoss: crashes?.disk === "may be lost" ? 0.5 : 0,
    },
    strikes: mayCrash && crashes.strikes !== "between steps" ? 3 : 0,
    requests: (_, calm, random) => drawRequests(model, calm, random),
  };
}

/**
 * Draws the times of the requests, up to `calm`, when the faults end. Unordered requests come at any time, and one in ten is left
 * out. Ordered requests wait for their turn, so that none is skipped.
 */
function drawRequests<V extends ProtocolTypes>(
  { requests = [], requestOrder = "any" }: Model<V>,
  calm: Time,
  random: Random,
): readonly Scheduled<V>[] {
  if (requestOrder === "any") {
    return requests
      .filter(() => random.chance(0.9))
      .map((request) => ({ at: random.integer(0, calm), action: { kind: "request", ...request } }));
  }
  // In a burst, clients call again at once and their calls overlap. Otherwise the calls are spread among the faults.
  const isBurst = random.chance(0.5);
  const from = isBurst ? random.integer(0, calm) : 0;
  const until = isBurst ? from + burstLength : calm;
  const waitsFor = requestOrder === "listed" ? "node" : "reply";
  return [...Map.groupBy(requests, ({ node }) => node).values()].flatMap((own) => {
    const times = own.map(() => random.integer(from, until)).sort((a, b) => a - b);
    return own.map((request, index) => ({
      at: times[index]!,
      action: { kind: "request", ...request },
      waitsFor,
    }));
  });
}

/** About one round trip on the unreliable network. */
const burstLength = milliseconds(20);

/**
 * Converts drift from the model's convention (relative error in durations) to the simulator's (relative error in
 * speed).
 */
const speedDrift = ({ drift = 0 }: TimeBounds): number => drift / (1 + drift);

/**
 * Restricts faults to the model's time bounds: pauses are limited, and there are no partitions if every message must
 * arrive in time.
 */
function faultsInTime<V extends ProtocolTypes>({ time, network }: Model<V>): Partial<FaultProfile> {
  const { pause = 0, delay = {} } = time!;
  const mayLose = network?.kind === "set" || (network?.loss ?? 0) > 0 || delay.max === undefined;
  return {
    ...(pause === 0 ? { pauses: 0 } : { longestPause: pause }),
    ...(mayLose ? {} : { partitions: 0, cuts: 0 }),
  };
}

/** Unbounded delays are drawn from an exponential distribution, so most messages are fast. */
function latencyOf({ tick, delay = {} }: TimeBounds): Latency {
  const { min = tick, max } = delay;
  return max === undefined ? { kind: "exponential", min, mean: 3 * min } : { kind: "uniform", min, max };
}

/**
 * The simulated network for a model, with random loss and duplication only if the model allows them. Partitions are
 * configured separately.
 */
function networkOf<V extends ProtocolTypes>({ network = { kind: "unordered" }, time }: Model<V>): Network {
  const { loss = 0, duplication = 0 } = network.kind === "set" ? { loss: 1, duplication: 1 } : network;
  return {
    ...unreliableNetwork,
    ...(time && { latency: latencyOf(time) }),
    ordering: network.kind === "fifo" ? "fifo" : "any",
    loss: loss > 0 ? unreliableNetwork.loss : 0,
    duplication: duplication > 0 ? unreliableNetwork.duplication : 0,
  };
}

/** The number of runs in which something was decided, and in which each `sometimes` property on events held. */
export interface SightingCounts {
  readonly storms: number;
  readonly decided: number;
  readonly sometimes: readonly { readonly name: string; readonly storms: number }[];
}

/** Counts decisions and `sometimes` properties over a sequence of randomised fault runs. */
export class StormSightings<V extends ProtocolTypes> {
  readonly #sometimes: readonly Extract<Sometimes<V>, { readonly event: unknown }>[];
  readonly #counts: number[];
  #isSeen: boolean[];
  #hasDecided = false;
  #storms = 0;
  #decided = 0;

  constructor(sometimes: readonly Sometimes<V>[]) {
    this.#sometimes = sometimes.filter((one) => "event" in one);
    this.#counts = this.#sometimes.map(() => 0);
    this.#isSeen = this.#sometimes.map(() => false);
  }

  /** A pseudo-property that observes a run and is never violated. */
  get property(): Property<V, null> {
    return {
      name: "sightings",
      initial: null,
      observe: (_, node, event) => {
        if (event.kind === "decide") this.#hasDecided = true;
        for (let index = 0; index < this.#sometimes.length; index++) {
          if (!this.#isSeen[index]! && this.#sometimes[index]!.event(node, event)) this.#isSeen[index] = true;
        }
        return null;
      },
      violation: () => null,
    };
  }

  /** Ends the current run. */
  next(): void {
    this.#storms++;
    if (this.#hasDecided) this.#decided++;
    for (const [index, isSeen] of this.#isSeen.entries()) if (isSeen) this.#counts[index]!++;
    this.#isSeen = this.#isSeen.map(() => false);
    this.#hasDecided = false;
  }

  get counts(): SightingCounts {
    const sometimes = this.#sometimes.map(({ name }, index) => ({ name, storms: this.#counts[index]! }));
    return { storms: this.#storms, decided: this.#decided, sometimes };
  }
}
