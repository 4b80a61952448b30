import { viewChangeCosts } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";

/**
 * After one command is executed, the current or next leader crashes and another command arrives. The experiment counts
 * the view-change messages sent until the first replica executes that command. For PBFT these are view-change and
 * new-view messages. For HotStuff they are new-view messages, catch-up messages and the first proposal of the new view.
 * Messages from or on behalf of clients are excluded.
 */
export default experiment({
  name: "view-change-cost",
  question: "How much communication does a view change take, depending on the number of replicas?",
  parameters: {
    protocol: Object.keys(viewChangeCosts) as (keyof typeof viewChangeCosts)[],
    /** n = 3f + 1. */
    nodes: [4, 7, 10, 13, 16, 19, 22, 25, 28, 31],
  },
  measures: {
    messages: { title: "messages of a view change", unit: "messages" },
    kilobytes: { title: "bytes of a view change, Ed25519 signatures", unit: "kB" },
    signatures: { title: "signatures of a view change", unit: "signatures" },
    messagesToCommit: { title: "messages to the first commit", unit: "messages" },
    kilobytesToCommit: { title: "bytes to the first commit", unit: "kB" },
    time: { title: "from the crash to the first commit", unit: "ms" },
  },
  seeds: 5,
  plot: {
    kind: "lines",
    title: "The cost of a view change",
    x: "nodes",
    y: ["messages", "kilobytes"],
    xScale: "log",
    yScale: "log",
    words: { nodes: { title: "nodes, n = 3f + 1" } },
    laws: [
      { title: "n² messages", measure: "messages", factor: 1, power: 2 },
      { title: "4 n messages", measure: "messages", factor: 4, power: 1 },
      { title: "0.19 n³ kB", measure: "kilobytes", factor: 0.19, power: 3 },
      { title: "0.35 n² kB", measure: "kilobytes", factor: 0.35, power: 2 },
      { title: "1.3 n kB", measure: "kilobytes", factor: 1.3, power: 1 },
    ],
  },
  refuses: ({ nodes }) =>
    Number.isInteger(nodes) && nodes >= 4 && nodes % 3 === 1
      ? null
      : `nodes must be 3f + 1 for an integer f of at least 1; got ${nodes}.`,
  run({ protocol, nodes }, seed) {
    const { change, toCommit, time } = viewChangeCosts[protocol]({ replicas: nodes, seed });
    return {
      messages: change.messages,
      kilobytes: change.bytes / 1_000,
      signatures: change.signatures,
      messagesToCommit: toCommit.messages,
      kilobytesToCommit: toCommit.bytes / 1_000,
      time: time / 1_000,
    };
  },
});
