import type { NodeId, Random } from "../../../protocols/core/index.ts";
import type { Profile } from "../profile.ts";
import { sorted } from "../roles.ts";
import type { AdversaryRound } from "../schedule.ts";
import { allHops } from "./conversations.ts";
import type { OldMessages } from "./old-messages.ts";
import type { BranchingRun } from "./run.ts";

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

  protected reboot(group: readonly NodeId[]): void {
    if (!this.profile.hasCrashes) return;
    for (const node of group) this.run.play({ kind: "reboot", node, group: sorted(group), hops: allHops });
  }

  /** Returns whether the read was answered. */
  protected read(node: NodeId, group: readonly NodeId[]): boolean {
    const run = this.run;
    const isOpen = (): boolean => run.world.history.isWaiting(run.world.clients[run.reader]!);
    const flow = { node, group: sorted(group), hops: allHops };
    const election: AdversaryRound = { kind: "election", ...flow };
    if (!run.isOnDemand) run.play(election);
    const operation = this.profile.read;
    run.play({ kind: "call", operation, client: run.reader, flushes: true, isRetry: isOpen(), ...flow });
    // A first ballot may be too low, or a fast one.
    for (let ballots = run.isOnDemand ? 3 : 0; ballots > 0 && isOpen(); ballots--) run.play(election);
    return !isOpen();
  }
}
