import { digestOf } from "../../../protocols/byzantine/index.ts";
import type { PbftCluster } from "./cluster.ts";
import { prePrepare, votes, type Batch } from "./messages.ts";
import type { Certificate, ViewChange } from "./reference.ts";

/** How the faulty primary gets to its next view. */
// prettier-ignore
export const tricks = [
  "none", "same view", "no view change", "no new view",
  "replaces the orders", "nullifies the orders", "omits the orders", "shifts the orders",
  "too few view changes", "repeated view changes", "old view changes", "repeated and old view changes",
  "reports the rival", "invents a certificate",
] as const;

/** The primary proposes a request, and the replicas vote. Sets of correct replicas are given by their positions. */
export interface Stage {
  readonly trick: (typeof tricks)[number];
  readonly request: number;
  /** How many replicas hear of this request first. The others hear of its rival first. */
  readonly informed: number;
  /**
   * The replicas that get the prepares. Of these, the first also gets the commits, and so does the group's last replica if it is
   * among them.
   */
  readonly connected: readonly number[];
  /** Whether the new view is built from the first f + 1 correct replicas, instead of the last. */
  readonly usesFirst: boolean;
  /** Orders the request at the next sequence number instead, to provide votes that almost match. */
  readonly isDecoy: boolean;
}

export interface Attack {
  readonly faults: number;
  readonly sequence: number;
  /** The faulty replicas may repeat their votes, or send the rival batch under the digest of the first. */
  readonly forgery: "none" | "repeated votes" | "wrong digest";
  readonly isFaultyFirst: boolean;
  readonly stages: readonly Stage[];
}

/** The faulty primary, with the f − 1 backups that it controls. It can forge no message of a correct replica. */
export class Adversary {
  readonly #cluster: PbftCluster;
  readonly #attack: Attack;
  readonly #batches: readonly Batch[];
  #view = 0;
  #viewChanges: readonly ViewChange[] = [];

  constructor(cluster: PbftCluster, attack: Attack, batches: readonly Batch[]) {
    this.#cluster = cluster;
    this.#attack = attack;
    this.#batches = batches;
  }

  propose({ request, informed, connected, isDecoy }: Stage): void {
    const { correct, faulty, faults, sent } = this.#cluster;
    const { forgery } = this.#attack;
    const sequence = this.#attack.sequence + (isDecoy ? 1 : 0);
    const first = prePrepare(this.#view, sequence, this.#batches[request]!, faults);
    const second = prePrepare(this.#view, sequence, this.#batches[1 - request]!, faults);
    const others = correct.slice(informed);
    this.#cluster.offer(first, correct.slice(0, informed));
    if (others.length > 0) {
      this.#cluster.offer(
        forgery === "wrong digest" ? { ...second, digest: first.digest } : second,
        correct.toReversed(),
      );
      this.#cluster.offer(first, others);
    }
    const voters = forgery === "repeated votes" ? [...faulty, faulty.at(-1)!, faulty.at(-1)!] : faulty;
    for (const message of others.length > 0 ? [first, second] : [first])
      sent.push(...votes("prepare", message, voters), ...votes("commit", message, voters));
    const preparing = correct.filter((_, nth) => connected.includes(nth));
    this.#cluster.vote(
      this.#view,
      sequence,
      preparing,
      preparing.filter((one, nth) => nth === 0 || one === correct.at(-1)),
    );
  }

  /**
   * Moves on to a later view with the same faulty primary. It skips one such view in between, for which the primary can then sign
   * pre-prepares that nobody has seen.
   */
  advance(stage: Stage): void {
    const { trick, request } = stage;
    if (trick === "same view") return;
    const view = (this.#view += 2 * (3 * this.#cluster.faults + 1));
    if (trick === "no view change") return;
    const earlier = this.#viewChanges;
    this.#viewChanges = this.#cluster.changeView(view);
    if (trick === "no new view") return;
    const viewChanges = [
      ...this.#quorum(stage, trick === "old view changes" ? earlier : this.#viewChanges),
      ...(trick === "repeated and old view changes" ? earlier.slice(0, 1) : []),
    ];
    const due = this.#cluster.ask("ordersOf", viewChanges);
    const orders = due.map(({ sequence, digest }) => ({
      sequence: trick === "shifts the orders" ? sequence + 1 : sequence,
      digest:
        trick === "replaces the orders"
          ? digestOf(this.#batches[request]!)
          : trick === "nullifies the orders"
            ? null
            : digest,
    }));
    this.#cluster.announce(view, viewChanges, trick === "omits the orders" ? [] : orders);
  }

  #quorum(stage: Stage, available: readonly ViewChange[]): readonly ViewChange[] {
    const { faults, faulty } = this.#cluster;
    const { trick, usesFirst } = stage;
    const isRepeated = trick === "repeated view changes" || trick === "repeated and old view changes";
    const count = trick === "too few view changes" || isRepeated ? faults : faults + 1;
    const genuine = usesFirst ? available.slice(0, count) : available.slice(-count);
    const signers = isRepeated ? [...faulty, 0] : faulty;
    const own = signers.map((replica) => ({
      view: this.#view,
      replica,
      stable: 0,
      prepared: this.#forged(stage),
    }));
    return this.#attack.isFaultyFirst ? [...own, ...genuine] : [...genuine, ...own];
  }

  #forged({ trick, request }: Stage): readonly Certificate[] {
    const { faults, faulty, sent } = this.#cluster;
    const { sequence } = this.#attack;
    const digest = digestOf(this.#batches[request]!);
    if (trick === "invents a certificate") {
      const backups = [...faulty, ...faulty.map(() => faulty.at(-1)!)];
      return [{ view: this.#view - (3 * faults + 1), sequence, digest, backups }];
    }
    const prepares = sent.filter(
      (vote) => vote.kind === "prepare" && vote.sequence === sequence && vote.digest === digest,
    );
    const view = prepares[0]?.view;
    if (trick !== "reports the rival" || view === undefined) return [];
    // A faulty replica that has repeated its vote appears in the certificate once for each copy.
    const backups = prepares.filter((vote) => vote.view === view).map(({ replica }) => replica);
    return [{ view, sequence, digest, backups: backups.sort((a, b) => a - b) }];
  }
}
