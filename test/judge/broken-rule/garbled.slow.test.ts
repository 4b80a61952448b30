/** A diagnosis that threw would turn a failed stage into an error of the judge. */
import { expect, test } from "vitest";
import { firstBrokenRule } from "../../../src/judge/broken-rule/index.ts";
import { diagnoseStall } from "../../../src/judge/broken-rule/stall/index.ts";
import { diagnoseStore } from "../../../src/judge/broken-rule/store/index.ts";
import { brokenRuleHtml, brokenRuleLines } from "../../../src/judge/core/broken-rule-report.ts";
import { createRandom, nodes } from "../../../src/protocols/core/index.ts";
import {
  paxosServer,
  replay,
  replicatedStore,
  type ServerFactory,
} from "../../../src/tools/projects/index.ts";
import { plantedBugs } from "../../tools/projects/planted/index.ts";
import { serverIn, solutionText } from "../../tools/projects/solutions/index.ts";

const forgetfulStore = plantedBugs.find(({ name }) => name === "does not persist what it accepts")!.text;

const oddities = [null, 0, -1, 2.5, "", "<b>\u001B", true, [], { round: 1, node: 0 }, { round: 99, node: 7 }];
const kinds = ["prepare", "promise", "accept", "accepted", "reply"];

/** Drops one kind of message, or replaces one of its fields, at all servers or at some. */
function garbled(server: ServerFactory, seed: number): ServerFactory {
  const random = createRandom(seed, "garbling");
  const [kind, odd, spared] = [random.pick(kinds), random.pick(oddities), random.integer(0, 4)];
  const field = random.pick([
    "ballot",
    "value",
    "accepted",
    "slot",
    "command",
    "sequence",
    "result",
    "extra",
    null,
  ]);
  return (options) => {
    const protocol = server(options);
    return {
      name: protocol.name,
      initial: (self) => protocol.initial(self),
      step(before, input, context) {
        const { state, effects } = protocol.step(before, input, context);
        const changed = effects.flatMap((effect) => {
          if (effect.kind !== "send" || context.self === spared) return effect;
          const message = effect.message as { kind: string };
          if (message.kind !== kind) return effect;
          return field === null ? [] : { ...effect, message: { ...message, [field]: odd } };
        });
        return { state, effects: changed };
      },
    };
  };
}

test.each([
  [paxosServer.slug, paxosServer, solutionText("class-paxos")],
  [replicatedStore.slug, replicatedStore, forgetfulStore],
])(
  "whatever a server of %s sends, its diagnosis can be printed and drawn",
  { timeout: 240_000 },
  (_, project, text) => {
    const server = serverIn(text);
    const scenarios = project.stages.slice(0, 4).flatMap((stage) => stage.scenarios);
    const diagnoses = nodes(150).flatMap((seed) => {
      const schedule = scenarios[seed % scenarios.length]!;
      const failure = replay(project, garbled(server, seed), schedule);
      if (failure === null || (project !== paxosServer && failure.kind !== "safety")) return [];
      const { trace, steps, stall } = failure.record();
      const run = { trace, steps, acceptors: nodes(schedule.servers), stepOf: (event: number) => event };
      if (project !== paxosServer) return diagnoseStore(run, failure.suspectCalls) ?? [];
      const found = stall ? diagnoseStall(run, stall) : firstBrokenRule(run);
      return found === null || typeof found === "string" ? [] : found;
    });

    expect(diagnoses.length).toBeGreaterThan(0);
    for (const { broken } of diagnoses) {
      const words = [...brokenRuleLines(broken), ...(broken.marks ?? []).map((mark) => mark.text)];
      expect(words.join(" ")).not.toMatch(/undefined|\p{Cc}/u);
      expect(brokenRuleHtml(broken)).not.toContain("<b>");
    }
  },
);
