import type { NodeId, Random } from "../../../protocols/core/index.ts";
import type { Profile } from "../profile.ts";
import { sorted } from "../roles.ts";
import type { Flow } from "../schedule.ts";
import type { OldMessages } from "./old-messages.ts";
import type { BranchingRun } from "./run.ts";
import { allHops } from "./tuning.ts";

/**
 * Most moves would repair a dangerous situation before a client notices it. A probe instead tries what no correct service allows: an
 * answer from a minority, two leaders that both commit, or a majority that has forgotten a confirmed value.
 */
export abstract class Probes {
  protected readonly run: BranchingRun;
  protected readonly profile: Profile;
  protected readonly random: Random;
  protected readonly oldMessages: OldMessages;

  constructor(run: BranchingRun, profile: Profile, random: Random, oldMessages: OldMessages) {
    this.run = run;
    this.profile = profile;
    this.random = random;
    this.oldMessages = oldMessages;
  }

  /** Runs after a move, before its situation is saved. It must take back whatever it plays, unless the run fails. */
  abstract afterMove(): void;

  /** Decides whether the branch skips its remaining moves. */
  abstract endsEarly(): boolean;

  /** Runs after the last move of a branch. */
  abstract end(): void;

  protected reboot(group: readonly NodeId[]): void {
    if (!this.profile.hasCrashes) return;
    for (const node of group) this.run.play({ kind: "reboot", node, group: sorted(group), hops: allHops });
  }

  protected get isReadOpen(): boolean {
    const { world, reader } = this.run;
    return world.history.isWaiting(world.clients[reader]!);
  }

  protected callRead(flow: Flow): void {
    const { run, isReadOpen: isRetry } = this;
    const operation = this.profile.read;
    run.play({ kind: "call", operation, client: run.reader, flushes: true, isRetry, ...flow });
  }
}
