import {
  milliseconds,
  nodes,
  type NodeId,
  type Phrasebook,
  type Property,
  type Time,
} from "../../../protocols/core/index.ts";
import { simulate, type Network, type Run, type Scheduled } from "../../../engine/sim/index.ts";
import { sentIn } from "../../scenarios/scenario.ts";
import { resumed } from "../../scenarios/scene.ts";
import type { Scene } from "../../../figures/scene/index.ts";
import {
  constantNetwork,
  crash,
  cutLinks,
  reliableNetwork,
  restart,
  submit,
} from "../../scenarios/schedule.ts";
import { streamLayer } from "./manager.ts";
import type { StreamConfiguration, StreamLayer, StreamRules } from "./vocabulary.ts";
import { formatCount } from "../../../text/index.ts";

const managers = [0, 1, 2];
const extentNodes = [3, 4, 5, 6, 7];
const writer = 8;

const streamNodes: readonly string[] = [
  ...managers.map((index) => `manager ${index + 1}`),
  "Bandra",
  "Kurla",
  "Andheri",
  "Dadar",
  "Worli",
  "the writer",
];

export interface StreamDayOptions {
  /** The number of blocks to append, one every 10 ms. Default: 100. */
  readonly blocks?: number;
  readonly faults?: readonly Scheduled<StreamLayer>[];
  readonly rules?: Partial<StreamRules>;
  readonly network?: Network;
  readonly seed?: number;
  readonly until?: Time;
}

/** A period in which an extent node accepted appends for an extent, as a bar in a span chart. */
export interface Hosted {
  readonly row: string;
  readonly kind: string;
  readonly from: Time;
  readonly until: Time;
}

export interface StreamDay {
  readonly run: Run<StreamLayer>;
  /** When blocks were acknowledged. */
  readonly acknowledged: readonly Time[];
  /** `managers` counts the messages to or from managers, and `data` counts all others. */
  readonly messages: { readonly managers: number; readonly data: number };
  readonly hosted: readonly Hosted[];
}

const start = milliseconds(600);

/** The latency within one data centre. */
const defaultNetwork: Network = reliableNetwork({
  kind: "uniform",
  min: milliseconds(0.5),
  max: milliseconds(1.5),
});

/** A writer appends to a stream that is stored on five extent nodes and managed by three managers. */
export function streamDay(options: StreamDayOptions = {}): StreamDay {
  const { blocks = 100, faults = [], rules = {}, seed = 1, network = defaultNetwork } = options;
  const payments = nodes(blocks).map((index) =>
    submit(writer, `payment ${index + 1}`, start + index * milliseconds(10)),
  );
  const run = simulate<StreamLayer>({
    protocol: streamLayer({ managers, extentNodes, writer, rules }),
    nodes: streamNodes,
    seed,
    network,
    schedule: [...payments, ...faults],
    properties: [acknowledgedStays],
    untilTime: options.until ?? start + (blocks + 5) * milliseconds(10),
  });
  const sent = sentIn(run.trace).filter(({ at }) => at >= start);
  const toManagers = sent.filter(({ node, to }) => managers.includes(node) || managers.includes(to));
  return {
    run,
    acknowledged: run.decisions.flatMap(({ at, decision }) => (decision.kind === "acknowledged" ? [at] : [])),
    messages: { managers: toManagers.length, data: sent.length - toManagers.length },
    hosted: hostingPeriods(run),
  };
}

function hostingPeriods(run: Run<StreamLayer>): readonly Hosted[] {
  const hosted: Hosted[] = [];
  let current = { extent: 0, replicas: extentNodes.slice(0, 3) as readonly NodeId[], from: start };
  const crashOf = (node: NodeId): Time =>
    run.trace.events.find((event) => event.kind === "crash" && event.node === node && event.at > current.from)
      ?.at ?? Infinity;
  const close = (sealedAt: Time): void => {
    for (const node of current.replicas) {
      const until = Math.min(sealedAt, crashOf(node));
      hosted.push({ row: streamNodes[node]!, kind: `extent ${current.extent}`, from: current.from, until });
    }
  };
  for (const { at, decision } of run.decisions) {
    if (decision.kind !== "sealed" || decision.extent !== current.extent) continue;
    close(at);
    current = { ...decision.next, from: at };
  }
  close(run.endedAt);
  return hosted;
}

interface Lengths {
  /** The number of acknowledged blocks in each extent. */
  readonly acknowledged: Readonly<Record<number, number>>;
  /** The length at which each extent was sealed. */
  readonly sealed: Readonly<Record<number, number>>;
}

/** Durability: a sealed extent contains every acknowledged block (Calder et al. 2011, section 4.3.2). */
export const acknowledgedStays: Property<StreamLayer, Lengths> = {
  name: "acknowledged blocks stay",
  initial: { acknowledged: {}, sealed: {} },
  watches: ["decide"],
  observe(memory, _, event) {
    if (event.kind !== "decide") return memory;
    const { decision } = event;
    const { extent } = decision;
    if (decision.kind === "sealed") {
      return { ...memory, sealed: { ...memory.sealed, [extent]: decision.length } };
    }
    return { ...memory, acknowledged: { ...memory.acknowledged, [extent]: decision.offset + 1 } };
  },
  violation({ acknowledged, sealed }) {
    const lost = Object.entries(sealed).find(
      ([extent, length]) => (acknowledged[Number(extent)] ?? 0) > length,
    );
    if (lost === undefined) return null;
    const [extent, length] = lost;
    return `extent ${extent} was sealed at ${length}, but a length of ${acknowledged[Number(extent)]} had been acknowledged to its writer.`;
  },
};

/**
 * A run in which a majority of the managers goes down, and then an extent node too. Includes bars and marks
 * for `spanChart`.
 */
export function managersFail() {
  const [outage, kurlaCrash, back] = [milliseconds(800), milliseconds(1_100), milliseconds(1_500)] as const;

  const { acknowledged, hosted } = streamDay({
    blocks: 155,
    until: milliseconds(2_200),
    faults: [
      crash(managers[0]!, outage),
      crash(managers[1]!, outage),
      crash(extentNodes[1]!, kurlaCrash),
      restart(managers[0]!, back),
    ],
  });
  return {
    outage,
    kurlaCrash,
    back,
    acknowledged,
    title: "The managers lose their quorum, and then Kurla crashes",
    spans: [{ row: "managers", kind: "no quorum", from: outage, until: back }, ...hosted],
    faults: ["no quorum"],
    marks: [
      { row: "Kurla", kind: "Kurla crashes", at: kurlaCrash },
      ...acknowledged.map((at) => ({ row: "the writer", kind: "append acknowledged", at })),
    ],
  };
}

const protocolWith = (rules: StreamConfiguration["rules"] = {}) =>
  streamLayer({ managers, extentNodes, writer, rules });

/** A block is on two of three disks, because the link from Bandra, the primary, to Andheri is cut. */
export function twoOfThreeScene(): Scene<StreamLayer> {
  const [bandra, kurla, andheri] = [3, 4, 5];
  const network = constantNetwork(milliseconds(1), "fifo");
  const setup = { protocol: protocolWith(), nodes: streamNodes, seed: 1, network };
  const run = simulate<StreamLayer>({
    ...setup,
    protocol: resumed({ ...setup, untilTime: milliseconds(600) }),
    schedule: [
      cutLinks("broken link", [bandra], [andheri]),
      submit(writer, "payment 1", milliseconds(1)),
      // Without Kurla not even two of three are possible, so the extent is sealed whichever rule the primary follows.
      cutLinks("second broken link", [bandra], [kurla], milliseconds(7)),
      submit(writer, "payment 2", milliseconds(8)),
    ],
    properties: [acknowledgedStays],
    untilTime: milliseconds(200),
  });
  return {
    run,
    title: "The payment is on two of three disks",
    goal: "You are Bandra, the primary of an extent. Make sure that no acknowledged payment is ever lost.",
    success:
      "The extent is sealed without the payment, but you never acknowledged it, so the writer appends it again to the next extent.",
    nodes: ["manager 1", "Bandra", "Kurla", "Andheri", "the writer"],
    keyMoment: {
      step: "no longer reach Andheri",
      label: "Andheri is cut off",
      text: "Andheri never received the payment, and the managers, who later chose the extent's length, could not know whether you had acknowledged it.",
    },
    you: "Bandra",
    phrases,
    ask: [
      {
        on: { kind: "stored" },
        question:
          "You and Kurla have the payment on disk, but Andheri has not replied. The writer is waiting. " +
          "What do you do?",
        right: "Wait for Andheri's reply",
        rule: "an append is acknowledged only when every replica has it on disk.",
        outcomes: {
          "Acknowledge the payment":
            "The managers seal the extent at Andheri's length, which is zero, and so cut off the payment that you have acknowledged.",
        },
        choices: {
          "Acknowledge the payment": protocolWith({
            isStored: (by, replicas) => by.length > replicas.length / 2,
          }),
        },
      },
    ],
  };
}

function describeMessage(message: StreamLayer["message"]): string {
  switch (message.kind) {
    case "append":
      return `the request to append “${message.block.text}”`;
    case "replicate":
      return `the request to replicate “${message.block.text}”`;
    case "stored":
      return "the acknowledgement that the block is on disk";
    case "appended":
      return "the confirmation that the block is stored";
    case "failed":
      return "the report that the append timed out";
    case "length?":
      return "the request to stop appending and report the extent's length";
    case "length":
      return `a replica length of ${formatCount(message.length, "block")}`;
    case "sealed":
      return `the notice that the extent is sealed at ${formatCount(message.length, "block")}`;
    case "next":
      return "the next extent";
    case "paxos":
      return "a Multi-Paxos message";
    default:
      return `message “${message.kind}”`;
  }
}

const phrases: Phrasebook<StreamLayer> = {
  card: {
    disk: () => ({}),
    memory(state) {
      if (state.role === "manager") return {};
      if (state.role === "writer") return { "not stored yet": formatCount(state.queue.length, "block") };
      return Object.fromEntries(
        Object.entries(state.replicas).map(([extent, { blocks }]) => [
          `extent ${extent}`,
          blocks.map(({ text }) => text).join(", ") || "nothing",
        ]),
      );
    },
  },
  letter: describeMessage,
  act: (message) => `sends ${describeMessage(message)}`,
  wish: (text) => `to store “${text}”`,
  decision: (decision) =>
    decision.kind === "acknowledged"
      ? `learns that “${decision.text}” is stored in extent ${decision.extent}`
      : `seals extent ${decision.extent} at ${formatCount(decision.length, "block")} and opens extent ${decision.next.extent}, where the writer retries`,
};
