/** A PBFT group whose correct replicas decide everything by the solution's functions. The caller plays the network and the faulty replicas. */
import { digestOf } from "../../../protocols/byzantine/index.ts";
import { nodes, sameData, type NodeId } from "../../../protocols/core/index.ts";
import type { Trial } from "../../core/trial.ts";
import { prePrepare, replicasText, votes, type Batch } from "./messages.ts";
import {
  primaryOf,
  reference,
  senders,
  votesFor,
  type Log,
  type NewView,
  type PbftBackupModule,
  type PrePrepare,
  type ViewChange,
  type Vote,
} from "./reference.ts";

export interface Replica {
  readonly id: NodeId;
  view: number;
  isActive: boolean;
  log: Log;
}

export const batchText = (batch: PrePrepare["batch"]): string =>
  batch.length === 0 ? "a no-op" : JSON.stringify(batch[0]);

export class PbftCluster {
  readonly faults: number;
  /** The first f replicas. Replica 0 is the primary of view 0, and of every (3f + 1)th view after it. */
  readonly faulty: readonly NodeId[];
  readonly correct: readonly Replica[];
  /** Every vote that has been sent. */
  readonly sent: Vote[] = [];
  /** The requests that have committed at correct replicas. */
  readonly commits: { readonly replica: NodeId; readonly request: PrePrepare }[] = [];
  readonly #module: PbftBackupModule;
  readonly #trial: Trial;
  readonly #batches: readonly Batch[];
  readonly #printed = new Set<string>();

  constructor(module: PbftBackupModule, trial: Trial, faults: number, batches: readonly Batch[]) {
    this.#module = module;
    this.#trial = trial;
    this.#batches = batches;
    this.faults = faults;
    this.faulty = nodes(faults);
    this.correct = nodes(3 * faults + 1)
      .slice(faults)
      .map((id) => ({ id, view: 0, isActive: true, log: [] }));
  }

  /**
   * Calls the solution. A run makes dozens of long calls, so for each function the feedback prints only the first call whose
   * answer differs from the reference's.
   */
  ask<Name extends keyof PbftBackupModule>(
    name: Name,
    ...args: Parameters<PbftBackupModule[Name]>
  ): ReturnType<PbftBackupModule[Name]> {
    type Call = (...all: typeof args) => ReturnType<PbftBackupModule[Name]>;
    const call = this.#module[name] as unknown as Call;
    const answer = this.#trial.probe(() => call(...args));
    if (this.#printed.has(name) || sameData(answer, (reference[name] as unknown as Call)(...args)))
      return answer;
    this.#printed.add(name);
    return call(...args);
  }

  /** Delivers a pre-prepare to those of the replicas that are backups, and logs it at the primary. */
  offer(message: PrePrepare, replicas: readonly Replica[]): void {
    const accepting = replicas.filter(
      ({ id, view, isActive, log }) =>
        id === message.replica ||
        this.ask("mayAccept", { faults: this.faults, view, isActive, low: 0, logSize: 4, log }, message),
    );
    if (accepting.length === 0) return;
    for (const replica of accepting) this.#accept(replica, message);
    this.#note(
      `The pre-prepare for ${batchText(message.batch)} at sequence number ${message.sequence} in view ${message.view} is accepted by`,
      accepting,
    );
  }

  #accept(replica: Replica, message: PrePrepare): void {
    if (replica.log.some((one) => sameData(one, message))) return;
    const prepares = votes("prepare", message, replica.id === message.replica ? [] : [replica.id]);
    replica.log = [...replica.log, message, ...prepares];
    this.sent.push(...prepares);
  }

  /** The replicas in `preparing` get just enough prepares to send a commit, and those in `committing` then get all votes. */
  vote(view: number, sequence: number, preparing: readonly Replica[], committing: readonly Replica[]): void {
    const accepted = ({ log }: Replica): readonly PrePrepare[] =>
      log.flatMap((one) =>
        one.kind === "pre-prepare" && one.view === view && one.sequence === sequence ? [one] : [],
      );
    for (const replica of preparing) {
      for (const request of accepted(replica)) {
        if (!this.#prepare(replica, request)) continue;
        this.sent.push(...votes("commit", request, [replica.id]));
        this.#note(
          `With prepares from ${replicasText(senders(votesFor(replica.log, "prepare", request)))}, ${batchText(request.batch)} is prepared at`,
          [replica],
        );
      }
    }
    for (const replica of committing) {
      replica.log = [...replica.log, ...this.#undelivered(replica)];
      const committed = accepted(replica).filter(({ digest }) =>
        this.ask("isCommittedLocal", replica.log, { view, sequence, digest }, this.faults),
      );
      // If two requests could commit here, the network favours the one that has not committed elsewhere.
      const request =
        committed.find((one) => this.commits.every((other) => !sameData(other.request, one))) ?? committed[0];
      if (request === undefined) continue;
      this.commits.push({ replica: replica.id, request });
      this.#note(
        `With commits from ${replicasText(senders(votesFor(replica.log, "commit", request)))}, ${batchText(request.batch)} is committed at`,
        [replica],
      );
    }
  }

  /**
   * Delivers the prepares that do not match or that come from faulty replicas, and then the others one by one, until the solution
   * regards the request as prepared. Returns whether it does.
   */
  #prepare(replica: Replica, { view, sequence, digest }: PrePrepare): boolean {
    const ordering = { view, sequence, digest };
    const prepares = this.#undelivered(replica).filter(({ kind }) => kind === "prepare");
    const genuine = votesFor(prepares, "prepare", ordering).filter(
      (vote) => !this.faulty.includes(vote.replica),
    );
    return [prepares.filter((vote) => !genuine.includes(vote)), ...genuine.map((vote) => [vote])].some(
      (delivery) => {
        replica.log = [...replica.log, ...delivery];
        return this.ask("isPrepared", replica.log, ordering, this.faults);
      },
    );
  }

  #undelivered({ log }: Replica): Log {
    return this.sent.filter((vote) => !log.includes(vote));
  }

  /** All correct replicas time out until they reach this view. */
  changeView(view: number): readonly ViewChange[] {
    this.#trial.note(() => `The correct replicas time out, and send view changes for view ${view}.`);
    return this.correct.map((replica) => {
      replica.view = view;
      replica.isActive = false;
      // Copied, so that the printed calls spell out the certificates instead of referring to the result of a call that is not
      // printed.
      const prepared = this.ask("certificates", replica.log, 0, this.faults).map((one) => ({ ...one }));
      return { view, replica: replica.id, stable: 0, prepared };
    });
  }

  announce(view: number, viewChanges: readonly ViewChange[], orders: NewView["orders"]): void {
    const isJustified = this.ask(
      "isJustified",
      { view, replica: primaryOf(view, this.faults), viewChanges, orders },
      this.faults,
    );
    const batchOf = (digest: string | null): Batch =>
      this.#batches.find((batch) => digestOf(batch) === digest) ?? [];
    this.#trial.note(() => {
      const ordered =
        orders.map(({ sequence, digest }) => `${batchText(batchOf(digest))} at ${sequence}`).join(" and ") ||
        "nothing";
      return `The new view has view changes from ${replicasText(viewChanges.map(({ replica }) => replica))}, and orders ${ordered}. The backups ${isJustified ? "enter" : "reject"} it.`;
    });
    for (const replica of isJustified ? this.correct : []) {
      replica.isActive = true;
      for (const { sequence, digest } of orders)
        this.#accept(replica, prePrepare(view, sequence, batchOf(digest), this.faults));
    }
  }

  #note(start: string, replicas: readonly Replica[]): void {
    this.#trial.note(() => `${start} ${replicasText(replicas.map(({ id }) => id))}.`);
  }
}
