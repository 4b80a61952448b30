import {
  type NodeId,
  type Observation,
  type Property,
  type ProtocolTypes,
  brokenByStep,
  type StepInvariant,
} from "../../protocols/core/index.ts";

interface Watched<V extends ProtocolTypes> {
  readonly property: Property<V>;
  memory: unknown;
}

export interface BrokenProperty {
  readonly property: string;
  readonly problem: string;
}

function brokenInitially<V extends ProtocolTypes>(property: Property<V>): BrokenProperty | null {
  const problem = property.violation(property.initial);
  return typeof problem === "string" ? { property: property.name, problem } : null;
}

/** Passes every observation to the properties that watch its kind, and keeps the first violation. */
export class PropertyMonitor<V extends ProtocolTypes> {
  #watched: readonly Watched<V>[];
  /** The properties that watch each kind of event. */
  readonly #watching: Partial<Record<Observation<V>["kind"], readonly Watched<V>[]>> = {};
  #broken: BrokenProperty | null = null;

  readonly #stepInvariants: readonly StepInvariant<V>[] | undefined;

  constructor(properties: readonly Property<V>[], stepInvariants?: readonly StepInvariant<V>[]) {
    this.#stepInvariants = stepInvariants;
    this.#watched = properties.map((property) => ({ property, memory: property.initial }));
    for (const property of properties) this.#broken ??= brokenInitially(property);
  }

  /** A copy for a trial run. */
  copy(): PropertyMonitor<V> {
    const copy = new PropertyMonitor<V>([]);
    copy.#watched = this.#watched.map((watched) => ({ ...watched }));
    return copy;
  }

  /** Returns a function that takes the monitor back to this moment. */
  checkpoint(): () => void {
    const { memories, broken } = this;
    return () => {
      for (const [index, watched] of this.#watched.entries()) watched.memory = memories[index];
      this.#broken = broken;
    };
  }

  get memories(): readonly unknown[] {
    return this.#watched.map(({ memory }) => memory);
  }

  get broken(): BrokenProperty | null {
    return this.#broken;
  }

  #watchersOf(kind: Observation<V>["kind"]): readonly Watched<V>[] {
    return this.#watched.filter(({ property }) => property.watches?.includes(kind) !== false);
  }

  /** Checks the step invariants after a completed step. */
  observeStep(node: NodeId, before: V["state"], after: V["state"]): void {
    this.#broken ??= brokenByStep(this.#stepInvariants, node, before, after);
  }

  observe(node: NodeId, event: Observation<V>): void {
    for (const watched of (this.#watching[event.kind] ??= this.#watchersOf(event.kind))) {
      const { property } = watched;
      const memory = property.observe(watched.memory, node, event);
      if (memory === watched.memory) continue;
      watched.memory = memory;
      const problem = property.violation(memory);
      if (problem !== null) this.#broken ??= { property: property.name, problem };
    }
  }
}
