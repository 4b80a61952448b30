// The branching search on a model. It knows nothing of clients: every node is a server, and gets its requests directly.
import {
  anyModel,
  invariantsOf,
  markPure,
  namesOf,
  nodes,
  sameData,
  type Model,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import {
  callPurely,
  checkpoint,
  Confirmer,
  guardedModel,
  muted,
  startCrashesAfter,
  unlessInterrupted,
  whileWatched,
  type Violation,
  type WalkEffort,
  type WalkReport,
} from "../../engine/check/index.ts";
import {
  BranchingSearch,
  recordSchedule,
  scriptOf,
  type Schedule,
  type System,
} from "../../engine/rounds/index.ts";
import { inRounds, restrictionOf } from "./rounds.ts";

/** A batch ends after this many steps, and the next one starts with an empty archive. */
const maxSteps = 200_000;

/**
 * Whether the branching search covers a model. It orders messages and timers freely, never loses a disk, and cannot tell that a
 * run has ended.
 */
export const canBranch = <V extends ProtocolTypes>(model: Model<V>): boolean =>
  restrictionOf(model) === null &&
  model.crashes?.disk !== "may be lost" &&
  (model.eventually ?? []).length === 0;

/** Whether every node ignores its requests at first. The search then saves them for the nodes that have won an election. */
function waitsForLeader({ protocol, requests = [] }: Model<ProtocolTypes>): boolean {
  return (
    requests.length > 0 &&
    requests.every(({ node, request }) => {
      const context = { self: node, now: 0, choose: <T>(options: readonly T[]): T => options[0]! };
      try {
        const { state } = protocol.step(protocol.initial(node), { kind: "start", persisted: null }, context);
        const asked = protocol.step(state, { kind: "request", request }, context);
        return asked.effects.length === 0 && sameData(asked.state, state);
      } catch {
        // The search takes the same steps, and reports the error with the run that leads to it.
        return false;
      }
    })
  );
}

/** One batch of the branching search, with the interface of a batch of random walks. The same seed gives the same branches. */
export class Branches<V extends ProtocolTypes> {
  /** The archives limit their own size. */
  readonly bytes = 0;
  readonly #confirmer: Confirmer<V>;
  readonly #seed: number;
  readonly #system: System;
  readonly #search: BranchingSearch;
  #violation: Violation<V> | null = null;
  #found: WalkEffort["found"] = null;

  constructor(model: Model<V>, seed: number) {
    const guarded = guardedModel(anyModel(model));
    const servers = namesOf(model).length;
    const { system, profile } = inRounds(guarded, { servers, clients: 0 });
    const invariants = invariantsOf(guarded);
    const { protocol } = anyModel(model);
    const trusted = markPure<Protocol<ProtocolTypes>>({
      name: protocol.name,
      initial: (self) => protocol.initial(self),
      step: (state, input, context) =>
        callPurely(() => protocol.step(state, input, context), { node: context.self, state, input }).answer,
    });
    this.#confirmer = new Confirmer(model);
    this.#seed = seed;
    this.#system = {
      ...system,
      // Checking each step would take most of the time. The exhaustive search and the confirmation still do it.
      protocol: (_, isTrusted = false) => (isTrusted ? trusted : guarded.protocol),
      ...(invariants.length > 0 && {
        brokenInvariant: (state) => invariants.find(({ holds }) => !holds(state))?.name,
      }),
    };
    // The name of an operation picks one of a node's remaining requests.
    const operations =
      model.requestOrder === undefined || model.requestOrder === "any" ? nodes(6).map(String) : ["0"];
    // All branches of a batch share their start, so every fourth batch begins with a crash during a first start.
    const crashes = seed % 4 === 3 ? whileWatched(() => muted(() => startCrashesAfter(guarded, []))) : [];
    const start = crashes.length > 0 && { startCrashes: [crashes[(seed >>> 2) % crashes.length]!] };
    const empty: Schedule = { version: 1, servers, clients: 0, snapshotEvery: 1, seed, ...start, rounds: [] };
    this.#search = new BranchingSearch(this.#system, empty, {
      ...profile,
      workloads: [operations],
      read: "0",
      electsOnDemand: !muted(() => waitsForLeader(guarded)),
    });
  }

  get walks(): number {
    return this.#search.branches;
  }

  get hasFound(): boolean {
    return this.#found !== null;
  }

  /**
   * Plays up to this many more branches. Returns whether the batch can continue.
   * @throws StepFault if the protocol's code breaks its contract.
   */
  advance(branches: number): boolean {
    for (let left = branches; left > 0 && !this.#isOver; left--) {
      const violation = unlessInterrupted(() => this.#branch());
      if (violation === undefined) return false;
      this.#violation = violation;
    }
    return !this.#isOver;
  }

  report(): WalkReport<V> {
    const { branches: walks, steps } = this.#search;
    const [violation, found] = [this.#violation, this.#found];
    return {
      walks,
      steps,
      isBranching: true,
      violation,
      found,
      sometimes: [],
      gaps: [],
      readsClock: false,
      handlerCalls: steps,
    };
  }

  get #isOver(): boolean {
    return this.#violation !== null || this.#search.steps >= maxSteps;
  }

  #branch(): Violation<V> | null {
    checkpoint();
    const accused = whileWatched(() => muted(() => this.#search.next()));
    if (accused === null) return null;
    const protocol = this.#system.protocol(() => 0);
    const script = whileWatched(() => scriptOf(recordSchedule(this.#system, accused), protocol));
    return this.#confirmer.confirm(script, (steps) => (this.#found = { seed: this.#seed, steps }));
  }
}
