import * as fc from "fast-check";
import { expect, test } from "vitest";
import { explore, initialOutcome, type Model } from "../../../src/engine/check/index.ts";
import { successors } from "../../../src/engine/check/reference/actions.ts";
import { at, reliableNetwork, simulate, type Run } from "../../../src/engine/sim/index.ts";
import { sameData, type ScriptAction } from "../../../src/protocols/core/index.ts";
import { always } from "../../support/always.ts";
import { draft, modelOf, type Tiny } from "./tiny-protocols.ts";

/** What happened in a simulation, as steps of the model. */
function scriptOf({ trace: { events } }: Run<Tiny>): readonly ScriptAction<Tiny>[] {
  const arrivesAgain = (id: number, after: number): boolean =>
    events.slice(after + 1).some((event) => event.kind === "deliver" && event.id === id);
  return events.flatMap((event, index): readonly ScriptAction<Tiny>[] => {
    switch (event.kind) {
      case "start":
        return events.slice(0, index).some((before) => before.kind === "start" && before.node === event.node)
          ? [{ kind: "restart", node: event.node, disk: "kept" }]
          : [];
      case "deliver": {
        const { id, from, node: to, message } = event;
        return [{ kind: arrivesAgain(id, index) ? "duplicate" : "deliver", from, to, message }];
      }
      case "drop":
        return [{ kind: "drop", from: event.node, to: event.to, message: event.message }];
      case "timer":
        return [{ kind: "timer", node: event.node, timer: event.timer }];
      case "request":
        return [{ kind: "request", node: event.node, request: event.request }];
      case "crash":
        return [{ kind: "crash", node: event.node }];
      default:
        return [];
    }
  });
}

const weather = fc.record({
  seed: fc.integer({ min: 1, max: 1_000 }),
  loss: fc.constantFrom(0, 0.2),
  crashAt: fc.integer({ min: 0, max: 40 }),
  downFor: fc.integer({ min: 1, max: 40 }),
});

test("the model allows every step of a simulated run, and explore reaches its final state", async () => {
  let found = 0;
  const tried = await always(
    fc.property(draft, weather, (drawn, { seed, loss, crashAt, downFor }) => {
      const { protocol, nodes, requests = [] } = modelOf(drawn);
      const run = simulate<Tiny>({
        protocol,
        nodes,
        seed,
        network: { ...reliableNetwork, latency: { kind: "uniform", min: 1, max: 20 }, loss },
        schedule: [
          ...requests.map(({ node, request }, index) => at(10 * index, { kind: "request", node, request })),
          at(crashAt, { kind: "crash", node: 0 }),
          at(crashAt + downFor, { kind: "restart", node: 0 }),
        ],
        untilSteps: 20,
      });
      const script = scriptOf(run);
      const lost = script.filter(({ kind }) => kind === "drop").length;
      const model: Model<Tiny> = {
        protocol,
        nodes,
        requests,
        crashes: { most: 1, strikes: "between steps" },
        network: { kind: "unordered", loss: lost },
      };
      let { state } = initialOutcome(model);
      for (const action of script) {
        const step = successors(model, state).find((one) => sameData(one.action, action));
        expect(step, JSON.stringify({ action, state })).toBeDefined();
        state = step!.outcome.state;
      }
      expect(state.nodes.map((node) => node.state)).toEqual(run.states);
      const isThere: Model<Tiny>["sometimes"] = [
        {
          name: "the end",
          state: (other) => sameData(other.nodes, state.nodes) && sameData(other.inFlight, state.inFlight),
        },
      ];
      const report = explore({ ...model, sometimes: isThere }, { states: 500, surroundings: "not watched" });
      if (report.ended !== "exhausted") return;
      found++;
      expect(report.sometimes[0]!.witness).not.toBeNull();
    }),
    500,
  );
  expect(found).toBeGreaterThan(tried / 10);
});
