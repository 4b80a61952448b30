/** The small systems in which a learner's design is attacked. It may have any messages, fields and timers, so only its decisions are judged. */
import type { Model } from "../../engine/check/index.ts";
import {
  formatData,
  majority,
  nodes,
  protocolOf,
  seconds,
  type NodeId,
  type Phrasebook,
  type Picture,
  type Protocol,
  type ProtocolTypes,
  type Time,
} from "../../protocols/core/index.ts";
import { kindOf } from "../../figures/index.ts";
import { agreement, logAgreement } from "../../protocols/properties/index.ts";
import { singleDecreeSheet } from "../../protocols/single-decree/index.ts";
import {
  commandInWords,
  durablePaxosHarness,
  fastPaxosHarness,
  fastRoundSheet,
  listedLogSheet,
  multiPaxosHarness,
  paxosHarness,
  wardNames,
  withOutsiders,
  type Harness,
  type ProcessClass,
} from "../listings/index.ts";
import type { Arena } from "./attacker.ts";
import { learningRule, proposingRule } from "./rules.ts";

type V = ProtocolTypes;

/** How the designs of one lesson are attacked. */
export interface DesignCheck {
  readonly stages: readonly DesignStage[];
  /** The harness of the lesson's listing, whose scripted trials come last. */
  readonly harness: Harness;
}

export interface DesignStage {
  /** The bounds in a few words. */
  readonly name: string;
  /** In the attacker's units, of which a million take about a second. */
  readonly work: number;
  readonly arenaOf: (Class: ProcessClass) => Arena;
}

const pause = "a long pause";

/** Longer than any wait that a design may assume to be enough. */
const jump = seconds(365 * 24 * 3_600);

/** The clock does not advance during a search, which would hide all code that waits for it. So a node's clock may jump at any moment. */
function withJumpingClock(protocol: Protocol<V>): Protocol<V> {
  const again = { kind: "set-timer", timer: pause, after: { min: 0, max: 0 } } as const;
  const clocked: Protocol<
    Omit<V, "state"> & { readonly state: { readonly fields: unknown; readonly now: Time } }
  > = {
    name: protocol.name,
    initial: (self) => ({ fields: protocol.initial(self), now: 0 }),
    step({ fields, now }, input, { self, choose, twins }) {
      if (input.kind === "timer" && input.timer === pause)
        return { state: { fields, now: now + jump }, effects: [] };
      const { state, effects } = protocol.step(fields, input, { self, now, choose, twins });
      // Two jumps tell the three cases of an interval apart: before it, within it, and after it.
      return { state: { fields: state, now }, effects: now < 2 * jump ? [...effects, again] : effects };
    },
  };
  return clocked;
}

function readsClock(Class: object): boolean {
  const base = Object.getPrototypeOf(Class) as object;
  // The last class is `Process`, which defines the clock.
  return (
    base !== Function.prototype &&
    (/\bnow\b/.test(Function.prototype.toString.call(Class)) || readsClock(base))
  );
}

function designOf(
  Class: ProcessClass,
  n: number,
  sheets: Pick<Picture<V>, "sheet" | "logSheet">,
): Protocol<V> {
  const protocol = protocolOf(Class, n) as unknown as Protocol<V>;
  const picture: Picture<V> = {
    disk: () => ({}),
    memory: () => ({}),
    face: (message) => ({ word: kindOf(message), glyphs: [] }),
    ...sheets,
  };
  const phrases: Partial<Phrasebook<V>> = {
    picture,
    decision(decision) {
      const { slot, value } = Object(decision) as { readonly slot?: number; readonly value?: unknown };
      return slot === undefined
        ? `decides ${formatData(value)}`
        : `applies ${formatData(value)} in slot ${slot}`;
    },
  };
  return { ...(readsClock(Class) ? withJumpingClock(protocol) : protocol), phrases };
}

const common = { requestOrder: "listed", network: { kind: "set" }, properties: [agreement()] } as Omit<
  Model<V>,
  "protocol" | "nodes"
>;

const rules = [learningRule, proposingRule];

const proposing =
  (
    n: number,
    asks: readonly (readonly [NodeId, string])[],
    timeouts: number,
    crashes?: Model<V>["crashes"],
  ) =>
  (Class: ProcessClass): Arena => ({
    values: [...new Set(asks.map(([, value]) => value))],
    timeouts,
    rules,
    model: {
      ...common,
      protocol: designOf(Class, n, { sheet: singleDecreeSheet(majority(nodes(n))) as never }),
      nodes: wardNames(n),
      requests: asks.map(([node, value]) => ({ node, request: { kind: "propose", value } })),
      ...(crashes && { crashes }),
    },
  });

const logging =
  (n: number, payers: readonly NodeId[], timeouts: number) =>
  (Class: ProcessClass): Arena => {
    const values = payers.map((_, nth) => `pay ${60 + 10 * nth}`);
    const asEntry = (decision: unknown) => {
      const { slot, value } = decision as { readonly slot: number; readonly value: unknown };
      return { kind: "applied", slot, entry: commandInWords(value), executed: [] } as const;
    };
    const model: Model<V> = {
      ...common,
      protocol: designOf(Class, n, { logSheet: listedLogSheet(n) }),
      nodes: wardNames(n),
      requests: payers.map((node, nth) => ({ node, request: { kind: "command", value: values[nth] } })),
      properties: [logAgreement(asEntry)],
    };
    return { values, timeouts, rules, model };
  };

const racing =
  (n: number, timeouts: number) =>
  (Class: ProcessClass): Arena => {
    const [values, clients] = [
      ["drains", "pumps"],
      [n + 1, n + 2],
    ];
    const proposals = clients.flatMap((from, nth) =>
      nodes(n).map((to) => ({ from, to, message: { kind: "fastProposal", value: values[nth] } })),
    );
    const protocol = designOf(Class, n, { sheet: fastRoundSheet(n) });
    // Two chosen values show only if the Mayor goes on to learn both.
    const requests = [{ node: n, request: { kind: "propose", value: values[0] } }];
    const model = { ...common, protocol, requests, nodes: [...wardNames(n), "the Mayor", "Desai", "Patil"] };
    return { values, timeouts, model: withOutsiders(model, clients, proposals) };
  };

const rivals = [
  [0, "drains"],
  [1, "pumps"],
] as const;
const [twoCrashes, oneProposer] = [
  { most: 2, nodes: [0] },
  [
    [0, "drains"],
    [0, "pumps"],
  ] as const,
];

export const durableDesigns: DesignCheck = {
  harness: durablePaxosHarness,
  stages: [
    {
      name: "three nodes, two proposers and a crash",
      work: 1_500_000,
      arenaOf: proposing(3, rivals, 2, { most: 1 }),
    },
    {
      name: "one proposer, up to 2,000 ballots and two crashes",
      work: 2_500_000,
      arenaOf: (Class) => ({ ...proposing(3, oneProposer, 2, twoCrashes)(Class), lostRequests: 2_000 }),
    },
    {
      name: "one proposer, three requests and two crashes",
      work: 2_000_000,
      arenaOf: proposing(3, [[0, "drains"], ...oneProposer], 2, twoCrashes),
    },
    {
      name: "three nodes, three requests and two crashes",
      work: 1_500_000,
      arenaOf: proposing(3, [...rivals, [0, "pumps"]], 2, { most: 2 }),
    },
  ],
};

export const duellingDesigns: DesignCheck = {
  harness: paxosHarness,
  stages: [
    { name: "three nodes, two proposers and two retries", work: 1_500_000, arenaOf: proposing(3, rivals, 2) },
    {
      name: "three nodes and two proposers with two requests each",
      work: 1_500_000,
      arenaOf: proposing(3, [...rivals, ...rivals], 0),
    },
    {
      name: "three nodes and three proposers with five requests",
      work: 1_500_000,
      arenaOf: proposing(3, [...rivals, [2, "pumps"], [1, "pumps"], [2, "pumps"]], 0),
    },
    {
      name: "three nodes, two proposers and twelve retries",
      work: 1_500_000,
      arenaOf: proposing(3, rivals, 12),
    },
    {
      name: "five nodes, three proposers and three retries",
      work: 1_000_000,
      arenaOf: proposing(5, [...rivals, [4, "pumps"]], 3),
    },
  ],
};

export const logDesigns: DesignCheck = {
  harness: multiPaxosHarness,
  stages: [
    { name: "three nodes, two commands and three timeouts", work: 3_000_000, arenaOf: logging(3, [0, 1], 3) },
    {
      name: "three nodes, three commands and six timeouts",
      work: 2_500_000,
      arenaOf: logging(3, [0, 1, 2], 6),
    },
    { name: "five nodes, two commands and four timeouts", work: 2_000_000, arenaOf: logging(5, [0, 1], 4) },
  ],
};

export const fastDesigns: DesignCheck = {
  harness: fastPaxosHarness,
  stages: [
    {
      name: "four acceptors, two clients, two timeouts and a further round",
      work: 3_000_000,
      arenaOf: racing(4, 2),
    },
    {
      name: "five acceptors, two clients, two timeouts and a further round",
      work: 4_000_000,
      arenaOf: racing(5, 2),
    },
  ],
};
