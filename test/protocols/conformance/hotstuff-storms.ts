import { unreliableNetwork, type Network } from "../../../src/engine/sim/index.ts";
import { milliseconds, nodes } from "../../../src/protocols/core/index.ts";
import { hotStuffLies, type BlockLie } from "../../support/fixtures/protocols/hotstuff-lies.ts";
import { mapCandidate, type MapHotStuff, type MapOptions } from "./hotstuff-candidate.ts";
import { misbehaving, type WayToMisbehave } from "./misbehaving.ts";
import { drawLogStorm, short } from "./replicated-log-storms.ts";
import { runLogStorm, type StormyRun } from "./replicated-log.ts";

/** The paper's links lose nothing (section 3). Each loss costs a view, and a commit takes three views in a row. */
const network: Network = { ...unreliableNetwork, loss: 0 };

/** With a silent node among four, each late message fails a view, and every fourth view fails anyway: so patience is short. */
const timing = { timeout: milliseconds(40), doublings: 2 };

/** How so many nodes of a group misbehave; by default as many as it bears. */
export interface Cast {
  readonly count: number;
  readonly way: WayToMisbehave;
  /** What lies are about. */
  readonly about: BlockLie;
  readonly options?: MapOptions;
}

/** One storm over HotStuff with liars, by its seed. */
export function stormWithLiars({ count, way, about, options }: Cast, seed: number): StormyRun<MapHotStuff> {
  const faulty = nodes(Math.floor((count - 1) / 3)).map((nth) => (seed + nth) % count);
  const candidate = mapCandidate(`${count} nodes, ${faulty.join(" and ")} ${way} about ${about}`, count, {
    timing,
    ...options,
    faulty: misbehaving<MapHotStuff>(way, hotStuffLies(about, count), faulty, count),
  });
  return runLogStorm(candidate, drawLogStorm(candidate, seed, network, short));
}
