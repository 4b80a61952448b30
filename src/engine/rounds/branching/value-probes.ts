import type { NodeId } from "../../../protocols/core/index.ts";
import { sorted } from "../roles.ts";
import { alone } from "../schedule.ts";
import { mix, orderOf, shapeOf } from "./fingerprints.ts";
import { deliveryOf } from "./old-messages.ts";
import { Probes } from "./probes.ts";
import { allHops } from "./tuning.ts";

/** How many ballots a proposer may start before it gets an old message, and how many more a read may take. */
const maxBallots = { unheard: 3, read: 3 };

/** The probes for a service that chooses a single value. */
export class ValueProbes extends Probes {
  /** The disks that have been probed after a restart, which would give the same results again. */
  readonly #probed = new Set<number>();

  /**
   * Once a single value is chosen, the majorities that know least of it restart and get another proposal. The run is taken back
   * after each of these probes unless it has failed.
   */
  override afterMove(): void {
    const [run, random] = [this.run, this.random];
    const { servers, outlooks, confirmed } = run;
    if (confirmed === 0) return;
    const [disks, numbers] = [outlooks.map(({ disk }) => disk), [] as number[]];
    const key = mix(mix(confirmed, shapeOf(disks, numbers)), orderOf(numbers));
    if (this.#probed.has(key)) return;
    this.#probed.add(key);
    const knows = (node: NodeId): number => Number((outlooks[node]!.holds & confirmed) !== 0);
    const byKnowledge = random.shuffle(servers).toSorted((a, b) => knows(a) - knows(b));
    const ignorant = byKnowledge.slice(0, servers.length >> 1);
    if (ignorant.some((node) => knows(node) === 1)) return;
    const restore = run.checkpoint();
    for (const last of byKnowledge.slice(ignorant.length)) {
      const group = [...ignorant, last];
      for (const node of [ignorant[0]!, last]) {
        this.reboot(group);
        this.#read(node, group);
        run.world.checkHistory();
        if (run.world.hasFailed) return;
        restore();
      }
    }
  }

  override endsEarly(): boolean {
    return false;
  }

  /**
   * Once a single value is chosen, a proposer that does not know it starts another ballot. Old messages arrive first, then the
   * responses of the other servers that do not know the value, and only then is everybody connected.
   */
  override end(): void {
    const [run, random] = [this.run, this.random];
    const { servers, outlooks, confirmed, world } = run;
    if (confirmed === 0) return;
    const ignorant = servers.filter((node) => (outlooks[node]!.holds & confirmed) === 0);
    const proposers = ignorant.filter((node) => world.timersOf(node).length > 0);
    if (proposers.length === 0) return;
    const node = random.pick(proposers);
    this.#finishBallot(node);
    if (world.hasFailed) return;
    const old = world.deliverable.filter((sent) => sent.to === node && !ignorant.includes(sent.node));
    for (let ballots = random.integer(1, maxBallots.unheard); ballots > 0; ballots--)
      run.play({ kind: "timer", index: 0, ...alone(node) });
    const [noted] = this.oldMessages.noted(run, old);
    if (noted === undefined) return;
    run.play({ ...deliveryOf(run, noted), ...alone(node) });
    run.play({ kind: "resume", node, group: ignorant, hops: 2 });
    run.play({ kind: "resume", node, group: servers, hops: allHops });
  }

  /** Delivers what is in flight of a proposer's current ballot. The run is taken back unless it has failed. */
  #finishBallot(node: NodeId): void {
    const { run } = this;
    const { world, servers, outlooks } = run;
    const pending = world.held.filter(
      ({ node: from, to, at }) =>
        at >= outlooks[node]!.since && to < servers.length && (from === node || to === node),
    );
    const restore = run.checkpoint();
    for (const sent of pending.slice(-servers.length))
      run.play({ ...deliveryOf(run, sent), node: sent.to, group: servers, hops: allHops });
    world.checkHistory();
    if (!world.hasFailed) restore();
  }

  #read(node: NodeId, group: readonly NodeId[]): void {
    const flow = { node, group: sorted(group), hops: allHops };
    this.callRead(flow);
    // A first ballot may be too low, or a fast one.
    for (let ballots = maxBallots.read; ballots > 0 && this.isReadOpen; ballots--)
      this.run.play({ kind: "election", ...flow });
  }
}
