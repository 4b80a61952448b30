import Queue from "yocto-queue";
import type { NodeId, Time, ProtocolTypes } from "../../protocols/core/index.ts";
import type { ClientRequest } from "./event-queue.ts";
import type { Host } from "./host.ts";
import type { InputProcessor } from "./work.ts";

/** Holds the requests that have a `waitsFor` until their node can take them, in order for each node. */
export class RequestQueues<V extends ProtocolTypes> {
  readonly #queues = new Map<Host<V>, Queue<ClientRequest<V>>>();
  /** The nodes that have not decided anything since their latest request. */
  readonly #unanswered = new Set<NodeId>();

  add(host: Host<V>, request: ClientRequest<V>): void {
    const queue = this.#queues.get(host) ?? new Queue();
    queue.enqueue(request);
    this.#queues.set(host, queue);
  }

  onDecision(node: NodeId): void {
    this.#unanswered.delete(node);
  }

  /** Submits one request whose wait is over. Returns whether there was one. */
  submitNext(processor: InputProcessor<V>, now: Time): boolean {
    if (this.#queues.size === 0) return false;
    for (const [host, queue] of this.#queues) {
      const request = queue.peek()!;
      if (!host.isUp || host.isBusy) continue;
      if (request.waitsFor === "reply" && this.#unanswered.has(host.node)) continue;
      queue.dequeue();
      if (queue.size === 0) this.#queues.delete(host);
      this.#unanswered.add(host.node);
      processor.receive(host, { ...request, at: now });
      return true;
    }
    return false;
  }
}
