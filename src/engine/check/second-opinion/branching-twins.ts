// A twin cannot be copied, but the second opinion continues from one state in several ways. So each state that a twin returns
// remembers the steps that led to it, and a new twin repeats them when the first has moved on.
import {
  Twin,
  type Comparison,
  type Context,
  type Input,
  type Program,
  type ProtocolTypes,
  type Transition,
  type Twins,
} from "../../../protocols/core/index.ts";
import { formatList } from "../../../text/index.ts";

type V = ProtocolTypes;
type Fields = Record<string, unknown>;

/** The steps of one node since its start, latest first. */
interface History {
  readonly taken: Comparison["taken"];
  readonly earlier: History | null;
  /** The state before the first of them. */
  readonly origin: Fields;
}

interface Position {
  readonly history: History | null;
  readonly beyondData: string;
  /** Until it takes its next step. */
  twin: Twin | undefined;
}

/** Runs a class as plain JavaScript: `step` returns what the twin does, once it has compared that with the pure step. */
export class BranchingTwins implements Twins {
  /** The steps that have been compared, and those that have been repeated to rebuild a twin. */
  steps = 0;
  repeats = 0;
  readonly #positions = new WeakMap<object, Position>();
  readonly #constants = new Map<object, number>();
  readonly #twins: Twin[] = [];
  readonly #programs = new Set<Program>();

  /** @throws TwinError */
  step(program: Program, state: Fields, input: Input<V>, context: Context): Transition<V> {
    this.steps++;
    this.#programs.add(program);
    const from = input.kind === "start" ? undefined : this.#positions.get(state);
    const earlier = from?.history ?? null;
    const twin = this.#take(program, state, from);
    const { plain, taken } = twin.compare(state, input, context);
    const beyondData = twin.beyondData(this.#constants);
    const history = { taken, earlier, origin: earlier?.origin ?? state };
    const next = { ...(plain.state as Fields) };
    this.#positions.set(next, { history, beyondData, twin });
    return { state: next, effects: plain.effects };
  }

  /**
   * Lets `work` take steps in which the pure function changes nothing, all from the same state and on the same twin.
   * Returns false if `work` does, or if the twin has changed.
   */
  passing(work: (twins: Twins) => boolean): boolean {
    const used = new Map<Position | undefined, Twin>();
    let isStill = true;
    const hasPassed = work({
      step: (program: Program, state: Fields, input, context) => {
        this.repeats += 2;
        const from = this.#positions.get(state);
        const twin = used.get(from) ?? used.set(from, this.#take(program, state, from)).get(from)!;
        return { state, effects: twin.pass(state, input, context) };
      },
    });
    for (const [from, twin] of used) {
      const isUnchanged = twin.isStill();
      isStill &&= hasPassed && isUnchanged && twin.beyondData(this.#constants) === from?.beyondData;
      if (isStill) from!.twin = twin;
    }
    return isStill && hasPassed;
  }

  /** A twin that has come to this position, and is the caller's to move on. */
  #take(program: Program, state: Fields, from: Position | undefined): Twin {
    const { history = null, twin: waiting } = from ?? {};
    if (from !== undefined) from.twin = undefined;
    if (waiting !== undefined) return waiting;
    const twin = new Twin(program, history?.origin ?? state);
    this.#twins.push(twin);
    const steps: History[] = [];
    for (let step = history; step !== null; step = step.earlier) steps.push(step);
    for (const { taken } of steps.reverse()) twin.repeat(taken);
    this.repeats += steps.length;
    return twin;
  }

  /** What distinguishes this state from an equal one, or undefined if it is not one that a twin has returned. */
  beyondData(state: unknown): string | undefined {
    return this.#positions.get(state as object)?.beyondData;
  }

  /** Call this once pending promises have settled. @throws TwinError if a twin has gone on after its step. */
  requireIdle(): void {
    for (const twin of this.#twins) twin.requireIdle();
  }

  /** What the twins could try only on a sample of runs, as clauses that follow "assuming that". */
  get assumptions(): readonly string[] {
    const hidden = [...new Set([...this.#programs].flatMap(({ privateFields }) => privateFields))];
    return hidden.length === 0
      ? []
      : [`no step changes ${formatList(hidden)}, which a search cannot see (checked on a sample only)`];
  }
}
