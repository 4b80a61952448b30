import { brief, type SequentialSpecification } from "../specification.ts";
import { orderOfItems } from "../queue-order.ts";

/** The operations of `fifoQueue`. */
export type QueueOperation<Item> =
  | { readonly kind: "enqueue"; readonly queue: string; readonly item: Item }
  | { readonly kind: "dequeue"; readonly queue: string };

/** An enqueue returns "ok"; a dequeue returns the item, or null if the queue is empty. */
export type QueueResult<Item> = Item | null | "ok";

/** The sequential specification of named FIFO queues, the running example of Herlihy and Wing. */
export function fifoQueue<Item>(): SequentialSpecification<
  readonly Item[],
  QueueOperation<Item>,
  QueueResult<Item>
> {
  return {
    name: "FIFO queue",
    initial: () => [],
    partition: ({ queue }) => queue,
    outcomes(items, operation) {
      switch (operation.kind) {
        case "enqueue":
          return [{ state: [...items, operation.item], result: "ok" }];
        case "dequeue": {
          const [first, ...rest] = items;
          return [{ state: rest, result: first ?? null }];
        }
      }
    },
    shortcut: orderOfItems((operation) => {
      const { kind, ...rest } = operation as QueueOperation<unknown>;
      return kind === "enqueue" ? { adds: "item" in rest ? rest.item : null } : "takes";
    }),
    isReadOnly: ({ kind }, observed) => kind === "dequeue" && observed?.result === null,
    describe(operation, observed) {
      if (operation.kind === "enqueue") return `enqueue ${brief(operation.item)}`;
      const asked = operation.queue === "" ? "dequeue" : `dequeue ${operation.queue}`;
      return observed === null ? asked : `${asked} → ${brief(observed.result)}`;
    },
  };
}
