import { milliseconds } from "../../protocols/core/index.ts";
import { saturate } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { greaterThan, firstProblem, integerAtLeast } from "../sweeps/helpers.ts";

const [clients, batch] = [64, 4];

/**
 * With a window of 1, a command waits for the round trips of all commands before it. A wider window shortens that wait, up to the
 * point where every client's command is in flight. On a fast network the leader saturates before that point. Widening the window
 * further then only spreads the same commands over more slots, each of which costs the leader time.
 */
export default experiment({
  name: "pipeline-window",
  question: "How much does the latency fall if more slots are in flight?",
  parameters: {
    /** The maximum number of slots in flight. */
    window: [1, 2, 4, 8, 16, 32],
    /** In milliseconds: one-way latency between nodes. */
    distance: [0.5, 5],
  },
  measures: {
    latency: { title: "median latency", unit: "ms" },
    throughput: { title: "commands answered", unit: "thousands per second" },
    busy: { title: "utilisation of the leader", unit: "% of the time" },
  },
  seeds: 20,
  plot: {
    kind: "lines",
    title: "How wide should the window be?",
    x: "window",
    y: ["latency", "throughput"],
    xScale: "log",
    yScale: "log",
    words: {
      window: { title: "window: maximum number of slots in flight" },
      distance: { title: "one-way latency", unit: "ms" },
    },
  },
  refuses: ({ window, distance }) =>
    firstProblem(integerAtLeast(1, { window }), greaterThan(0, "ms", { distance })),
  run({ window, distance }, seed) {
    const latency = milliseconds(distance);
    // The time to answer all clients once, one slot after the other.
    const cycle = 2 * latency * (clients / batch);
    const {
      perSecond,
      latency: took,
      utilisation,
    } = saturate({
      seed,
      window,
      batch,
      clients,
      latency,
      jitter: latency / 5,
      // With a wide window, batches keep shrinking for about a dozen cycles, until each slot holds one command.
      warmUp: 16 * cycle,
      length: 8 * cycle,
    });
    return { latency: took.p50 / 1_000, throughput: perSecond / 1_000, busy: 100 * utilisation };
  },
});
