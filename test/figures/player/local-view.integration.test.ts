import { expect, it } from "vitest";
import {
  committeeRun,
  crash,
  restart,
  separate,
  steadyNetwork,
} from "../../../src/course/scenarios/index.ts";
import { localPlayback, localView } from "../../../src/figures/player/local-view.ts";
import { player } from "../../../src/figures/player/index.ts";
import { originOf, type Run, type StepTaken } from "../../../src/engine/sim/index.ts";
import { createRandom, milliseconds, type ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { singleDecreePhrases, propose } from "../../../src/protocols/single-decree/index.ts";

const kurla = 1;

/** The steps of a run's nodes, with what they knew. */
function stepsIn<V extends ProtocolTypes>({ trace }: Run<V>): readonly StepTaken<V>[] {
  const steps: StepTaken<V>[] = [];
  originOf(trace)!.repeat({ onStep: (step) => void steps.push(step) });
  return steps;
}

/** Two wards want the money, calls are lost, and wards crash. */
function randomFaultRun(seed: number) {
  const random = createRandom(seed, "faults");
  const [node, at] = [random.integer(0, 2), milliseconds(random.integer(1, 40))];
  const schedule = [
    propose(0, "drains"),
    propose(2, "pumps", milliseconds(15)),
    crash(node, at),
    restart(node, milliseconds(45)),
  ];
  const network = { ...steadyNetwork, loss: 0.25, duplication: 0.1 };
  return committeeRun(schedule, { wards: 3, seed, network, untilTime: milliseconds(60) });
}

it("localView is the same for runs that are indistinguishable to the node", () => {
  const views = new Map<string, string>();
  const evenings = new Map<string, Set<string>>();
  for (let seed = 1; seed <= 60; seed++) {
    const run = randomFaultRun(seed);
    const steps = stepsIn(run);
    const own = steps.filter(({ node }) => node === kurla);
    for (const [place, asked] of own.entries()) {
      const before = own
        .slice(0, place)
        .map(({ input, context, transition }) => [input, context, transition]);
      const history = JSON.stringify([before, asked.input, asked.context]);
      const seen = localView({ trace: run.trace, steps }, asked);
      const view = JSON.stringify(localPlayback(seen, kurla, singleDecreePhrases));
      expect(view).toBe(views.get(history) ?? view);
      views.set(history, view);
      const elsewhere = JSON.stringify(run.trace.events.slice(0, asked.event));
      evenings.set(history, (evenings.get(history) ?? new Set()).add(elsewhere));
    }
  }
  // Otherwise, no two evenings would have been compared.
  const indistinguishable = [...evenings.values()].filter(({ size }) => size > 1);
  expect(indistinguishable.length).toBeGreaterThan(20);
});

it("player hides a message loss elsewhere until the user has answered", () => {
  const ask = [{ on: { kind: "accept" } }];
  const playbackWith = (faults: readonly ReturnType<typeof separate>[]) =>
    player(committeeRun([...faults, propose(0, "drains")], { wards: 3, network: steadyNetwork }), {
      title: "Does Andheri hear anything?",
      you: "Kurla",
      ask,
    }).playback;
  const [calm, flooded] = [playbackWith([]), playbackWith([separate("flood", [[0, 1], [2]])])];
  const seenIn = ({ situations }: typeof calm) => situations.find(({ seen }) => seen)!.seen;
  expect(seenIn(flooded)).toEqual(seenIn(calm));
  const losses = flooded.situations.flatMap(({ moves }) => moves.flatMap(({ loss }) => loss ?? []));
  expect(losses[0]).toMatchInlineSnapshot(`"The message to Andheri is lost: the network is partitioned."`);
});
