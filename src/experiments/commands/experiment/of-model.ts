import { experiment, type Experiment } from "../../sweeps/index.ts";
import { namesOf, type Model } from "../../../engine/check/index.ts";
import { reliableNetwork, simulate } from "../../../engine/sim/index.ts";
import { seconds, type ProtocolTypes } from "../../../protocols/core/index.ts";

/** The limit on simulated time. Clients without an answer by then are excluded from the mean. */
const timeLimit = seconds(20);

/** A generic experiment for any model, in which each client makes its first call at time 0 and waits for the answer. */
export function experimentOn({ protocol, requests = [], ...model }: Model<ProtocolTypes>): Experiment {
  const nodes = namesOf({ protocol, ...model });
  const clients = [...new Set(requests.map(({ node }) => node))];
  const first = clients.map((client) => requests.find(({ node }) => node === client)!);
  return experiment({
    name:
      protocol.name
        .toLowerCase()
        .match(/[a-z0-9]+/g)
        ?.join("-") ?? "protocol",
    question: `How long do clients of ${protocol.name} wait for their first answer if messages are lost?`,
    parameters: { loss: [0, 0.05, 0.1, 0.2] },
    measures: {
      wait: { title: "mean time to answer", unit: "ms" },
      answered: { title: "runs in which every client got an answer", unit: "%", isYesOrNo: true },
    },
    seeds: 100,
    refuses: ({ loss }) =>
      loss >= 0 && loss <= 1 ? null : `loss must be a probability from 0 to 1; got ${loss}.`,
    run({ loss }, seed) {
      const { decisions } = simulate({
        protocol,
        nodes,
        seed,
        network: { ...reliableNetwork, loss },
        schedule: first.map((request) => ({ at: 0, action: { kind: "request", ...request } })),
        untilTime: timeLimit,
        trace: "off",
      });
      const answers = clients.flatMap((client) => decisions.find(({ node }) => node === client)?.at ?? []);
      const sum = answers.reduce((all, at) => all + at, 0);
      return {
        wait: answers.length === 0 ? null : sum / answers.length / 1_000,
        answered: answers.length === clients.length ? 100 : 0,
      };
    },
  });
}
