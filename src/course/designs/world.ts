import { namesOf, type Model } from "../../engine/check/index.ts";
import { nodes, type ProtocolTypes, type Script } from "../../protocols/core/index.ts";
import type { LocalSteps, Outcome } from "./local-steps.ts";

type V = ProtocolTypes;

/** One step of a run. A start is a crash and a restart. */
export interface Move {
  readonly stimulus: number;
  readonly outcome: number;
  /** Whether the node crashes in the middle of it. Its next move is then a start. */
  readonly isTorn: boolean;
}

interface Path {
  readonly move: Move;
  readonly before: Path | null;
}

/** The state of a whole system, in which a message that was once sent can be delivered any number of times. */
export class World {
  locals: number[] = [];
  sent: number[] = [];
  /** For each node, the values that its messages have mentioned. */
  mentioned: number[] = [];
  decided: string[] = [];
  disagrees = false;
  /** A bit for each request that has been submitted. */
  asked = 0;
  crashes = 0;
  /** How often a timer has made a node send new messages to several others. */
  timeouts = 0;
  #path: Path | null = null;
  readonly #steps: LocalSteps;

  constructor(steps: LocalSteps) {
    this.#steps = steps;
  }

  static initial(steps: LocalSteps, model: Model<V>): World {
    const world = new World(steps);
    for (const node of nodes(namesOf(model).length)) {
      world.locals[node] = steps.down(node);
      world.mentioned[node] = 0;
      world.take({
        stimulus: steps.stimulus(node, { kind: "start", persisted: null }),
        outcome: 0,
        isTorn: false,
      });
    }
    world.#path = null;
    return world;
  }

  copy(): World {
    const { locals, sent, mentioned, decided } = this;
    const copy = Object.assign(new World(this.#steps), this, {
      locals: [...locals],
      sent: [...sent],
      mentioned: [...mentioned],
      decided: [...decided],
    });
    copy.#path = this.#path;
    return copy;
  }

  outcomesOf(stimulus: number): readonly Outcome[] {
    return this.#steps.outcomesOf(this.locals[this.#steps.stimuli[stimulus]!.to]!, stimulus);
  }

  /** Returns the messages that the step sends. */
  take(move: Move): readonly number[] {
    const { stimuli } = this.#steps;
    const whole = this.outcomesOf(move.stimulus)[move.outcome]!;
    const [{ local, sends, decisions }, node] = [
      move.isTorn ? whole.torn! : whole,
      stimuli[move.stimulus]!.to,
    ];
    this.#path = { move, before: this.#path };
    this.locals[node] = local;
    for (const message of sends) {
      if (!this.sent.includes(message)) this.sent.push(message);
      this.mentioned[node]! |= stimuli[message]!.mentions;
    }
    for (const [slot, value] of decisions) this.disagrees ||= (this.decided[slot] ??= value) !== value;
    return sends;
  }

  /** Takes a step whose messages are lost, and which is not among the moves. */
  takeUnheard(stimulus: number): readonly number[] {
    const [sent, path] = [[...this.sent], this.#path];
    const sends = this.take({ stimulus, outcome: 0, isTorn: false });
    [this.sent, this.#path] = [sent, path];
    return sends;
  }

  /** Whether a move of another run can be taken here, provided that no node is down. */
  allows({ stimulus, outcome, isTorn }: Move): boolean {
    const { to, input } = this.#steps.stimuli[stimulus]!;
    if (input.kind === "message" && !this.sent.includes(stimulus)) return false;
    if (input.kind === "timer" && !this.#steps.timersOf(this.locals[to]!).includes(stimulus)) return false;
    const next = this.outcomesOf(stimulus)[outcome];
    return next !== undefined && (!isTorn || next.torn !== undefined);
  }

  get moves(): readonly Move[] {
    const moves: Move[] = [];
    for (let path = this.#path; path !== null; path = path.before) moves.push(path.move);
    return moves.reverse();
  }
}

/** Takes those moves that are possible, up to the first disagreement, and writes them as a script. */
export function replay(
  steps: LocalSteps,
  initial: World,
  moves: readonly Move[],
): { readonly world: World; readonly script: Script<V> } {
  const [world, script]: [World, Script<V>[number][]] = [initial.copy(), []];
  const down = new Set<number>();
  for (const move of moves) {
    const { to: node, input } = steps.stimuli[move.stimulus]!;
    if (world.disagrees) break;
    if ((down.has(node) && input.kind !== "start") || !world.allows(move)) continue;
    const { torn } = world.outcomesOf(move.stimulus)[move.outcome]!;
    const how = {
      ...(move.outcome > 0 && { outcome: move.outcome }),
      ...(move.isTorn && { crashAfter: torn!.crashAfter }),
    };
    if (input.kind === "message")
      script.push({ kind: "deliver", from: input.from, to: node, message: input.message, ...how });
    else if (input.kind !== "start") script.push({ ...input, node, ...how });
    else {
      if (!down.delete(node)) script.push({ kind: "crash", node });
      script.push({ kind: "restart", node, disk: "kept", ...how });
    }
    if (move.isTorn) down.add(node);
    world.take(move);
  }
  return { world, script };
}
