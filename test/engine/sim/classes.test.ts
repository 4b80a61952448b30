// The simulator runs a class on live instances, or beside twins if something reads each state.
import { expect, test, vi } from "vitest";
import { costs, reliableNetwork, simulate } from "../../../src/engine/sim/index.ts";
import {
  at,
  choose,
  createRandom,
  milliseconds,
  nodes,
  Process,
  protocolOf,
} from "../../../src/protocols/core/index.ts";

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

test("a run that reads each state says which kind of state a copy has lost", () => {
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
  expect(() => decisionsOf(Hides, "count count", { onStep() {} })).toThrow(
    "the field `ticket` becomes 2, but on a copy it becomes 1. A copy cannot include #count",
  );
  expect(() => decisionsOf(Hides, "draw", { onStep() {} })).toThrow("each time that it takes the same step");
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

class Tally extends Process<Tally> {
  static durable = ["seen"] as const;
  seen = new Map<number, number[]>();
  ticks = 0;
  onStart() {
    this.onTick();
  }
  onTick() {
    this.ticks++;
    this.setTimer("tick", { min: 500, max: 3_000 });
  }
  onAdd({ item }: { item: number }) {
    this.broadcast("note", { items: this.seen.get(this.id) ?? [], item });
  }
  onNote({ items, item }: { items: number[]; item: number }, from: number) {
    items.push(choose(this, [item, -item]));
    this.seen.set(from, items);
    this.save();
    if (this.seen.size === this.n) this.decide(items);
  }
}

function tallySetup(seed: number) {
  const random = createRandom(seed);
  const some = (count: number, action: (item: number) => object) =>
    nodes(count).map((item) =>
      at(random.integer(0, 30_000), { node: random.integer(0, 2), ...action(item + 1) } as never),
    );
  const schedule = [
    ...some(8, (item) => ({ kind: "request", request: { kind: "add", item } })),
    ...some(2, () => ({ kind: "crash" })),
    ...some(4, () => ({ kind: "restart", disk: "kept" })),
  ];
  return { protocol: protocolOf(Tally, 3), nodes: 3, seed, schedule };
}

test.each([
  ["a time limit", { untilTime: 35_000 }, "time limit"],
  [
    "nodes that are busy at the end",
    { untilTime: 25_000, work: costs({ handle: 900, send: 0, persist: 0 }) },
    "time limit",
  ],
  ["a run that is cut back to its last progress", {}, "no progress"],
])("live instances give the same run as copies, with %s", (_, more, ending) => {
  for (const seed of ending === "no progress" ? [1] : [1, 2, 3, 4, 5, 6]) {
    const setup = { ...tallySetup(seed), ...more };
    const live = simulate(setup);
    expect(live.ended).toBe(ending);
    expect(live).toEqual(simulate({ ...setup, onStep() {} }));
  }
});

test("a node has one instance, however long the run", () => {
  let instances = 0;
  class Counts extends Process<Counts> {
    number = ++instances;
    #hidden = 0;
    count = 0;
    onCount() {
      this.count = ++this.#hidden;
      this.decide(null);
    }
  }
  const instancesFor = (requests: number) => {
    const schedule = nodes(requests).map((time) =>
      at(time, { kind: "request", node: 0, request: { kind: "count" } } as const),
    );
    instances = 0;
    const { states } = simulate({
      protocol: protocolOf(Counts, 1),
      nodes: 1,
      seed: 1,
      schedule,
      trace: "off",
    });
    expect(states[0]!.count).toBe(requests);
    return instances;
  };
  expect(instancesFor(45_000)).toBe(instancesFor(2));
});
