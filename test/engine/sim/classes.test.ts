// The simulator runs a twin beside each node of a class.
import { expect, test, vi } from "vitest";
import { reliableNetwork, simulate } from "../../../src/engine/sim/index.ts";
import { at, choose, milliseconds, Process, protocolOf } from "../../../src/protocols/core/index.ts";

/** The decisions of one node that gets these requests, 20 ms apart. */
function decisionsOf(Class: new (around: never) => object, steps: string, more = {}) {
  const schedule = steps.split(" ").map((kind, index) => {
    const action = ["crash", "restart"].includes(kind)
      ? { kind, disk: "kept" }
      : { kind: "request", request: { kind } };
    return at(milliseconds(20 * (index + 1)), { ...action, node: 0 } as never);
  });
  const run = simulate({ protocol: protocolOf(Class, 1), nodes: 1, seed: 1, schedule, ...more });
  return run.decisions.map(({ decision }) => decision);
}

class Queue extends Process<Queue> {
  static durable = ["waiting"] as const;
  waiting = new Set<number>();
  onFill() {
    this.waiting.add(2).add(1);
    this.save();
  }
  onFirst() {
    this.decide([...this.waiting][0]);
  }
  onTellEach() {
    for (const item of this.waiting) this.send(0, "item", { item });
  }
  onItem({ item }: { item: number }) {
    this.decide(item);
  }
  onTellAll({ reads }: { reads?: boolean }) {
    this.send(0, "items", { items: [...this.waiting], reads: reads ?? false });
  }
  onTellFirst() {
    this.onTellAll({ reads: true });
  }
  onItems({ items, reads }: { items: number[]; reads: boolean }) {
    this.decide(reads ? items[0] : items.length);
  }
  onPick() {
    this.decide(choose(this, [...this.waiting]) > 0);
  }
}

test.each([
  ["fill tellAll", [2]],
  ["fill pick pick pick", [true, true, true]],
  ["fill first", [2]],
  ["fill tellFirst", [2]],
  ["fill crash restart first", [2]],
])("a Set keeps its order in the run `%s`", (steps, decisions) => {
  expect(decisionsOf(Queue, steps)).toEqual(decisions);
});

test("on a fifo link, a step's messages arrive in the order of the Set", () => {
  const network = { ...reliableNetwork, ordering: "fifo" };
  expect(decisionsOf(Queue, "fill tellEach", { network })).toEqual([2, 1]);
});

test("a constructor runs at every start, and only then", () => {
  class Booted extends Process<Booted> {
    bootedAt = this.now;
    constructor(around: never) {
      super(around);
      this.setTimer("tick", { min: milliseconds(30), max: milliseconds(30) });
    }
    onTick() {
      this.decide("tick");
    }
    onPing() {
      this.decide(this.bootedAt / 1_000);
    }
  }
  expect(decisionsOf(Booted, "ping ping crash restart ping")).toEqual([0, "tick", 0, 80, "tick"]);
});

test("a durable field that was saved as undefined does not return to its initial value", () => {
  class Forgets extends Process<Forgets> {
    static durable = ["leader"] as const;
    leader: number | undefined = 0;
    onForget() {
      this.leader = undefined;
      this.save();
    }
    onReport() {
      this.decide(this.leader ?? "nobody");
    }
  }
  expect(decisionsOf(Forgets, "forget crash restart report")).toEqual(["nobody"]);
});

test("an instance of another class is changed once in each step, also after a restart", () => {
  class Counter {
    #count = 0;
    next() {
      return ++this.#count;
    }
  }
  class Counts extends Process<Counts> {
    static durable = ["counter"] as const;
    counter = new Counter();
    onCount() {
      this.decide(this.counter.next());
      this.save();
    }
  }
  expect(decisionsOf(Counts, "count count crash restart count")).toEqual([1, 2, 3]);
});

test("a handler that prints does so once", () => {
  class Loud extends Process<Loud> {
    onPrint() {
      console.log("hello");
    }
  }
  const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
  decisionsOf(Loud, "print");
  expect(log.mock.calls).toEqual([["hello"]]);
  log.mockRestore();
});

test("an error says which kind of state was lost", () => {
  class Hides extends Process<Hides> {
    static next = 0;
    #count = 0;
    ticket = 0;
    onCount() {
      this.ticket = ++this.#count;
    }
    onDraw() {
      this.ticket = ++Hides.next;
    }
  }
  expect(() => decisionsOf(Hides, "count count")).toThrow(
    "the field `ticket` becomes 2, but on a copy it becomes 1. A copy cannot include #count",
  );
  expect(() => decisionsOf(Hides, "draw")).toThrow("each time that it takes the same step");
});

test("a wrong number of nodes is refused only if the class uses it", () => {
  class Greets extends Process<Greets> {
    onAll() {
      this.broadcast("self");
    }
    onSelf() {
      this.decide(this.id);
    }
  }
  expect(decisionsOf(Greets, "self", { nodes: 2 })).toEqual([0]);
  expect(() => decisionsOf(Greets, "all", { nodes: 2 })).toThrow("Write protocolOf(Greets, 2)");
});
