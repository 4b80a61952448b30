import { originOf, type Scheduled, type Trace } from "../../../../engine/sim/index.ts";
import {
  digestOf,
  lying,
  onlyInView,
  signatures,
  type Behaviour,
} from "../../../../protocols/byzantine/index.ts";
import { milliseconds, type NodeId, type Phrasebook, type Time } from "../../../../protocols/core/index.ts";
import {
  pbftPhrases,
  pictureKnowing,
  type Commit,
  type PrePrepare,
  type Request,
  pbftLies,
  keysOf,
  type ResolutionPbft,
} from "../../../../protocols/pbft/index.ts";
import { send } from "../../../../course/scenarios/effects.ts";
import { cutLinks, reconnect, separate } from "../../../../course/scenarios/schedule.ts";
import { andheri, bandra, committee, dadar, kurla } from "../../../../course/scenarios/wards.ts";
import type { ResolutionOptions } from "./resolutions.ts";

type Variant = Partial<ResolutionOptions>;

/** Partitions one of the four replicas from the others between `from` and `to`. */
export function cutOff(replica: NodeId, from: Time, to: Time): readonly Scheduled<ResolutionPbft>[] {
  const label = `${committee[replica]} cut off`;
  const others = [0, 1, 2, 3].filter((node) => node !== replica);
  return [separate(label, [[replica], others], from), reconnect(label, to)];
}

/**
 * Only Dadar receives the prepares for "drains". It is then partitioned, and the other three start a new
 * view. No replica is Byzantine.
 */
export const onlyDadarHasPrepared: Variant = {
  motions: [
    { plan: "pumps", node: 1, at: milliseconds(21) },
    { plan: "drains", node: 2, at: 0 },
  ],
  happenings: [
    cutLinks("prepares reach Dadar only", [0, 1, 2, 3], [0, 1, 2], milliseconds(25)),
    reconnect("prepares reach Dadar only", milliseconds(35)),
    ...cutOff(3, milliseconds(35), milliseconds(600)),
  ],
};

/** Kurla is honest in view 0, and lies in view 1, where it is the primary. */
const kurlaLiesOnceItLeads: Behaviour<ResolutionPbft> = lying(
  onlyInView(1, pbftLies<readonly string[], string, string>()),
);

/** Dadar misses the first decision. Bandra is then partitioned, and Kurla, the next primary, is Byzantine. */
export const lyingSuccessor: Variant = {
  motions: [
    { plan: "drains", node: 2, at: 0 },
    { plan: "pumps", node: 3, at: milliseconds(70) },
  ],
  faulty: { 1: kurlaLiesOnceItLeads },
  happenings: [...cutOff(3, 0, milliseconds(55)), ...cutOff(0, milliseconds(55), milliseconds(700))],
};

const keys = keysOf(signatures);

/**
 * An equivocating primary that waits for two requests and assigns sequence number 1 to both. Kurla gets a pre-prepare for the
 * first request, while Andheri and Dadar get a pre-prepare and a commit for the second.
 */
const equivocatingPrimary: Behaviour<ResolutionPbft, readonly Request<string>[]> = {
  name: "orders one plan here and another there",
  initial: [],
  act(pending, { input }) {
    const request = input.kind === "message" && input.message.kind === "request" ? input.message : null;
    if (request === null || pending.length === 2) return { memory: pending, effects: [] };
    const [first, second] = [...pending, request];
    if (second === undefined) return { memory: [request], effects: [] };

    return {
      memory: [first, second],
      effects: [
        send(kurla, prePrepareFor(first)),
        send(andheri, prePrepareFor(second)),
        send(dadar, prePrepareFor(second)),
        send(andheri, commitFor(second)),
        send(dadar, commitFor(second)),
      ],
    };
  },
};

function prePrepareFor(request: Request<string>): PrePrepare<string> {
  const batch = [request];
  const order = { view: 0, sequence: 1, digest: digestOf(batch), replica: bandra, batch };
  return keys.sealed<PrePrepare<string>>({ kind: "pre-prepare", ...order });
}

function commitFor(request: Request<string>): Commit {
  const vote = { view: 0, sequence: 1, digest: digestOf([request]), replica: bandra };
  return keys.sealed<Commit>({ kind: "commit", ...vote });
}

/** Two clients submit different commands, and Bandra, the primary, assigns sequence number 1 to both. */
export const twoOrders: Pick<ResolutionOptions, "motions" | "faulty"> & { readonly untilTime: Time } = {
  motions: [
    { plan: "drains", node: dadar, at: 0 },
    { plan: "pumps", node: andheri, at: milliseconds(1) },
  ],
  faulty: { [bandra]: equivocatingPrimary },
  untilTime: milliseconds(400),
};

type Phrases = Phrasebook<ResolutionPbft>;

/**
 * A PBFT phrasebook that names commands. Prepares and commits carry only digests, so the command behind each
 * digest is looked up in the trace's pre-prepares.
 */
export function phrasesWithPlans(trace: Trace<ResolutionPbft>): Phrases {
  const prePrepares = trace.events.flatMap((event) =>
    event.kind === "send" && event.message.kind === "pre-prepare" ? [event.message] : [],
  );
  const commandsByDigest = new Map(
    prePrepares.map(({ digest, batch }) => [
      digest,
      batch.map(({ operation }) => operation).join(" and ") || "nothing",
    ]),
  );
  const defaults = pbftPhrases as unknown as Phrases;
  const describe = (message: ResolutionPbft["message"]): string | null => {
    switch (message.kind) {
      case "pre-prepare":
      case "prepare":
      case "commit":
        return `${message.kind} ${message.sequence}: ${commandsByDigest.get(message.digest) ?? "another request"}`;
      case "request":
        return `request: ${message.operation}`;
      case "view-change":
        return `view-change ${message.view}`;
      case "new-view":
        return `new-view ${message.view}`;
      case "reply":
        return `reply: ${message.result}`;
      default:
        return null;
    }
  };
  return {
    ...defaults,
    ...pictureKnowing(prePrepares, originOf(trace)?.protocol.phrases),
    label: (message) => describe(message) ?? message.kind,
    letter: (message, name) =>
      describe(message) === null ? defaults.letter(message, name) : `“${describe(message)}”`,
    act: (message, name) =>
      describe(message) === null ? defaults.act(message, name) : `sends “${describe(message)}”`,
    wish: ({ command }) => `for the ${command}`,
    decision: (decision) => {
      if (decision.kind === "restored") return defaults.decision(decision, String);
      if (decision.kind === "answered") return `returns “${decision.result}” to its client`;
      return `executes sequence number ${decision.sequence}: ${decision.executed.map(({ command }) => command).join(" and ") || "nothing"}`;
    },
  };
}
