import { itemsFrom, type SparseArray } from "../../../protocols/core/index.ts";
import type {
  ClientCommand,
  NodeState,
  Proposal,
  Slot,
  SlotProposal,
  Value,
} from "../../../protocols/multi-paxos/index.ts";
import { portOfFunctions } from "../../core/port.ts";

/** A node of Multi-Paxos whose service appends words to a string, which shows the order of the commands. */
export type TextLogNode = NodeState<string, string, string>;

export interface LeaderModule {
  readonly valuesToPropose: (
    promises: readonly (readonly SlotProposal<string>[])[],
    from: Slot,
    own: readonly ClientCommand<string>[],
  ) => readonly Value<string>[];
  readonly firstSlotToPrepare: (state: TextLogNode) => Slot;
  readonly reports: (state: TextLogNode, from: Slot) => readonly SlotProposal<string>[];
}

/** The solution's functions as rules of the library's Multi-Paxos. */
export const leaderRules = ({ valuesToPropose, firstSlotToPrepare, reports }: LeaderModule) => ({
  asksFrom: firstSlotToPrepare,
  reports,
  adopts(reported: SparseArray<Proposal<string>>, slot: Slot): Value<string> | null {
    const promise = itemsFrom(reported).map(({ index, item }) => ({ slot: index, ...item }));
    return valuesToPropose([promise], slot, [])[0] ?? null;
  },
});

export const port = portOfFunctions<LeaderModule>(
  "leader.ts",
  ["valuesToPropose", "firstSlotToPrepare", "reports"],
  {
    provides: { "paxoslab/protocols/multi-paxos": ["noOp", "commandsIn"] },
    rules: (module) => ({ leaderRules: () => leaderRules(module) }),
  },
);
