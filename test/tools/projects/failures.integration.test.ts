import { describe, expect, test } from "vitest";
import { keyValueService } from "../../../src/tools/projects/key-value.ts";
import {
  kvServer,
  paxosServer,
  projects,
  readSchedule,
  replay,
  replicatedStore,
  type ServerFactory,
} from "../../../src/tools/projects/index.ts";
import { answers, scenario } from "../../../src/tools/projects/scenarios.ts";
import type { ClientCall, Round } from "../../../src/engine/rounds/index.ts";
import {
  milliseconds,
  unchanged,
  type Protocol,
  type ProtocolTypes,
} from "../../../src/protocols/core/index.ts";
import { finish, judge } from "./judge.ts";
import { plantedBugs } from "./planted/index.ts";
import { correctSolutions } from "./solutions/index.ts";

const stepping =
  (step: Protocol<ProtocolTypes>["step"]): ServerFactory =>
  () => ({ name: "server", initial: () => ({ count: 0 }), step });

/** A server that responds to each message with these effects. */
const responding = (effects: (from: number) => unknown): ServerFactory =>
  stepping((state, input) =>
    input.kind === "message" ? ({ state, effects: effects(input.from) } as never) : unchanged(state),
  );

const sentenceFor = (server: ServerFactory): string | undefined =>
  replay(kvServer, server, kvServer.stages[0]!.scenarios[0]!)?.sentence;

test.each<[string, string, readonly Round[]]>([
  ["unanswered call", "request", [answers(["get x"])]],
  ["end of the faults", "crash", [answers([], { down: [2] }), answers(["get x"], { down: [2] })]],
  [
    "end of the faults",
    "drop",
    [{ kind: "period", calls: ["get x"], loss: 1, duration: milliseconds(400) }, answers([])],
  ],
])("a run without progress points at the %s, which is a %s", (name, kind, rounds) => {
  const { landmark, trace } = replay(replicatedStore, stepping(unchanged), scenario(3, rounds))!.record();
  expect([landmark!.name, trace.events[landmark!.event]!.kind]).toEqual([name, kind]);
});

describe("the report of a server's contract violation", () => {
  test("explains that the state was modified in place", () => {
    const server = stepping((state) => {
      (state as { count: number }).count++;
      return unchanged(state);
    });
    expect(sentenceFor(server)).toMatchInlineSnapshot(
      `"Server 0 failed on start: \`step\` changed its state or its input in place (TypeError: Cannot assign to read only property 'count' of object '#<Object>'). Return a modified copy instead."`,
    );
  });

  test("explains that a persisted value is read-only", () => {
    const disk = { count: 0 };
    const server = stepping((state, input) => {
      if (input.kind === "message") disk.count++;
      return { state, effects: [{ kind: "persist", value: disk }] };
    });
    expect(sentenceFor(server)).toContain("read only property 'count'");
    expect(disk.count).toBe(0);
  });

  test("quotes an unknown effect kind", () => {
    expect(sentenceFor(responding(() => [{ kind: "settimer" }]))).toMatchInlineSnapshot(
      `"Server 0 failed on the message call (sequence 1, operation get (key “x”)) from client 1: \`step\` returned an invalid result, because its effect number 1 has the unknown kind "settimer"."`,
    );
  });

  test("explains a malformed reply", () => {
    expect(
      sentenceFor(responding((to) => [{ kind: "send", to, message: { kind: "reply", result: null } }])),
    ).toMatchInlineSnapshot(
      `"Server 0 failed on the message call (sequence 1, operation get (key “x”)) from client 1: \`step\` returned an invalid result, because it sends {"kind":"reply","result":null} to client 1. A client understands only { kind: "reply", sequence, result }, with the sequence number of its call."`,
    );
  });

  test("locates state that is not plain data", () => {
    expect(sentenceFor(stepping(() => unchanged({ log: [new Map()] })))).toMatchInlineSnapshot(
      `"Server 0 failed on start: the state must be plain data, as in JSON, but it contains a Map at \`log.0\`."`,
    );
  });

  test("includes a thrown error and the run that led to it", () => {
    const error = new Error("Not implemented");
    const server = responding(() => {
      throw error;
    });
    const failure = replay(kvServer, server, kvServer.stages[0]!.scenarios[0]!)!;
    expect(failure).toMatchObject({ kind: "contract", cause: error });
    expect(failure.sentence).toMatchInlineSnapshot(
      `"Server 0 failed on the message call (sequence 1, operation get (key “x”)) from client 1: \`step\` threw Error: Not implemented."`,
    );
    expect(failure.record().trace.events.at(-1)).toMatchObject({ kind: "deliver", node: 0 });
  });

  test("explains an endless message loop", () => {
    expect(sentenceFor(responding(() => [{ kind: "send", to: 0, message: "again" }]))).toMatchInlineSnapshot(
      `"The servers took more than 20000 steps within one second. Look for messages that trigger each other without end, or for a timer that is far too short: durations are in microseconds."`,
    );
  });

  test("explains that server() must return a protocol", () => {
    expect(sentenceFor((() => undefined) as never)).toMatchInlineSnapshot(
      `"server({ servers: 1, snapshotEvery: 4 }) must return a protocol: an object with a name and the functions \`initial\` and \`step\`."`,
    );
  });
});

describe("the report of a failure that clients observe", () => {
  /** Calls one after the other, each by its own client, such as `"append a"` or `"get ab"`. */
  const explain = (...calls: string[]): string =>
    keyValueService.explain(
      calls.map((text, client): ClientCall => {
        const [kind, value] = text.split(" ");
        const operation = kind === "get" ? { kind, key: "x" } : { kind, key: "x", value };
        const result = kind === "get" ? (value ?? null) : "ok";
        return { client, operation, result, since: 0, invokedAt: 2 * client, returnedAt: 2 * client + 1 };
      }),
    );

  test.each([
    [
      ["append a", "append b", "append c", "get ac"],
      `Client 1's append of "b" to x was acknowledged and is gone`,
    ],
    [
      ["put a", "put b", "get a"],
      `Client 1's put of "b" to x was acknowledged and is gone, or the read was stale`,
    ],
    [["append a", "get aa"], `Client 0's append of "a" to x was applied twice`],
    [["append a", "get az"], `nobody wrote "z"`],
    [["append a", "append b", "get ba"], "but took effect after it"],
    [["append a", "put b", "get ab"], "did not replace the old value"],
  ])("explains the anomaly in the history %j", (calls, sentence) => {
    expect(explain(...calls)).toContain(sentence);
  });

  test("finds a lost write that overlaps the read but precedes a write that the read saw", () => {
    const call = (
      client: number,
      operation: object,
      result: string,
      invokedAt: number,
      returnedAt: number,
    ): ClientCall => ({
      client,
      operation: { key: "x", ...operation },
      result,
      since: 0,
      invokedAt,
      returnedAt,
    });
    const history = [
      call(1, { kind: "get" }, "f", 0, 5),
      call(2, { kind: "append", value: "e" }, "ok", 1, 2),
      call(3, { kind: "append", value: "f" }, "ok", 3, 4),
    ];
    expect(keyValueService.explain(history)).toContain(
      `Client 2's append of "e" to x was acknowledged before client 3's append of "f" to x began, and is gone`,
    );
  });

  test("lists the steps of the shrunk run", () => {
    const { server } = plantedBugs.find(({ name }) => name === "does not persist the sessions")!;
    const { failure } = judge("kv-server", server, { steps: 0 }).failed!;
    expect([failure.sentence, ...failure.record().story]).toMatchInlineSnapshot(`
      [
        "Client 1's append of "a" to x was applied twice: client 1's get of x returned "aa".",
        "Client 1 sends its append of "a" to x to server 0.",
        "Server 0 crashes.",
        "Server 0 restarts.",
        "Client 1 gets "ok" from server 0 for its append of "a" to x.",
        "Client 1 sends its get of x to server 0.",
        "Client 1 gets "aa" from server 0 for its get of x.",
        "In all, 1 message was lost or still in flight.",
      ]
    `);
  });

  test("lists the servers that were up when a call went unanswered", () => {
    const { server } = plantedBugs.find(({ name }) => name.includes("without replication"))!;
    const stage = replicatedStore.stages[2]!;
    expect(replay(replicatedStore, server, stage.scenarios[0]!)?.sentence).toMatchInlineSnapshot(
      `"Client 3's append of "b" to x was not answered within 5 s, although servers 1 and 2, a majority, were up and connected (server 0 was down)."`,
    );
  });
});

test.each(projects)(
  "$slug: a server that does nothing fails every scenario, all of which survive a trip through JSON",
  (project) => {
    for (const scenario of project.stages.flatMap(({ scenarios }) => scenarios)) {
      expect(readSchedule(project, JSON.parse(JSON.stringify(scenario)))).toEqual(scenario);
      expect(replay(project, stepping(unchanged), scenario)?.kind).toBe("progress");
    }
  },
);

test("readSchedule rejects a schedule for an unsupported number of servers", () => {
  expect(() => readSchedule(replicatedStore, kvServer.stages[0]!.scenarios[0])).toThrow(
    "replicated-store runs on 3 or 5",
  );
});

test("Fast Paxos earns the bonus, and loses it if it waits for a classic ballot", () => {
  const { server } = correctSolutions.find(({ project }) => project === "paxos-server")!;
  const classic: ServerFactory = (options) => {
    const fast = server(options);
    return {
      ...fast,
      step(state, input, context) {
        const { state: next, effects } = fast.step(state, input, context);
        const isCall = input.kind === "message" && input.from >= options.servers;
        return {
          state: next,
          effects: effects.filter(
            (effect) => !(isCall && effect.kind === "send" && effect.to < options.servers),
          ),
        };
      },
    };
  };
  const bonus = paxosServer.stages.at(-1)!;
  expect(finish(bonus.search(server)).schedule).toBeNull();
  expect(
    replay(paxosServer, classic, finish(bonus.search(classic)).schedule!)?.sentence,
  ).toMatchInlineSnapshot(
    `"Client 3's proposal of "a" was not answered within 45 ms, although all 3 servers were up and every message took 10 ms."`,
  );
});
