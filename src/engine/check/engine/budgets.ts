import {
  type ProtocolTypes,
  type ClientRequest,
  type Model,
  faultsOf,
  type FaultsLeft,
  type StartCrash,
  type SystemState,
} from "../../../protocols/core/index.ts";
import { awaitsAnswer } from "../clients.ts";

/** An enabled request: its event id, and the budget after it. */
interface Submission {
  readonly event: number;
  readonly after: number;
}

export interface Budget {
  /** The remaining requests, as indices into `model.requests`. */
  readonly requests: readonly number[];
  readonly faults: FaultsLeft;
  /** The nodes that owe a client an answer, sorted. Empty unless `requestOrder` is "one at a time". */
  readonly awaited: readonly number[];
  /** As in {@link SystemState}. The core and the methods that spend a budget expect one without it. */
  readonly startCrashes?: readonly StartCrash[];
}

/** Interns budgets. A budget is the part of a state that records the remaining requests and faults. */
export class Budgets<V extends ProtocolTypes> {
  readonly #requests: readonly ClientRequest<V>[];
  readonly #events: readonly number[];
  readonly #keepsOrder: boolean;
  readonly #awaitsAnswers: boolean;
  /** For each request, whether its node then owes an answer. */
  readonly #isCall: readonly boolean[];
  readonly #ids = new Map<string, number>();
  readonly #budgets: Budget[] = [];
  readonly #submissions: (readonly Submission[] | null)[] = [];
  readonly #spent: Record<keyof FaultsLeft, number>[] = [];
  /** For each budget, the budget after the first delivery to a listener; -1 if not computed yet. */
  readonly #listenersOnly: number[] = [];
  /** The budgets that some submitted request has led to. */
  readonly afterRequests = new Set<number>();
  /** For each budget, whether only listeners may still take steps. */
  readonly isListenersOnly: boolean[] = [];

  /** With `symmetry`: for each permutation of the nodes, the index of the request to which each request is mapped. */
  images: readonly (readonly number[])[] = [];

  /** @param events the event id of each request. */
  constructor(
    model: Pick<Model<V>, "protocol" | "requests" | "requestOrder" | "network" | "crashes">,
    events: readonly number[],
  ) {
    this.#requests = model.requests ?? [];
    this.#awaitsAnswers = model.requestOrder === "one at a time";
    this.#isCall = this.#requests.map(({ node }) => awaitsAnswer(model, node));
    this.#keepsOrder = model.requestOrder === "listed" || this.#awaitsAnswers;
    this.#events = events;
    this.#id({ requests: [...this.#requests.keys()], faults: faultsOf(model), awaited: [] });
  }

  get size(): number {
    return this.#budgets.length;
  }

  /** All budgets, indexed by id. Saved searches store {@link isListenersOnly} under the name `isAftermath`. */
  get values(): readonly (Budget & { readonly isAftermath: boolean })[] {
    return this.#budgets.map((budget, id) => ({ ...budget, isAftermath: this.isListenersOnly[id]! }));
  }

  /** Interns one of the {@link values} of a saved search. */
  idOf({ isAftermath, ...budget }: Budget & { readonly isAftermath: boolean }): number {
    return isAftermath ? this.#onlyListenersWith(budget.faults.duplication) : this.#id(budget);
  }

  /** Interns the budget of a state that the reference semantics has reached from the same model. */
  leftIn({ requestsLeft, faultsLeft, awaited = [], startCrashes }: SystemState<V>): number {
    const requests: number[] = [];
    // Of equal requests, the first is submitted first, so the remaining ones are matched from the end.
    for (const left of requestsLeft.toReversed())
      requests.unshift(this.#requests.lastIndexOf(left, (requests[0] ?? this.#requests.length) - 1));
    const id = this.#id({ requests, faults: faultsLeft, awaited, ...(startCrashes && { startCrashes }) });
    this.afterRequests.add(id);
    return id;
  }

  /**
   * The budget at the beginning of a run with these crashes during first starts.
   * @param mayGoOn whether another one is possible.
   */
  atStart(startCrashes: readonly StartCrash[], mayGoOn: boolean): number {
    // The model's full budget has id 0.
    const id = startCrashes.reduce((left) => this.spend(left, "crashes"), 0);
    return mayGoOn ? this.#id({ ...this.#budgets[id]!, startCrashes }) : id;
  }

  startCrashes(id: number): readonly StartCrash[] | undefined {
    return this.#budgets[id]!.startCrashes;
  }

  /** The budget with which an ordinary step begins, after which no first start can be interrupted. */
  started(id: number): number {
    const { startCrashes: _, ...budget } = this.#budgets[id]!;
    return this.#id(budget);
  }

  /** The indices of the requests that no run has submitted. */
  get neverSubmitted(): readonly number[] {
    const left = new Set(this.#requests.keys());
    for (const id of this.afterRequests) {
      const { requests } = this.#budgets[id]!;
      for (const position of left) if (!requests.includes(position)) left.delete(position);
    }
    return [...left].filter((position) => this.images.every((image) => left.has(image[position]!)));
  }

  /** Applies the nth permutation of the nodes to a budget; see {@link images}. */
  permuted(id: number, nth: number, nodes: readonly number[]): number {
    if (this.isListenersOnly[id]!) return id;
    const { requests, faults, awaited } = this.#budgets[id]!;
    const moved = (list: readonly number[], to: readonly number[]): readonly number[] =>
      list.map((item) => to[item]!).sort((a, b) => a - b);
    return this.#id({ requests: moved(requests, this.images[nth]!), faults, awaited: moved(awaited, nodes) });
  }

  /** The nodes that owe a client an answer; undefined unless `requestOrder` is "one at a time". */
  awaited(id: number): readonly number[] | undefined {
    return this.#awaitsAnswers ? this.#budgets[id]!.awaited : undefined;
  }

  /** The budget after the node has answered its client. */
  answered(id: number, node: number): number {
    const budget = this.#budgets[id]!;
    if (!budget.awaited.includes(node)) return id;
    return this.#id({ ...budget, awaited: budget.awaited.filter((other) => other !== node) });
  }

  faults(id: number): FaultsLeft {
    return this.#budgets[id]!.faults;
  }

  requestsLeft(id: number): readonly ClientRequest<V>[] {
    return this.#budgets[id]!.requests.map((position) => this.#requests[position]!);
  }

  submissions(id: number): readonly Submission[] {
    return (this.#submissions[id] ??= this.#submissionsOf(this.#budgets[id]!));
  }

  /** The budget once only listeners take steps. Messages to them may still be duplicated. */
  listenersOnly(id: number): number {
    const known = this.#listenersOnly[id]!;
    return known >= 0
      ? known
      : (this.#listenersOnly[id] = this.#onlyListenersWith(this.faults(id).duplication));
  }

  #onlyListenersWith(duplication: number): number {
    const key = `listeners ${duplication}`;
    const known = this.#ids.get(key);
    if (known !== undefined) return known;
    const faults = { crashes: 0, loss: 0, duplication };
    const added = this.#add({ requests: [], faults, awaited: [] }, key);
    this.isListenersOnly[added] = true;
    this.#listenersOnly[added] = added;
    return added;
  }

  /** The budget after one fault of this kind. */
  spend(id: number, fault: keyof FaultsLeft): number {
    const known = this.#spent[id]![fault];
    if (known >= 0) return known;
    const budget = this.#budgets[id]!;
    const left = budget.faults[fault] - 1;
    const next = this.isListenersOnly[id]!
      ? this.#onlyListenersWith(left)
      : this.#id({ ...budget, faults: { ...budget.faults, [fault]: left } });
    this.#spent[id]![fault] = next;
    return next;
  }

  #submissionsOf({ requests, faults, awaited }: Budget): readonly Submission[] {
    const node = (position: number): number => this.#requests[position]!.node;
    const isHeldBack = (position: number, index: number): boolean =>
      requests
        .slice(0, index)
        .some((earlier) =>
          this.#keepsOrder
            ? node(earlier) === node(position)
            : this.#events[earlier] === this.#events[position],
        );
    return requests.flatMap((position, index) => {
      const asked = node(position);
      if (isHeldBack(position, index) || awaited.includes(asked)) return [];
      const after = this.#id({
        requests: requests.toSpliced(index, 1),
        faults,
        awaited: this.#isCall[position]! ? [...awaited, asked].sort((a, b) => a - b) : awaited,
      });
      return [{ event: this.#events[position]!, after }];
    });
  }

  #id(budget: Budget): number {
    const { crashes, loss, duplication } = budget.faults;
    // Equal requests are interchangeable.
    const key = `${budget.requests.map((position) => this.#events[position]).join(" ")}, ${crashes} ${loss} ${duplication}, ${budget.awaited.join(" ")}${JSON.stringify(budget.startCrashes) ?? ""}`;
    return this.#ids.get(key) ?? this.#add(budget, key);
  }

  #add(budget: Budget, key: string): number {
    const id = this.#budgets.push(budget) - 1;
    this.#ids.set(key, id);
    this.#submissions.push(null);
    this.isListenersOnly.push(false);
    this.#listenersOnly.push(-1);
    this.#spent.push({ crashes: -1, loss: -1, duplication: -1 });
    return id;
  }
}
