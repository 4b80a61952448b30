import { onlyAbout } from "../../support/fixtures/protocols/byzantine.ts";
import { nodes } from "../../../src/protocols/core/index.ts";
import { pbftLies } from "../../support/fixtures/protocols/pbft-lies.ts";
import type { KeyValueOperation, KeyValueResult } from "../../../src/protocols/properties/index.ts";
import type { KeyValueState } from "../../../src/protocols/services/index.ts";
import { misbehaving, waysToMisbehave, type WayToMisbehave } from "./misbehaving.ts";
import { pbftCandidate, type MapPbft, type PbftCandidate, type PbftOptions } from "./pbft-candidate.ts";
import { drawLogStorm, short } from "./replicated-log-storms.ts";
import { runLogStorm, type StormyRun } from "./replicated-log.ts";
import {
  decides,
  eventsIn,
  restartsWith,
  sends,
  sentIn,
  someFollows,
  troubles,
  type Sightings,
} from "./sightings.ts";

/** How so many replicas of a group misbehave; by default as many as it bears. */
export interface Cast {
  readonly count: number;
  /** What the faulty ones do; null if there are none. */
  readonly behaviour: WayToMisbehave | null;
  /** What kinds of messages lies are about; by default all. */
  readonly about?: readonly MapPbft["message"]["kind"][];
  readonly options?: PbftOptions;
}

/** Each behaviour of the library, and none at all. */
export const behaviourNames: readonly (WayToMisbehave | null)[] = [null, ...waysToMisbehave];

const lies = pbftLies<KeyValueState, KeyValueOperation, KeyValueResult>();

/** With the seed, the faulty ones change too: the first primary is one of them now and then. */
function candidateFor({ count, behaviour, about, options }: Cast, seed: number): PbftCandidate {
  const most = Math.floor((count - 1) / 3);
  const faulty = behaviour === null ? [] : nodes(most).map((nth) => (seed + nth) % count);
  const told = about === undefined ? lies : onlyAbout(about, lies);
  const name =
    behaviour === null ? `${count} correct nodes` : `${count} nodes, ${faulty.join(" and ")} ${behaviour}`;
  return pbftCandidate(
    name,
    count,
    behaviour === null ? {} : misbehaving(behaviour, told, faulty, count, Math.floor(seed / count)),
    options,
  );
}

/** One storm over PBFT, by its seed. */
export function stormOver(cast: Cast, seed: number): StormyRun<MapPbft> {
  const candidate = candidateFor(cast, seed);
  return runLogStorm(candidate, drawLogStorm(candidate, seed, undefined, short));
}

export const pbftSightings: Sightings<MapPbft> = {
  ...troubles,
  "a client is answered": decides("answered"),

  "a backup passes a request on to the primary": (run) =>
    eventsIn(run, "send").some(({ node, message }) => message.kind === "request" && message.proxy !== node),
  "the view changes": sends("new-view"),
  "a view fails before it begins": (run) => {
    const begun = [0, ...sentIn(run, "new-view").map(({ view }) => view)];
    return begun.some((view) => view > 0 && !begun.includes(view - 1));
  },
  "a new view carries requests over": sends("new-view", ({ prePrepares }) =>
    prePrepares.some(({ batch }) => batch.length > 0),
  ),
  "a new view orders the null request": sends("new-view", ({ prePrepares }) =>
    prePrepares.some(({ batch }) => batch.length === 0),
  ),
  "a new view begins above a stable checkpoint": sends("new-view", ({ viewChanges }) =>
    viewChanges.some(({ stable }) => stable > 0),
  ),
  "a checkpoint becomes stable": (run) =>
    eventsIn(run, "persist").some(({ value }) => value.stable.sequence > 0),
  "a laggard gets the state": sends("state"),
  "a laggard gets the proof that something has committed": sends("committed"),
  "a replica restarts in a later view": restartsWith(({ view }) => view > 0),
  "two pre-prepares for one view and number": (run) =>
    someFollows(
      sentIn(run, "pre-prepare"),
      ({ view, sequence }) => `${view}.${sequence}`,
      (one, next) => one.digest !== next.digest,
    ),
};
