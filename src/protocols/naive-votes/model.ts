import { committee, family, type Knob, type Settings } from "../core/family.ts";
import { milliseconds, nodes } from "../core/index.ts";
import type { Model } from "../core/model.ts";
import { agreement, validity } from "../properties/index.ts";
import { firstCome, plainMajority, type NaiveVote } from "./index.ts";

type V = NaiveVote<string>;

const knobs: readonly Knob[] = [
  { name: "nodes", meaning: "voters", byDefault: 3, min: 2, max: 5 },
  { name: "proposers", meaning: "voters that also propose", byDefault: 2, min: 1, max: 3 },
];

/** A consensus model for a naive voting scheme, which must decide one of the proposed values. */
function model(protocol: Model<V>["protocol"], { nodes: count, proposers }: Settings): Model<V> {
  return {
    protocol,
    nodes: committee.slice(0, count),
    requests: nodes(proposers).map((node) => ({
      node,
      request: { kind: "propose", value: `${committee[node]}'s plan` },
    })),
    properties: [agreement<V>(), validity<V>()],
    sometimes: [{ name: "a value is decided", event: (_, event) => event.kind === "decide" }],
  };
}

export const firstComeFamily = family({
  name: "naive-first-come",
  title: "Naive consensus: each node decides the first proposal that it receives",
  knobs,
  model: (settings) => model(firstCome(nodes(settings.nodes)), settings),
});

export const plainMajorityFamily = family({
  name: "naive-majority",
  title: "Naive consensus: a majority vote, repeated if there is no majority",
  knobs: [
    ...knobs,
    { name: "ballots", meaning: "maximum rounds per proposer", byDefault: 2, min: 1, max: 4 },
  ],
  model(settings): Model<V> {
    const { ballots: rounds } = settings;
    const askAgainAfter = rounds === 1 ? null : milliseconds(100);
    return {
      ...model(plainMajority<string>({ everyone: nodes(settings.nodes), askAgainAfter }), settings),
      within: {
        name: `${rounds} rounds`,
        message: (message) => message.kind === "result" || message.round <= rounds,
      },
    };
  },
});
