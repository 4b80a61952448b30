// In each class, `change` is followed by `report`, which decides true if the class behaves as ordinary JavaScript does.
import { describe, expect, test } from "vitest";
import { withClients, type Model } from "../../../src/engine/check/index.ts";
import { Process, protocolOf, type ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { linearizability, register } from "../../../src/protocols/properties/index.ts";
import { headline, verify, walk } from "../../../src/tools/verify/index.ts";

function modelOf(Class: new (around: never) => object, requests = ["change", "report"], more = {}) {
  return {
    protocol: protocolOf(Class, 1),
    nodes: 1,
    requests: requests.map((kind) => ({ node: 0, request: { kind } })),
    requestOrder: "listed",
    properties: [
      {
        name: "never decides true",
        initial: false,
        observe: (seen, _, event) => seen || (event.kind === "decide" && event.decision === true),
        violation: (seen) => (seen ? "it did" : null),
      },
    ],
    ...more,
  } as Model<ProtocolTypes>;
}

class Tally extends Map<string, number> {
  override get(key: string) {
    return super.get(key) ?? 0;
  }
}

test("collections, missing fields, private members and arrow functions work", async () => {
  class Ordinary extends Process<Ordinary> {
    votes: Set<number> | null = null;
    heard!: Map<string, Set<number>>;
    gone: Set<number> | null = new Set();
    tally = new Tally();
    leader?: number = 0;
    get #quorum() {
      return 1;
    }
    onStart() {
      this.heard = new Map([["a", new Set()]]);
    }
    onChange = () => {
      [this.votes, this.gone] = [new Set([1]), null];
      this.heard.get("a")!.add(1);
      delete this.leader;
    };
    onReport() {
      const isFilled =
        this.votes?.size === this.#quorum && this.heard.get("a")!.has(1) && this.tally.get("a") === 0;
      this.decide(isFilled && this.gone === null && this.leader === undefined);
    }
  }
  expect((await verify(modelOf(Ordinary))).outcome.kind).toBe("violated");
  expect(headline(await verify(modelOf(Ordinary, ["report"])))).toMatch(/^Held: .* within these bounds\.$/);
});

const idle = { name: "idle" };
const secrets = new WeakMap<object, number>();

class Constant extends Process<Constant> {
  phase = idle;
  onChange() {}
  onReport() {
    this.decide(this.phase === idle);
  }
}
class TwoNames extends Process<TwoNames> {
  log: { done: boolean }[] = [];
  current = { done: false };
  onChange() {
    this.log.push(this.current);
  }
  onReport() {
    this.current.done = true;
    this.decide(this.log[0]!.done);
  }
}
class Secret extends Process<Secret> {
  onChange() {
    secrets.set(this, 1);
  }
  onReport() {
    this.decide(secrets.get(this) === 1);
  }
}
class Promised extends Process<Promised> {
  count = 0;
  onChange() {
    void Promise.resolve().then(() => this.count++);
  }
  onReport() {
    this.decide(this.count === 1);
  }
}
class Throws extends Process<Throws> {
  #leader: { id: number } | null = null;
  onChange() {
    this.#leader = { id: 1 };
  }
  onReport() {
    this.decide(this.#leader!.id === 1);
  }
}
class Forwards extends Process<Forwards> {
  waiting = new Set<number>();
  onChange() {
    this.waiting.add(2).add(1);
  }
  onReport() {
    this.send(0, "items", { items: [...this.waiting] });
  }
  onItems({ items }: { items: number[] }) {
    this.decide(items[0] === 2);
  }
}

test("the order in which a collection was filled is part of the state", async () => {
  class Smallest extends Forwards {
    override onReport() {
      this.decide([...this.waiting][0] === 1);
    }
  }
  expect((await verify(modelOf(Forwards))).outcome.kind).toBe("violated");
  expect(headline(await verify(modelOf(Smallest)))).toMatch(/^Held: .* within these bounds\.$/);
});

test("requests to a server are no calls, and do not wait for an answer", async () => {
  class Register extends Process<Register> {
    value = 0;
    onCall({ sequence }: { sequence: number }, client: number) {
      this.send(client, "reply", { sequence, result: this.value < 2 ? 0 : 1 });
    }
    onCompact() {
      this.value++;
    }
  }
  const served = withClients(protocolOf(Register, 1), {
    servers: 1,
    clients: { A: [{ kind: "read" }] },
  });
  const compact = { node: 0, request: { kind: "compact" } };
  const after = async (...more: object[]) =>
    verify({
      ...served,
      requests: [...served.requests, ...more],
      properties: [linearizability(register(0))],
    } as never);
  expect(headline(await after(compact))).toMatch(/^Held/);
  expect(headline(await after(compact, compact))).toMatch(/^Violated: linearizability/);
});

describe("is refused:", () => {
  test.each([
    [Constant, /it decides true, but on a copy it decides false.*`sameData`/],
    [TwoNames, /the field `log` becomes \[\{"done":true\}\]/],
    [Secret, /it decides true, but on a copy it decides false/],
    [Promised, /after its handler has returned, the field `count`/],
    [Throws, /it does not, but on a copy it throws TypeError.*#leader/],
  ])("%o", (Class, message) => expect(verify(modelOf(Class))).rejects.toThrow(message));

  test("hidden state, also where no proof is attempted", async () => {
    await expect(walk(modelOf(Secret), { walks: 1 })).rejects.toThrow("behaves differently");
    await expect(verify(modelOf(Secret), { depth: 1 })).rejects.toThrow("behaves differently");
  });

  test("a number of nodes other than that of the servers", async () => {
    class Counts extends Process<Counts> {
      onCall() {
        this.decide(this.n);
      }
    }
    await expect(verify(modelOf(Counts, ["call"], { nodes: 2 }))).rejects.toThrow("but 2 run it");
    const served = (n: number) =>
      verify(withClients(protocolOf(Counts, n), { servers: 1, clients: { A: ["x"] } }));
    await expect(served(2)).rejects.toThrow("Write protocolOf(Counts, 1)");
    expect((await served(1)).outcome.kind).toBe("held");
  });
});

/** Counts two timers up to `size`, and calls `late` in one state that random runs do not reach. */
const deep = (size: number, late: (node: { phase: object; waiting: Set<number> }) => boolean) =>
  class Deep extends Process<Deep> {
    counts = { a: 0, b: 0 };
    phase = { name: "idle" };
    waiting = new Set<number>();
    onStart() {
      for (const timer of ["a", "b"] as const) this.setTimer(timer, { min: 1, max: 1 });
    }
    onA() {
      this.count("a");
    }
    onB() {
      this.count("b");
    }
    count(timer: "a" | "b") {
      if (this.counts.a === size && this.counts.b === 3) this.decide(late(this));
      this.phase = timer === "b" ? idle : { ...idle };
      if (this.counts[timer] === size) return;
      this.counts[timer]++;
      this.waiting.add(2).add(1);
      this.setTimer(timer, { min: 1, max: 1 });
    }
  };

test("a comparison with a constant is found in a step that no random run takes", async () => {
  await expect(
    verify(
      modelOf(
        deep(40, ({ phase }) => phase === idle),
        [],
      ),
    ),
  ).rejects.toThrow(/^.*"counts":\{"a":40,"b":3\}.*it decides true.*$/);
});

describe("the first line says what was only sampled:", () => {
  const firstLine = async (...given: Parameters<typeof modelOf>) => headline(await verify(modelOf(...given)));

  test("the steps for which the budget does not suffice", async () => {
    expect(
      await firstLine(
        deep(20, () => false),
        [],
      ),
    ).not.toContain("assuming");
    expect(
      await firstLine(
        deep(90, () => false),
        [],
      ),
    ).toContain(
      "assuming that the class behaves the same when its fields are copied (checked on a sample only)",
    );
  });

  test("a private field", async () => {
    class Patient extends Process<Patient> {
      #count = 0;
      onReport() {
        this.decide(++this.#count === 1_000);
        this.setTimer("report", { min: 1, max: 1 });
      }
    }
    expect(await firstLine(Patient, ["report"])).toContain("assuming that no step changes #count");
  });
});
