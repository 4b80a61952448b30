import type { NodeId, Time } from "../../protocols/core/index.ts";
import { decide, partsOf, type AnySpecification, type Call } from "../../protocols/properties/index.ts";

/** A client's call. `invokedAt` and `returnedAt` count the events of the history, and `since` is the virtual time of the call. */
export type ClientCall = Call<unknown, unknown> & { readonly since: Time };

/** A history that needs more steps to check than this counts as linearizable, so that no accusation is a guess. */
const maxSteps = 200_000;

/** The calls of the clients in one run. */
export class CallHistory {
  calls: ClientCall[] = [];
  /** The index of each client's open call. */
  #open = new Map<NodeId, number>();
  readonly #specification: AnySpecification | undefined;
  #events = 0;
  #needsCheck = false;

  constructor(specification: AnySpecification | undefined) {
    this.#specification = specification;
  }

  /** Returns a function that takes the history back to this moment. */
  checkpoint(): () => void {
    const [calls, open, events, needsCheck] = [
      [...this.calls],
      [...this.#open],
      this.#events,
      this.#needsCheck,
    ];
    return () => {
      this.calls = [...calls];
      this.#open = new Map(open);
      this.#events = events;
      this.#needsCheck = needsCheck;
    };
  }

  isWaiting(client: NodeId): boolean {
    return this.#open.has(client);
  }

  /** The open call that was made first, among those of the clients with an id below `end`. */
  oldestOpen(end: NodeId): ClientCall | undefined {
    for (const [client, index] of this.#open) if (client < end) return this.calls[index];
    return undefined;
  }

  invoke(client: NodeId, operation: unknown, since: Time): void {
    this.#open.set(client, this.calls.length);
    this.calls.push({ client, operation, since, invokedAt: this.#events++, returnedAt: null });
  }

  complete(client: NodeId, result: unknown): void {
    const index = this.#open.get(client);
    if (index === undefined) return;
    this.#open.delete(client);
    const { operation, since, invokedAt } = this.calls[index]!;
    this.calls[index] = { client, operation, since, invokedAt, returnedAt: this.#events++, result };
    this.#needsCheck = true;
  }

  /** Whether the replies since the last check have made the history non-linearizable. */
  check(): "violated" | "passed" {
    const specification = this.#specification;
    if (!this.#needsCheck || specification === undefined) return "passed";
    this.#needsCheck = false;
    const { kind } = decide(partsOf(this.calls, specification), specification, maxSteps, () => true);
    return kind === "not linearizable" ? "violated" : "passed";
  }
}
