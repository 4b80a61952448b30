import type { ProtocolTypes, StartCrash } from "../../../protocols/core/index.ts";
import { revealsCrash, violated, type CloudSpace, type CloudState, type CloudStep } from "./cloud-space.ts";
import { ExpandedStates } from "./expanded-states.ts";
import { pausable, type Work } from "./work.ts";

/** Guesses about dead messages are validated at this many states, whenever the number has doubled since, and at the end. */
const firstValidation = 64;

/**
 * A depth-first search of a {@link CloudSpace}. Going deep first finds large states early, and these subsume many later ones.
 *
 * Invariant: every step of an expanded state is on the stack, violates a property, or leads to a state that an expanded one
 * subsumes. When no step or initial state is left and the guesses about dead messages hold, the expanded states therefore cover
 * every run.
 */
export class CloudSearch<V extends ProtocolTypes> {
  readonly expanded: ExpandedStates;
  readonly #space: CloudSpace<V>;
  readonly #stack: CloudStep[] = [];
  /** The initial states that are still to be searched, by their crashes during first starts. */
  readonly #starts: (readonly StartCrash[])[] = [[]];
  generated = 0;
  depth = 1;

  constructor(space: CloudSpace<V>) {
    this.#space = space;
    this.expanded = new ExpandedStates(space.clouds.maxCrashes);
  }

  /** @param visit is called once for each expanded state, with its steps. */
  *run(visit: (state: CloudState, steps: readonly CloudStep[]) => Work): Work {
    const { all } = this.expanded;
    for (let validateAt = firstValidation; ;) {
      const current = yield* pausable(() => this.#nextState());
      if (current !== null) yield* visit(current, yield* pausable(() => this.#expand(current)));
      if (current !== null && all.length < validateAt) continue;
      validateAt = 2 * all.length;
      yield* this.#repeatRefutedSteps();
      if (this.#stack.length + this.#starts.length === 0) break;
    }
    if (this.#space.images) yield* this.#space.images.confirm(all.map(({ monitor }) => monitor));
  }

  /** Pops steps, and then initial states, until one leads to a state that is not subsumed. */
  #nextState(): CloudState | null {
    while (this.#stack.length > 0) {
      const state = this.#space.after(this.#stack.at(-1)!);
      this.#stack.pop();
      this.generated++;
      if (!this.#isSubsumed(state)) return state;
    }
    while (this.#starts.length > 0) {
      const state = this.#space.initial(this.#starts.at(-1)!);
      const { crashes, next, isViolated } = state.start;
      this.#starts.splice(-1, 1, ...next.map((crash) => [...crashes, crash]));
      this.generated++;
      if (isViolated || !this.#isSubsumed(state)) return state;
    }
    return null;
  }

  #isSubsumed(state: CloudState): boolean {
    if (this.expanded.subsumes(state)) return true;
    const { images } = this.#space;
    if (images === undefined) return false;
    return images.others.some((nth) => {
      const monitor = images.monitor(state.monitor, nth);
      if (!this.expanded.hasMonitor(monitor)) return false;
      const [clouds, inboxes] = [images.clouds(state.clouds, nth), images.inboxes(state.inboxes, nth)];
      return this.expanded.subsumes({ clouds, inboxes, monitor });
    });
  }

  #expand(state: CloudState): readonly CloudStep[] {
    this.#space.settle(state);
    const steps = this.#space.steps(state);
    this.expanded.add(state);
    this.depth = Math.max(this.depth, state.depth);
    this.#push(steps);
    return steps;
  }

  /**
   * The steps that give up the least are tried first: those that need no crash, and among them those that stay in their cloud.
   * Within a rank, broadcasts come before replies, because a new round makes the replies to the old one silent.
   */
  #push(steps: readonly CloudStep[]): void {
    const stack = this.#stack;
    const base = stack.length;
    const priorities: number[] = [];
    for (const step of steps) {
      if (step.monitor === violated) continue;
      const cloud = step.from.clouds[step.node]!;
      const rank = revealsCrash(step) ? 0 : this.#space.clouds.union(cloud, step.to) === cloud ? 2 : 1;
      const priority = (rank << 20) + step.news.items.length;
      // An insertion sort, because a state has only a few steps.
      let at = priorities.length;
      for (; at > 0 && priorities[at - 1]! >= priority; at--) {
        priorities[at] = priorities[at - 1]!;
        stack[base + at] = stack[base + at - 1]!;
      }
      priorities[at] = priority;
      stack[base + at] = step;
    }
  }

  /** A wrong guess has only made states too small, so they all remain reachable, and the search need not start again. */
  *#repeatRefutedSteps(): Work {
    const space = this.#space;
    const refuted = yield* space.dead.validate();
    if (refuted.size === 0) return;
    const isAffected = ({ clouds }: CloudState): boolean => clouds.some((cloud) => refuted.has(cloud));
    const mayDiffer = (step: CloudStep): boolean =>
      isAffected(step.from) || refuted.has(step.to) || revealsCrash(step);
    for (const state of this.expanded.all.toReversed()) {
      this.#push(yield* pausable(() => space.steps(state).filter(mayDiffer)));
    }
  }
}
