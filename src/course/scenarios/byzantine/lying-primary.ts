import type { Scheduled, Trace } from "../../../engine/sim/index.ts";
import {
  digestOf,
  lying,
  onlyInView,
  signatures,
  type Behaviour,
} from "../../../protocols/byzantine/index.ts";
import { milliseconds, type NodeId, type Phrasebook, type Time } from "../../../protocols/core/index.ts";
import {
  pbftPhrases,
  type Commit,
  type PrePrepare,
  type Request,
  pbftLies,
  keysOf,
  type ResolutionPbft,
} from "../../../protocols/pbft/index.ts";
import { send } from "../effects.ts";
import { cutLines, reconnect, separate } from "../schedule.ts";
import { andheri, bandra, committee, dadar, kurla } from "../wards.ts";
import type { ResolutionOptions } from "./resolutions.ts";

type Evening = Partial<ResolutionOptions>;

/** Partitions one of the four replicas from the others between `from` and `to`. */
export function cutOff(ward: NodeId, from: Time, to: Time): readonly Scheduled<ResolutionPbft>[] {
  const label = `${committee[ward]} cut off`;
  const others = [0, 1, 2, 3].filter((node) => node !== ward);
  return [separate(label, [[ward], others], from), reconnect(label, to)];
}

/**
 * Only Dadar receives the prepares for "drains". It is then partitioned, and the other three start a new
 * view. No replica is Byzantine.
 */
export const onlyDadarHasPrepared: Evening = {
  motions: [
    { plan: "pumps", node: 1, at: milliseconds(21) },
    { plan: "drains", node: 2, at: 0 },
  ],
  happenings: [
    cutLines("prepares reach Dadar only", [0, 1, 2, 3], [0, 1, 2], milliseconds(25)),
    reconnect("prepares reach Dadar only", milliseconds(35)),
    ...cutOff(3, milliseconds(35), milliseconds(600)),
  ],
};

/** Kurla is honest in view 0, and lies in view 1, where it is the primary. */
const kurlaLiesOnceItLeads: Behaviour<ResolutionPbft> = lying(
  onlyInView(1, pbftLies<readonly string[], string, string>()),
);

/** Dadar misses the first decision. Bandra is then partitioned, and Kurla, the next primary, is Byzantine. */
export const lyingSuccessor: Evening = {
  motions: [
    { plan: "drains", node: 2, at: 0 },
    { plan: "pumps", node: 3, at: milliseconds(70) },
  ],
  faulty: { 1: kurlaLiesOnceItLeads },
  happenings: [...cutOff(3, 0, milliseconds(55)), ...cutOff(0, milliseconds(55), milliseconds(700))],
};

const pen = keysOf(signatures);

/**
 * An equivocating primary. It assigns sequence number 1 to the first request when talking to Kurla, and to
 * the second request when talking to Andheri and Dadar, to whom it also sends a matching commit.
 */
const ordersBoth: Behaviour<ResolutionPbft, readonly Request<string>[]> = {
  name: "orders one plan here and another there",
  initial: [],
  act(asked, { input }) {
    const request = input.kind === "message" && input.message.kind === "request" ? input.message : null;
    if (request === null || asked.length === 2) return { memory: asked, effects: [] };
    const [first, second] = [...asked, request];
    if (second === undefined) return { memory: [request], effects: [] };

    return {
      memory: [first, second],
      effects: [
        send(kurla, numberOne(first)),
        send(andheri, numberOne(second)),
        send(dadar, numberOne(second)),
        send(andheri, voteFor(second)),
        send(dadar, voteFor(second)),
      ],
    };
  },
};

function numberOne(request: Request<string>): PrePrepare<string> {
  const batch = [request];
  const order = { view: 0, sequence: 1, digest: digestOf(batch), replica: bandra, batch };
  return pen.sealed<PrePrepare<string>>({ kind: "pre-prepare", ...order });
}

function voteFor(request: Request<string>): Commit {
  const vote = { view: 0, sequence: 1, digest: digestOf([request]), replica: bandra };
  return pen.sealed<Commit>({ kind: "commit", ...vote });
}

/** Two clients submit different commands, and Bandra, the primary, assigns sequence number 1 to both. */
export const twoOrders: Pick<ResolutionOptions, "motions" | "faulty"> & { readonly untilTime: Time } = {
  motions: [
    { plan: "drains", node: dadar, at: 0 },
    { plan: "pumps", node: andheri, at: milliseconds(1) },
  ],
  faulty: { [bandra]: ordersBoth },
  untilTime: milliseconds(400),
};

type Phrases = Phrasebook<ResolutionPbft>;

/**
 * A PBFT phrasebook that names commands. Prepares and commits carry only digests, so the command behind each
 * digest is looked up in the trace's pre-prepares.
 */
export function phrasesWithPlans({ events }: Trace<ResolutionPbft>): Phrases {
  const plans = new Map(
    events.flatMap((event) => {
      if (event.kind !== "send" || event.message.kind !== "pre-prepare") return [];
      const { digest, batch } = event.message;
      return [[digest, batch.map(({ operation }) => operation).join(" and ") || "nothing"] as const];
    }),
  );
  const usual = pbftPhrases as unknown as Phrases;
  const named = (message: ResolutionPbft["message"]): string | null => {
    switch (message.kind) {
      case "pre-prepare":
      case "prepare":
      case "commit":
        return `${message.kind} ${message.sequence}: ${plans.get(message.digest) ?? "another plan"}`;
      case "request":
        return `request: ${message.operation}`;
      case "view-change":
        return `asks for view ${message.view}`;
      case "new-view":
        return `begins view ${message.view}`;
      case "reply":
        return `“${message.result}”`;
      default:
        return null;
    }
  };
  return {
    ...usual,
    label: (message) => named(message) ?? message.kind,
    letter: (message, name) =>
      named(message) === null ? usual.letter(message, name) : `“${named(message)}”`,
    act: (message, name) =>
      named(message) === null ? usual.act(message, name) : `sends “${named(message)}”`,
    wish: ({ command }) => `for the ${command}`,
    decision: (decision) => {
      if (decision.kind === "restored") return usual.decision(decision, String);
      if (decision.kind === "answered") return `has its client believe “${decision.result}”`;
      return `executes number ${decision.sequence}: ${decision.executed.map(({ command }) => command).join(" and ") || "nothing"}`;
    },
  };
}
