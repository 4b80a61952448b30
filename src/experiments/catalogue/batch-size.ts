import { milliseconds } from "../../protocols/core/index.ts";
import { saturate, throughputDefaults } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { firstProblem, atLeast, integerAtLeast } from "../sweeps/helpers.ts";

/**
 * A round of phase 2 and a disk write cost the same for one command as for many, and only client messages are paid for per
 * command. Larger batches therefore raise the throughput until there are too few waiting clients to fill them. Beyond that point
 * throughput can fall again, because the clients form fewer and larger groups and the leader is idle between groups.
 */
export default experiment({
  name: "batch-size",
  question: "How much does the throughput grow if a leader puts more commands into a slot?",
  parameters: {
    /** The maximum number of commands in a slot. */
    batch: [1, 2, 4, 8, 16, 32, 64, 128],
    /** In microseconds: the time to handle a message; sending one costs half as much. */
    message: [5, 20],
  },
  measures: {
    throughput: { title: "commands answered", unit: "thousands per second" },
    latency: { title: "median latency", unit: "ms" },
    busy: { title: "utilisation of the leader", unit: "% of the time" },
  },
  seeds: 20,
  plot: {
    kind: "lines",
    title: "How large should a batch be?",
    x: "batch",
    y: ["throughput", "latency", "busy"],
    xScale: "log",
    words: {
      batch: { title: "maximum batch size" },
      message: { title: "time to handle a message", unit: "µs" },
    },
  },
  refuses: ({ batch, message }) => firstProblem(integerAtLeast(1, { batch }), atLeast(0, "µs", { message })),
  run({ batch, message }, seed) {
    const { perSecond, latency, utilisation } = saturate({
      seed,
      batch,
      work: { ...throughputDefaults.work, handle: message, send: message / 2 },
      clients: 200,
      // Limit the slots in flight, so that the leader is not kept busy with small batches.
      window: 4,
      // With large batches, the clients take about half a second to settle into a steady state.
      warmUp: milliseconds(600),
      length: milliseconds(200),
    });
    return { throughput: perSecond / 1_000, latency: latency.p50 / 1_000, busy: 100 * utilisation };
  },
});
