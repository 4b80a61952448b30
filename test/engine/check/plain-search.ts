import { alarm, column, effects, entryOf, words, type Draft, type EventKind } from "./tiny-protocols.ts";

/**
 * What may happen to a tiny protocol, said as plainly as possible, and without a line of the model checker. docs/checker.md has the
 * same rules in words.
 */

interface Node {
  readonly isUp: boolean;
  readonly mood: number;
  /** -1 if nothing was written. */
  readonly disk: number;
  readonly hasTimer: boolean;
}

interface State {
  readonly nodes: readonly Node[];
  /** In the order in which they were sent on a fifo network, and sorted on others. */
  readonly inFlight: readonly number[];
  /** The nodes that are still to be asked. */
  readonly requests: readonly number[];
  readonly crashes: number;
  readonly loss: number;
  readonly duplication: number;
  /** The memory of the draft's monitor. */
  readonly level: number;
  /** How often the timer of node 0 has expired, up to the draft's patience. */
  readonly expiries: number;
  /** In an initial state, and if a later node can still crash in its first start: after how many effects each node did so far. */
  readonly cuts?: readonly number[];
}

/** Something that a fair run does not put off for ever. */
type Condition = string;

interface Edge {
  readonly to: number;
  readonly met: readonly Condition[];
  readonly demanded: readonly Condition[];
}

export interface Found {
  readonly state: State;
  readonly depth: number;
  readonly edges: readonly Edge[];
  readonly demanded: readonly Condition[];
  readonly isBeyond: boolean;
}

/** A message as a number: who sent it, to whom, and its word. */
const messageOf = (from: number, to: number, word: number): number => (from * 3 + to) * words + word;
const receiverOf = (message: number): number => Math.floor(message / words) % 3;
const wordOf = (message: number): number => message % words;
const linkOf = (message: number): number => Math.floor(message / words);

const inputKinds: readonly EventKind[] = [
  "start",
  "start",
  ...Array<EventKind>(words).fill("message"),
  "timer",
  "request",
];
const effectKinds: readonly EventKind[] = ["set-timer", "cancel-timer", "persist", "decide"];

/** All states of a draft, nearest first; null if there are more than `most`. */
export const statesOf = (draft: Draft, most: number): readonly Found[] | null =>
  new PlainSearch(draft).search(most);

class PlainSearch {
  readonly #draft: Draft;
  readonly #isSet: boolean;
  readonly #isFifo: boolean;
  readonly found: Found[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #states: State[] = [];
  readonly #depths: number[] = [];

  constructor(draft: Draft) {
    this.#draft = draft;
    this.#isSet = draft.network.kind === "set";
    this.#isFifo = draft.network.kind === "fifo";
  }

  /** All states that can be reached; null if there are more than `most`. */
  search(most: number): readonly Found[] | null {
    this.#numberOf(this.#initial([]), 1);
    for (let next = 0; next < this.#states.length; next++) {
      if (this.#states.length > most) return null;
      this.found.push(this.#expand(next));
    }
    return this.found;
  }

  #initial(cuts: readonly number[]): State {
    const { nodes, asked, crashes, network } = this.#draft;
    const down: Node = { isUp: false, mood: 0, disk: -1, hasTimer: false };
    let state: State = {
      nodes: Array.from({ length: nodes }, () => down),
      inFlight: [],
      requests: asked,
      crashes: crashes.most,
      loss: this.#isSet ? 0 : network.loss,
      duplication: this.#isSet ? 0 : network.duplication,
      level: 0,
      expiries: 0,
    };
    for (let node = 0; node < nodes; node++) {
      const cut = cuts[node] ?? Infinity;
      state = this.#react(state, node, column.start, cut).state;
      if (cut < Infinity) state = crashed(state, node);
    }
    return this.#furtherCuts(state, cuts).length > 0 ? { ...state, cuts } : state;
  }

  /** The ways in which one more node can crash in its first start. A timer that nobody watches makes no difference. */
  #furtherCuts(state: State, cuts: readonly number[]): readonly (readonly number[])[] {
    if (state.crashes === 0 || this.#draft.crashes.strikes !== "within steps") return [];
    const further: number[][] = [];
    for (const before = [...cuts]; before.length < state.nodes.length; before.push(Infinity)) {
      for (const [done, code] of entryOf(this.#draft, before.length, column.start, 0).effects.entries())
        if (code > effects.cancelTimer || this.#draft.monitor !== undefined) further.push([...before, done]);
    }
    return further;
  }

  #expand(number: number): Found {
    const { cuts, ...state } = this.#states[number]!;
    const depth = this.#depths[number]!;
    // These are other initial states, so no edge leads to them.
    for (const more of cuts ? this.#furtherCuts(state, cuts) : [])
      this.#numberOf(this.#initial(more), depth + 1);
    const isBeyond = this.#isBeyond(state);
    const edges = isBeyond
      ? []
      : this.#steps(state).map(({ state: next, met = [], demanded = [], isIdle }) => ({
          to: isIdle === true ? number : this.#numberOf(next, depth + 1),
          met,
          demanded,
        }));
    return { state, depth, edges, demanded: this.#demandedIn(state), isBeyond };
  }

  #numberOf(state: State, depth: number): number {
    const nodes = state.nodes.map(
      ({ isUp, mood, disk, hasTimer }) => `${isUp ? mood : "x"}${disk}${hasTimer ? "t" : ""}`,
    );
    const { inFlight, requests, crashes, loss, duplication, level, expiries } = state;
    const key = `${nodes.join()} ${inFlight.join()} ${requests.join()} ${crashes} ${loss} ${duplication} ${level} ${expiries} ${state.cuts?.join()}`;
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    const number = this.#states.push(state) - 1;
    this.#numbers.set(key, number);
    this.#depths.push(depth);
    return number;
  }

  #isBeyond({ nodes, inFlight }: State): boolean {
    const { constraint, manyMessages = 3 } = this.#draft;
    if (constraint === "few messages") return inFlight.length >= manyMessages;
    return constraint === "the last node stays up" && !nodes.at(-1)!.isUp;
  }

  /** Each message once, or on a fifo network the first of each link. */
  #arriving({ inFlight }: State): readonly number[] {
    const key = this.#isFifo ? linkOf : (message: number): number => message;
    return inFlight.filter(
      (message, index) => inFlight.findIndex((other) => key(other) === key(message)) === index,
    );
  }

  #isQuiet(state: State): boolean {
    if (!this.#isSet) return state.inFlight.length === 0;
    return state.inFlight.every((message) => {
      const to = receiverOf(message);
      return (
        !state.nodes[to]!.isUp ||
        this.#isSame(state, this.#react(state, to, column.message + wordOf(message)).state)
      );
    });
  }

  #isSame(a: State, b: State): boolean {
    return (
      a.level === b.level && JSON.stringify([a.nodes, a.inFlight]) === JSON.stringify([b.nodes, b.inFlight])
    );
  }

  #mayRing(state: State): boolean {
    const { timers } = this.#draft;
    return timers === "any moment" || (timers === "when quiet" && this.#isQuiet(state));
  }

  #steps(state: State): readonly Step[] {
    const steps: Step[] = [];
    const react = (before: State, node: number, input: number, own: Condition): void => {
      steps.push(...this.#withCrashes(before, node, input, own));
    };
    for (const message of this.#arriving(state)) {
      const to = receiverOf(message);
      const gone = this.#isSet ? state : without(state, message);
      const own = `arrives ${message}`;
      if (!state.nodes[to]!.isUp) {
        // What arrives at a node that is down is lost.
        if (!this.#isSet) steps.push({ state: gone, met: [own] });
        continue;
      }
      const input = column.message + wordOf(message);
      for (const step of this.#withCrashes(gone, to, input, own)) {
        // In a message set, a message comes again for ever only if it is sent for ever.
        const demanded = [...(step.demanded ?? []), `sent ${message}`];
        steps.push(this.#isSet ? { ...step, demanded, isIdle: this.#isSame(state, step.state) } : step);
      }
      if (state.loss > 0) steps.push({ state: { ...gone, loss: state.loss - 1 } });
      if (state.duplication > 0) {
        const spent = { ...state, duplication: state.duplication - 1 };
        // A copy is not the arrival of its original. One that changes nothing does not use up a limited number of copies.
        for (const step of this.#withCrashes(spent, to, input, `repeated ${message}`)) {
          const isIdle = this.#isSame(spent, step.state);
          if (state.duplication === Infinity || !isIdle) steps.push({ ...step, isIdle });
        }
      }
    }
    const mayRing = this.#mayRing(state);
    for (const [node, { isUp, hasTimer, disk }] of state.nodes.entries()) {
      if (!isUp) {
        steps.push(
          ...this.#withCrashes(state, node, disk < 0 ? column.start : column.restart, `restarts ${node}`),
        );
        continue;
      }
      if (hasTimer && mayRing)
        react(withNode(state, node, { hasTimer: false }), node, column.timer, `rings ${node}`);
      if (state.requests.includes(node)) {
        const requests = state.requests.filter((other) => other !== node);
        react({ ...state, requests }, node, column.request, `asked ${node}`);
      }
      if (state.crashes > 0) steps.push({ state: crashed(state, node) });
    }
    return steps;
  }

  /** A whole step, and the same step cut short by a crash between two effects. */
  #withCrashes(state: State, node: number, input: number, own: Condition): readonly Step[] {
    const whole = this.#react(state, node, input);
    const steps: Step[] = [{ ...whole, met: [own, ...(whole.met ?? [])] }];
    if (state.crashes > 0 && this.#draft.crashes.strikes === "within steps") {
      for (let done = 1; done < whole.effects; done++) {
        const cut = this.#react(state, node, input, done);
        steps.push({ ...cut, state: crashed(cut.state, node), met: [own, ...(cut.met ?? [])] });
      }
    }
    return steps;
  }

  #react(state: State, node: number, input: number, most = Infinity): Step & { readonly effects: number } {
    const isStart = input === column.start || input === column.restart;
    const { mood: before, disk } = state.nodes[node]!;
    const mood = input === column.start ? 0 : input === column.restart ? disk : before;
    const { monitor, patience, wanted } = this.#draft;
    const isCounted = node === 0 && input === column.timer && patience !== undefined;
    const givesUp = isCounted && state.expiries === patience;
    const entry = givesUp ? { mood: wanted, effects: [] } : entryOf(this.#draft, node, input, mood);
    let next = withNode(state, node, { isUp: true, mood: entry.mood, ...(isStart && { hasTimer: false }) });
    const met: Condition[] = [];
    const demanded: Condition[] = [];
    for (const code of entry.effects.slice(0, most)) {
      if (code === effects.setTimer || code === effects.cancelTimer) {
        next = withNode(next, node, { hasTimer: code === effects.setTimer });
        met.push(`rings ${node}`);
      } else if (code === effects.persist) next = withNode(next, node, { disk: entry.mood });
      else if (code >= effects.send) {
        const sent = code - effects.send;
        const message = messageOf(node, Math.floor(sent / words), sent % words);
        next = { ...next, inFlight: this.#add(next.inFlight, message) };
        if (this.#isSet) {
          met.push(`sent ${message}`);
          demanded.push(`arrives ${message}`);
        }
      }
    }
    if (isCounted && !givesUp) next = { ...next, expiries: state.expiries + 1 };
    if (monitor !== undefined) {
      const kinds = [
        inputKinds[input]!,
        ...entry.effects.slice(0, most).map((code) => effectKinds[code] ?? "send"),
      ];
      const after = (level: number, kind: EventKind): number => monitor[node]![kind]?.[level] ?? level;
      next = { ...next, level: kinds.reduce(after, state.level) };
    }
    const isHeard = (one: Condition): boolean => next.nodes[receiverOf(Number(one.split(" ")[1]))]!.isUp;
    return { state: next, met, demanded: demanded.filter(isHeard), effects: entry.effects.length };
  }

  #add(inFlight: readonly number[], message: number): readonly number[] {
    if (this.#isSet && inFlight.includes(message)) return inFlight;
    if (!this.#isFifo) return [...inFlight, message].sort((a, b) => a - b);
    // The order between links does not matter.
    return [...inFlight, message].sort((a, b) => linkOf(a) - linkOf(b));
  }

  /** What cannot wait for ever in this state. */
  #demandedIn(state: State): readonly Condition[] {
    const demanded = this.#isSet ? [] : this.#arriving(state).map((message) => `arrives ${message}`);
    const mayRing = this.#mayRing(state);
    for (const [node, { isUp, hasTimer }] of state.nodes.entries()) {
      if (hasTimer && mayRing) demanded.push(`rings ${node}`);
      if (isUp && state.requests.includes(node)) demanded.push(`asked ${node}`);
      if (!isUp && this.#draft.crashes.restart === "sooner or later") demanded.push(`restarts ${node}`);
    }
    return demanded;
  }
}

interface Step {
  readonly state: State;
  readonly met?: readonly Condition[];
  readonly demanded?: readonly Condition[];
  /** A delivery that changes nothing, and leaves its message in flight. */
  readonly isIdle?: boolean;
}

const withNode = (state: State, node: number, change: Partial<Node>): State => ({
  ...state,
  nodes: state.nodes.with(node, { ...state.nodes[node]!, ...change }),
});

const crashed = (state: State, node: number): State => ({
  ...withNode(state, node, { isUp: false, mood: 0, hasTimer: false }),
  crashes: state.crashes - 1,
});

const without = (state: State, message: number): State => ({
  ...state,
  inFlight: state.inFlight.toSpliced(state.inFlight.indexOf(message), 1),
});

/** What a question about a tiny protocol gets for an answer. */
export interface Verdict {
  readonly isBroken: boolean;
  readonly states: number;
  /** How many steps a shortest run to the wrong state has; null if that was not asked. */
  readonly steps: number | null;
}

/** Whether node 0 has the wanted mood when nothing can happen any more but faults. Null if there are too many states. */
export function judgeQuiescent(draft: Draft, most: number): Verdict | null {
  const found = new PlainSearch(draft).search(most);
  if (found === null) return null;
  const wrong = found.find(
    ({ state: { nodes, inFlight, requests } }) =>
      inFlight.length === 0 && requests.length === 0 && nodes[0]!.isUp && nodes[0]!.mood !== draft.wanted,
  );
  return { isBroken: wrong !== undefined, states: found.length, steps: wrong ? wrong.depth - 1 : null };
}

/** How many steps a shortest run has that raises the alarm or ends in a wrong state; null if there is none. */
export function stepsToViolation(
  found: readonly Found[],
  isWrong?: (moods: readonly (number | null)[], messages: number) => boolean,
): number | null {
  const wrong = found.find(
    ({ state: { nodes, inFlight, level } }) =>
      level === alarm ||
      isWrong?.(
        nodes.map(({ isUp, mood }) => (isUp ? mood : null)),
        inFlight.length,
      ) === true,
  );
  return wrong === undefined ? null : wrong.depth - 1;
}

/** Whether each fair run comes to the wanted mood of node 0. Null if there are too many states. */
export function judgeEventually(draft: Draft, most: number): Verdict | null {
  const found = statesOf(draft, most);
  return found && { isBroken: livenessOf(found, draft) === "violated", states: found.length, steps: null };
}

/** The verdict on the same question, among these states. */
export function livenessOf(
  found: readonly Found[],
  { wanted, due }: Pick<Draft, "wanted" | "due">,
): "violated" | "cut off" | "no fair run" | "held" {
  const waits = found.map(({ state: { nodes } }) => !(nodes[0]!.isUp && nodes[0]!.mood === wanted));
  const begins = found.map(
    ({ state: { nodes } }) => due < 0 || (nodes.at(-1)!.isUp && nodes.at(-1)!.mood === due),
  );
  const region = new Set([...found.keys()].filter((number) => waits[number]! && begins[number]!));
  for (const number of region) for (const { to } of found[number]!.edges) if (waits[to]!) region.add(to);
  const inside = (numbers: Iterable<number>): ReadonlySet<number> =>
    new Set([...numbers].filter((number) => !found[number]!.isBeyond));
  if (hasFairRun(found, inside(region), new Set())) return "violated";
  if (inside(region).size < region.size) return "cut off";
  return hasFairRun(found, inside(found.keys()), new Set()) ? "held" : "no fair run";
}

/**
 * Whether a fair run can stay among these states: some of them reach each other, and what they demand is met on the way. If
 * something is not met, look again without the states and steps that demand it.
 */
function hasFairRun(
  found: readonly Found[],
  states: ReadonlySet<number>,
  barred: ReadonlySet<Condition>,
): boolean {
  const isOpen = ({ to, demanded }: Edge): boolean =>
    states.has(to) && !demanded.some((one) => barred.has(one));
  const next = (number: number): readonly number[] => found[number]!.edges.filter(isOpen).map(({ to }) => to);
  for (const together of componentsOf(states, next)) {
    const inside = [...together].flatMap((number) =>
      found[number]!.edges.filter((edge) => isOpen(edge) && together.has(edge.to)),
    );
    const met = new Set(inside.flatMap((edge) => edge.met));
    const demanded = [...together].flatMap((number) => found[number]!.demanded);
    const unmet = [...demanded, ...inside.flatMap((edge) => edge.demanded)].filter((one) => !met.has(one));
    if (unmet.length === 0) return true;
    const fewer = [...together].filter(
      (number) => !found[number]!.demanded.some((one) => unmet.includes(one)),
    );
    if (fewer.length > 0 && hasFairRun(found, new Set(fewer), new Set([...barred, ...unmet]))) return true;
  }
  return false;
}

/** The sets of states that reach each other, by Kosaraju's algorithm: the checker uses Tarjan's. */
function componentsOf(
  states: ReadonlySet<number>,
  next: (number: number) => readonly number[],
): readonly ReadonlySet<number>[] {
  const before = new Map([...states].map((number) => [number, [] as number[]]));
  const finished: number[] = [];
  const left = new Set(states);
  // A negative entry means that everything after that state has been visited.
  for (const stack = [...states]; stack.length > 0;) {
    const number = stack.pop()!;
    if (number < 0) finished.push(~number);
    else if (left.delete(number)) {
      stack.push(~number);
      for (const to of next(number)) {
        before.get(to)!.push(number);
        stack.push(to);
      }
    }
  }
  const unassigned = new Set(states);
  return finished.toReversed().flatMap((root) => {
    if (!unassigned.delete(root)) return [];
    const together = new Set([root]);
    for (const number of together)
      for (const from of before.get(number)!) if (unassigned.delete(from)) together.add(from);
    return [together];
  });
}
