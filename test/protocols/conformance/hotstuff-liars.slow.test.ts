import { describe, expect, it } from "vitest";
import { byzantineGroup, digestOf, signatures } from "../../../src/protocols/byzantine/index.ts";
import { defaultRules } from "../../../src/protocols/hotstuff/index.ts";
import type { BlockLie } from "../../support/fixtures/protocols/hotstuff-lies.ts";
import type { MapHotStuff } from "./hotstuff-candidate.ts";
import { stormWithLiars, type Cast } from "./hotstuff-storms.ts";
import { hotStuffSightings } from "./hotstuff-suites.ts";
import { waysToMisbehave, type WayToMisbehave } from "./misbehaving.ts";
import { eventsIn, Logbook, sends, sentIn, someFollows, type Sightings } from "./sightings.ts";

const lies: readonly BlockLie[] = [
  "another block",
  "an old certificate",
  "a made-up certificate",
  "a made-up command",
];

const tellsLies = (way: WayToMisbehave): boolean => /lying|equivocating|colluding/.test(way);

const trials: readonly (Cast & { readonly runs: number })[] = [
  ...waysToMisbehave.flatMap((way) =>
    (tellsLies(way) ? lies : lies.slice(0, 1)).map((about) => ({ count: 4, way, about, runs: 4 })),
  ),
  ...waysToMisbehave.map((way) => ({ count: 7, way, about: "another block" as const, runs: 1 })),
];

const notary = { group: byzantineGroup(4), authentication: signatures };

/** What liars ought to do now and then among four nodes. */
const liesTold: Sightings<MapHotStuff> = {
  "a leader proposes two blocks in one view": (run) =>
    someFollows(
      sentIn(run, "generic"),
      ({ block }) => block.view,
      (one, next) => digestOf(one.block) !== digestOf(next.block),
    ),
  "a block leaves out what is certified": (run) => {
    const certificates = sentIn(run, "generic")
      .map(({ block }) => block.justify)
      .filter((qc) => defaultRules.isCertified(qc, notary));
    return someFollows(
      certificates,
      () => "any",
      (one, next) => next.view < one.view,
    );
  },
  "a block carries a certificate that no quorum has signed": sends(
    "generic",
    ({ block }) => !defaultRules.isCertified(block.justify, notary),
  ),
  "a block carries a command that no client has sealed": sends(
    "generic",
    ({ block }) => !block.commands.every((request) => defaultRules.isAsked(request, signatures)),
  ),
  "somebody signs for somebody else": (run) =>
    eventsIn(run, "send").some(
      ({ node, message }) => "signature" in message && message.signature.signer !== node,
    ),
  "a client is told a lie": sends("reply", ({ result }) => result === "a lie"),
  "an old message is sent again": (run) => {
    const votes = eventsIn(run, "send").flatMap(({ node, to, message }) =>
      message.kind === "vote" ? [`${node} ${to} ${message.view} ${message.block}`] : [],
    );
    return new Set(votes).size < votes.length;
  },
};

const seen = new Logbook<MapHotStuff>(hotStuffSightings);
const liesSeen = new Logbook(liesTold);

describe.each(trials)(
  "HotStuff with $count nodes, Byzantine behaviour $way, lies about $about",
  ({ runs, ...cast }) => {
    it(`is safe in ${runs} fault runs, and serves clients at every correct node afterwards`, () => {
      for (let seed = 1; seed <= runs; seed++) {
        const { run, complaint, explained } = stormWithLiars(cast, seed);
        if (complaint !== null) expect.fail(explained());
        seen.note(run);
        if (cast.count === 4) liesSeen.note(run);
      }
    });
  },
);

it("the fault runs of HotStuff cover every lie, and every listed scenario but message loss", async ({
  annotate,
}) => {
  // Of these links none loses anything by itself, as in the paper.
  expect(seen.neverSeen).toEqual(["a message is lost"]);
  expect(liesSeen.neverSeen).toEqual([]);
  await annotate(`${seen.report}\n${liesSeen.report}`);
});
