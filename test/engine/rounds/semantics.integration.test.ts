// A run in rounds must be a run of the simulator, and one that the model checker's reference semantics allows.
import { expect, test } from "vitest";
import { inRounds } from "../../../src/tools/verify/index.ts";
import { clientPlanOf, outcomeAfter, withClients } from "../../../src/engine/check/index.ts";
import { guardedServer } from "../../../src/engine/rounds/guard.ts";
import {
  randomSchedules,
  recordSchedule,
  runSchedule,
  scriptOf,
  type System,
} from "../../../src/engine/rounds/index.ts";
import { play, type Trace } from "../../../src/engine/sim/index.ts";
import {
  dataKey,
  choose,
  markPure,
  milliseconds,
  type Model,
  type Protocol,
  type ProtocolTypes,
} from "../../../src/protocols/core/index.ts";
import { correctSolutions } from "../../tools/projects/solutions/index.ts";

const store = correctSolutions
  .find(({ project }) => project === "replicated-store")!
  .server({ servers: 3, snapshotEvery: 1 });

/** The store, with a free choice and with data that the simulator normalises. */
const server: Protocol<ProtocolTypes> = {
  name: "store",
  initial: (self) => ({ inner: store.initial(self) }),
  step(state, input, context) {
    const { state: inner, effects } = store.step((state as { inner: unknown }).inner, input, context);
    return {
      state: { inner, coin: input.kind === "timer" ? choose(context, [-0, 1, 2]) : undefined },
      effects,
    };
  },
};

function modelOf(protocol: Protocol<ProtocolTypes>): Model<ProtocolTypes> {
  const calls = ["a", "b", "c"].map((value) => ({ kind: "append", key: "x", value })) as never[];
  const clients = withClients(protocol, {
    servers: 3,
    clients: { Ann: calls, Bob: calls },
    attempts: 9,
    timeout: milliseconds(150),
  });
  return {
    ...clients,
    crashes: { most: 3, nodes: [0, 1, 2] },
    network: { kind: "unordered", duplication: 5 },
  };
}

/** A script has no clock and no losses, so times and network faults are left out. */
const comparable = ({ events }: Trace): readonly object[] =>
  events
    .filter((event) => "node" in event && event.kind !== "drop")
    .map((event) => ({ ...event, at: 0, id: 0, after: 0 }));

test("random schedules give the same events and states as the simulator and the reference semantics", () => {
  const model = modelOf(server);
  const { system, profile } = inRounds(model, clientPlanOf(model.protocol)!);
  // As for a project, the servers' data is frozen instead of copied.
  const frozen: System = {
    ...system,
    protocol: () => markPure(modelOf(guardedServer(server, 3, 5)).protocol),
  };
  const schedules = randomSchedules(profile, 1);
  const kinds = new Set<string>();
  for (let count = 0; count < 25; count++) {
    const schedule = schedules.next().value;
    const run = recordSchedule(frozen, schedule);
    const script = scriptOf(run, model.protocol);
    const states: unknown[] = [];
    const played = play({
      protocol: model.protocol,
      nodes: model.nodes,
      script,
      onStep: ({ transition }) => states.push(transition.state),
    });
    expect(JSON.stringify(comparable(played.trace))).toBe(JSON.stringify(comparable(run.trace)));
    expect(states).toStrictEqual(run.taken.map(({ transition }) => transition.state));
    const reference = outcomeAfter(model, script).state.nodes.map(({ state }) => state);
    expect(dataKey(reference)).toBe(dataKey(played.states));
    expect(runSchedule(frozen, schedule, { checksAtEnd: true }).steps).toBe(run.steps);
    for (const action of script)
      kinds.add("crashAfter" in action ? "crash in a step" : "outcome" in action ? "choice" : action.kind);
  }
  expect([...kinds].sort()).toEqual([
    "choice",
    "crash",
    "crash in a step",
    "deliver",
    "duplicate",
    "request",
    "restart",
    "timer",
  ]);
});
