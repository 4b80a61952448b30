import { byzantineGroup } from "../../../protocols/byzantine/index.ts";
import { milliseconds } from "../../../protocols/core/index.ts";
import { hotStuff, type HotStuff } from "../../../protocols/hotstuff/index.ts";
import {
  countMessages,
  scenario,
  type MessageCounts,
  type Scenario,
  type SeededOptions,
} from "../scenario.ts";
import { steadyNetwork, submit } from "../schedule.ts";
import { committee } from "../wards.ts";
import { resolutionBook } from "../../../protocols/pbft/index.ts";

export type ResolutionHotStuff = HotStuff<readonly string[], string, string>;

/** Four replicas run Chained HotStuff without faults, and a client submits one command to Dadar. */
export const chainedBlocks: Scenario<SeededOptions, ResolutionHotStuff, MessageCounts> = scenario({
  name: "chained-blocks",
  title: "A new leader for every block",
  defaults: { seed: 1 },
  story: () => ({
    protocol: hotStuff({ group: byzantineGroup(4), service: resolutionBook }),
    nodes: committee.slice(0, 4),
    network: steadyNetwork,
    schedule: [submit(3, { kind: "execute", client: 0, sequence: 1, command: "drains" })],
    untilTime: milliseconds(300),
    summary: (run) => countMessages(run.trace),
  }),
});
