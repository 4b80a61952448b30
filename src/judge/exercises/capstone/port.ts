import type { ClientCommand } from "../../../protocols/core/index.ts";
import type { Value } from "../../../protocols/multi-paxos/index.ts";
import { courseParts, type Campaign, type Joints } from "../../../protocols/joined-log/index.ts";
import { portOfFunctions } from "../../core/port.ts";

type C = string;

export type CapstoneModule = Joints<C>;

/** The port supplies `valuesToPropose`, because a function cannot be part of a question. */
export interface CapstoneCalls extends Pick<Joints<C>, "acceptorAt" | "withAcceptor" | "recovered"> {
  readonly proposals: (
    campaign: Campaign<C>,
    first: Value<C>,
    own: readonly ClientCommand<C>[],
  ) => readonly Value<C>[];
}

const { valuesToPropose } = courseParts<never, C, never>().leader;

export const port = portOfFunctions<CapstoneModule, CapstoneCalls>(
  "capstone.ts",
  ["acceptorAt", "withAcceptor", "proposals", "recovered"],
  {
    calls: {
      proposals: ({ proposals }, campaign, first, own) => proposals(campaign, first, own, valuesToPropose),
    },
    provides: { "paxoslab/protocols/multi-paxos": ["noOp", "commandsIn"] },
  },
);
