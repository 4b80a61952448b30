/** The two games of lesson 09, in which the player is the liar. */
import { distinct } from "../../../figures/sheet/index.ts";
import type { Ending, Game, Round } from "../game.ts";
import { tapsOfSmallQuorums } from "./former-moves.ts";
import { executionsIn, order, sentTo, type Replicas } from "./replicas.ts";
import { startOf, type Setting } from "./taps.ts";

const values = ["drains", "pumps"];
const goal = "Make one replica execute the drains, and another the pumps.";

const twins = values.map((value) => ({ view: 0, value }));
const twoViews = values.map((value, view) => ({ view, value }));

const executed = (world: Replicas): readonly string[] =>
  distinct(executionsIn(world).map(({ value }) => value));

const winning =
  (text: string): Setting["endingOf"] =>
  (world) =>
    executed(world).length > 1 ? { kind: "won", headline: "The replicas disagree.", text } : undefined;

const lyingPrimary = { liar: 0, columns: twins, struck: ["H"] };
const howToPropose =
  "Tap a box to propose its request to that replica. Tap it again to give the replica the prepares, so that it may execute.";

const three: Round = {
  id: "three",
  title: "Three replicas",
  goal,
  briefing:
    "You are Bandra, the primary, and may tell each backup what you like. A quorum is two of the three, and your proposal counts as your own prepare.",
  nudge: "You and any one backup are a quorum.",
  start: startOf(
    {
      ...lyingPrimary,
      n: 3,
      quorum: 2,
      endingOf: winning("Each request had its quorum, and you were the only replica in both."),
    },
    howToPropose,
  ),
};

const four: Round = {
  id: "four",
  title: "Four replicas",
  goal,
  briefing:
    "Dadar has joined, so a quorum is now three of the four. Try your trick again. You may tap a hatched box too.",
  nudge: "Each request needs two backups. Once one request has them, offer the other to a hatched box.",
  start: startOf(
    {
      ...lyingPrimary,
      n: 4,
      quorum: 3,
      endingOf(world, refusal): Ending | undefined {
        const rival = twins.find((vote) => vote !== refusal?.vote)!;
        if (refusal?.letter !== "B" || sentTo(world, 0, "prepare", rival).length < 2) return undefined;
        return {
          kind: "foiled",
          headline: "It cannot be done.",
          text: "Each request needs two of the three correct replicas, so one of them would have to vote for both. Line B forbids that.",
        };
      },
    },
    howToPropose,
  ),
};

const withoutB: Round = {
  id: "without-B",
  title: "Without line B",
  goal,
  briefing:
    "The replicas have lost the line that stopped you, so they will vote for a second request. Each still executes only one.",
  struck: { letter: "B", line: "if (this.supported?.view === view) return;" },
  nudge: "Each request needs two backups, and one backup can now serve for both.",
  start: startOf(
    {
      ...lyingPrimary,
      n: 4,
      quorum: 3,
      struck: ["B", "H"],
      endingOf: winning("The two quorums share a correct replica, but that helps only if it votes once."),
    },
    howToPropose,
  ),
};

const smallQuorums: Round = {
  ...three,
  id: "small-quorums",
  title: "Four replicas, quorums of two",
  briefing:
    "You are Bandra, the primary, and may tell each backup what you like. A quorum is only two of the four, and your proposal counts as your own prepare.",
  start: startOf(
    {
      ...lyingPrimary,
      n: 4,
      quorum: 2,
      endingOf: winning("Two quorums of two need not have a correct replica in common."),
    },
    howToPropose,
  ),
};

export const equivocation = (): Game => ({
  values,
  rounds: [three, four, withoutB],
  former: { round: smallQuorums, tapsOf: tapsOfSmallQuorums },
});

const nextPrimary = {
  n: 4,
  quorum: 3,
  liar: 1,
  columns: twoViews,
  opening: (world: Replicas) => order(world, 0, "drains", [0, 2, 3]),
};
const howToChangeView =
  "Tap a box in view 0 to give that replica the prepares. In view 1, a replica must time out before you can propose.";

const withoutH: Round = {
  id: "without-H",
  title: "Certificates",
  goal,
  briefing:
    "Three replicas have voted for the drains. Each will execute them once it has those prepares, its certificate. You are Kurla, the next primary, and you lie. You need the reports of two replicas that have timed out, and must adopt any certificate in them.",
  nudge: "Let only one replica get a certificate, and take your reports from the other two.",
  start: startOf(
    {
      ...nextPrimary,
      struck: ["H"],
      endingOf: winning(
        "Only one replica knew that the drains had a quorum, and you did not use its report. A correct primary that had not heard from it would have done the same.",
      ),
    },
    howToChangeView,
  ),
};

const withH: Round = {
  id: "with-H",
  title: "One more phase",
  goal,
  briefing:
    "A replica that gets a certificate now sends everybody a commit, and executes only when it has three commits. Yours is sent for you wherever it helps.",
  nudge: "Get the drains executed first, and then see which reports you are left with.",
  start: startOf(
    {
      ...nextPrimary,
      endingOf(world, refusal): Ending | undefined {
        const [value] = executed(world);
        if (executed(world).length === 1 && value === "pumps")
          return {
            kind: "lost",
            headline: "No harm is done.",
            text: "Nobody had executed the drains, so the replicas agree. Start again, and get the drains executed first.",
          };
        if (value === undefined || refusal?.letter !== "D") return undefined;
        return {
          kind: "foiled",
          headline: "It cannot be done.",
          text: "Executing the drains took certificates at two correct replicas. You can leave out one of their reports, but not both.",
        };
      },
    },
    howToChangeView,
  ),
};

export const hiddenCertificate = (): Game => ({ values, rounds: [withoutH, withH] });
