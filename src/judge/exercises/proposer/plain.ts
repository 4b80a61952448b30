/** One ballot in which nothing goes wrong, and all five acceptors promise. */
import { milliseconds, nodes, seconds, type Random } from "../../../protocols/core/index.ts";
import type { AcceptedProposal } from "../../../protocols/single-decree/index.ts";
import { plainCase } from "../../core/generated.ts";
import { proposalText, valueLabels } from "../../core/labels.ts";
import type { Trial } from "../../core/trial.ts";
import { sentIn } from "./effects.ts";
import { contextSource, type ProposerCalls, type Situation } from "./port.ts";

const situation: Situation = {
  self: 6,
  quorums: { kind: "majority", acceptors: nodes(5) },
  retry: { roundTrip: milliseconds(10), cap: seconds(1) },
};

/** Delivers promises until the proposer sends an accept, beginning with that of acceptor `first`, and returns how many that took and its value. */
function firstAccept(
  module: ProposerCalls,
  trial: Trial,
  own: string,
  accepted: AcceptedProposal<string> | null,
  first = 0,
) {
  trial.define(contextSource(situation));
  let step = module.onPropose(module.initial(), own, situation);
  const ballot = sentIn(step.effects)[0]?.message.ballot;
  if (ballot === undefined) return null;
  for (const nth of nodes(5)) {
    step = module.onPromise(step.state, (first + nth) % 5, { ballot, accepted }, situation);
    const message = sentIn(step.effects)[0]?.message;
    if (message?.kind === "accept") return { promises: nth + 1, value: message.value };
  }
  return null;
}

const calls = ["initial", "onPropose", "onPromise"] as const;

const valuesFrom = (random: Random) => valueLabels(random) as [string, string];

export const proposesAfterAll = plainCase<ProposerCalls>(calls, (module, trial, random) => {
  const [own] = valuesFrom(random);
  for (const first of nodes(5))
    trial.probe(() => {
      const accept = firstAccept(module, trial, own, null, first);
      trial.check("plain", accept !== null && accept.promises > 1, () =>
        accept === null
          ? {
              sentence: "All five acceptors have promised, and the proposer has sent no accept.",
              expected: "an accept, by now",
            }
          : {
              sentence: "The proposer sends its accept when one of five acceptors has promised.",
              expected: "no accept yet",
            },
      );
    });
});

export const adoptsFromAll = plainCase<ProposerCalls>(calls, (module, trial, random) => {
  const [own, value] = valuesFrom(random);
  const accepted = { ballot: { round: 1, node: 5 }, value };
  const accept = firstAccept(module, trial, own, accepted);
  trial.check("plain", accept?.value === value, () => ({
    sentence: `Every promise reports ${proposalText(accepted)}, and the proposer ${accept === null ? "sends no accept" : `proposes ${JSON.stringify(accept.value)}`}.`,
    expected: `an accept for ${JSON.stringify(value)}`,
  }));
});
