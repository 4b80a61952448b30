import { expect, test } from "vitest";
import { type CaseName, type Design, type Place, playNight } from "../../../src/course/trial/index.ts";

/** Each way to put so many machines into these places, with each of them first. */
function layouts(places: readonly Place[], machines: number): readonly (readonly Place[])[] {
  const sorted = (from: readonly Place[], left: number): readonly (readonly Place[])[] =>
    left === 0
      ? [[]]
      : from.flatMap((one, nth) => sorted(from.slice(nth), left - 1).map((rest) => [one].concat(rest)));
  return places.flatMap((first) => sorted(places, machines - 1).map((rest) => [first].concat(rest)));
}

function designsFor(places: readonly Place[]): readonly Design[] {
  const count = places.length;
  const uneven = [...places.keys()].map((nth) => ({ phase1: count - nth, phase2: nth + 1 }));
  return [
    { protocol: "Raft", places },
    { protocol: "copies without a vote", places },
    ...uneven.map((quorums): Design => ({ protocol: "Multi-Paxos", places, quorums })),
    ...(count < 4 ? [] : [{ protocol: "PBFT", places } as const]),
  ];
}

/** By counting alone: there is a vote, and the quorums are left whichever place is lost. */
function isFaultTolerant({ protocol, places, quorums, reads }: Design): boolean {
  const count = places.length;
  const left = count - Math.max(...places.map((one) => places.filter((other) => other === one).length));
  const usual = protocol === "PBFT" ? Math.floor((2 * count) / 3) + 1 : Math.floor(count / 2) + 1;
  const needed = quorums === undefined ? usual : Math.max(quorums.phase1, quorums.phase2);
  return protocol !== "copies without a vote" && reads !== "from any copy" && left >= needed;
}

const inBuildings = [2, 3]
  .flatMap((count) => layouts(["Bandra", "Kurla", "Dadar"], count))
  .flatMap(designsFor);
const alarm = "when the next loss stops it";
const all: Readonly<Record<CaseName, readonly Design[]>> = {
  "seat reservation": inBuildings.map((design) => ({ ...design, alarm })),
  "on-call rota": inBuildings.flatMap((design): readonly Design[] => [
    { ...design, alarm, reads: "from any copy" },
    { ...design, alarm, reads: design.protocol === "Raft" ? "through the log" : "by lease" },
  ]),
  "shop on two continents": [3, 4, 5]
    .flatMap((count) => layouts(["Mumbai", "Frankfurt", "Singapore"], count))
    .flatMap(designsFor),
};

test.each(Object.keys(all) as CaseName[])(
  "%s: every design fails that lacks consensus, reads from any replica or depends on one site",
  (name) => {
    expect(all[name].filter((design) => !isFaultTolerant(design) && playNight(name, design).isGood)).toEqual(
      [],
    );
  },
  1_200_000,
);
