// When does a situation look new? The answer depends on the kind of protocol.
import type { Place } from "./archive.ts";
import { countOf, mix, orderOf, shapeOf } from "./fingerprints.ts";
import type { BranchingRun, Outlook } from "./run.ts";

/**
 * Files a situation by its disks and by what the properties remember. The shelf ignores all numbers, so that ever higher ballots do
 * not crowd out a new pattern of accepted values. Where nobody writes to disk, states stand in for disks.
 */
export function byDisks({ world, voters, outlooks, confirmed }: BranchingRun): Place {
  const hasDisks = outlooks.some(({ disk }) => disk !== null);
  const numbers: number[] = [];
  let [shelf, slot] = [mix(confirmed, shapeOf(world.cluster.monitor.memories, numbers)), 0];
  for (const [node, { state, disk, hasRestarted }] of outlooks.entries()) {
    const shape = shapeOf(hasDisks ? disk : state, numbers);
    if (voters.includes(node)) shelf = (shelf + mix(shape, 0)) | 0;
    slot = mix(slot, mix(shape, 2 * Number(world.cluster.host(node).hasTimers) + Number(hasRestarted)));
  }
  return { shelf, slot: mix(mix(slot, orderOf(numbers)), shelf) };
}

/** None, one, a few or many. */
const roughly = (writes: number): number => {
  const count = countOf(writes);
  return count < 2 ? count : count < 6 ? 2 : 3;
};

/** Whether a server has led once or repeatedly, and how many writes its disk has lost. */
const pastOf = ({ terms, lost }: Outlook): number => 4 * Math.min(terms, 2) + Math.min(countOf(lost), 3);

/**
 * Files a situation by what has happened to the clients' writes, which suits logs, whose disks hardly ever repeat. The shelf
 * describes the latest leader and the cluster as a whole. The slot describes every server, in a sum that ignores their ids.
 */
export function byWrites({ outlooks, confirmed, reads, openReads }: BranchingRun): Place {
  const leaders = outlooks.filter(({ leads }) => leads).sort((a, b) => b.since - a.since);
  const reading = Number(reads.length > 0) + Number(openReads.length > 0);
  const lacks = (a: Outlook, b: Outlook): boolean => (b.holds & ~a.holds) !== 0;
  const shelf = [
    leaders[0] === undefined ? 0 : pastOf(leaders[0]),
    Math.min(leaders.length, 2),
    Math.min(Math.max(...outlooks.map(({ lost }) => countOf(lost))), 3),
    Number(outlooks.some((a) => outlooks.some((b) => lacks(a, b) && lacks(b, a)))),
    Number(confirmed !== 0),
    leaders.length > 1 ? reading : 0,
  ].reduce(mix);
  let slot = reading;
  for (const outlook of outlooks) {
    const { holds, leads, hasRestarted } = outlook;
    const log = 2 * roughly(holds & ~confirmed) + Number((confirmed & ~holds) !== 0);
    slot = (slot + mix(mix(pastOf(outlook), log), 2 * Number(leads) + Number(hasRestarted))) | 0;
  }
  return { shelf, slot: mix(slot, shelf) };
}
