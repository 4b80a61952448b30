import { describe, expect, it } from "vitest";
import { logFigure, raftLogTerms } from "../../../src/figures/index.ts";
import { logEventIn, logOnDisk } from "../../../src/protocols/raft/index.ts";
import {
  bmcLostMajority,
  firstChangeScene,
  lateYesScene,
  newMembersScene,
  nightsOnCall,
  raftFigure7,
  raftFigure8,
  twoChangesScene,
} from "../../../src/course/scenarios/index.ts";
import { seconds, type ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { playbackOf } from "../../../src/figures/player/player.ts";
import type { Scene } from "../../../src/figures/scene/index.ts";
import { choicesIn } from "./support.ts";

const asInThePaper = { see: { disk: logOnDisk, event: logEventIn }, speech: raftLogTerms, words: String };

describe("figure 7 of the Raft paper", () => {
  const { trace, summary, run } = raftFigure7.run();
  const leaders = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];

  it("all servers vote for the candidate except (c) and (d), whose logs are more up to date", () => {
    expect(summary.voters).toEqual(["(a)", "(b)", "(e)", "(f)"]);
  });

  it("all six possible followers end with the leader's log, and the no-op of its own term", () => {
    expect(summary.before[0]).toEqual(leaders);
    expect(summary.after).toEqual(summary.before.map(() => [...leaders, 8]));
    expect(run.violation).toBeNull();
  });

  it("the final logs are the same with other seeds", () => {
    for (let seed = 2; seed <= 6; seed++) {
      expect(raftFigure7.run({ seed }).summary.after).toEqual(summary.after);
    }
  });

  it("log repair takes at most one rejected append per conflicting term", () => {
    expect(summary.conflicts).toEqual([0, 1, 1, 0, 0, 2, 2]);
  });

  it("logFigure follows the paper, with indices from 1 and terms in the cells", () => {
    const { text } = logFigure(trace, { ...asInThePaper, at: summary.moments });
    expect(text).toContain("before the election (indices 1 to 12)");
    expect(text).toContain("  (b): (a1 1) | (b1 1) | (c1 1) | (d4 4) | – |");
    expect(text).toContain("i6 6 | j6 6 | no-op 8 | –");
  });
});

const committed = ({ run }: ReturnType<typeof raftFigure8>) =>
  run.decisions.flatMap(({ node, decision }) =>
    decision.kind === "applied" ? [`S${node + 1}: ${decision.index} of term ${decision.term}`] : [],
  );

it("figure 8 (a) to (d): an entry of term 2 is on a majority, and overwritten by one of term 3", () => {
  const story = raftFigure8({ ending: "d" });
  expect(story.logs).toEqual([
    [[1, 2], [1, 2], [1], [1], [1]],
    [[1, 2], [1, 2], [1], [1], [1, 3]],
    [[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]],
    Array.from({ length: 5 }, () => [1, 3, 5]),
  ]);
  expect(story.run.violation).toBeNull();
  expect(committed(story)).not.toContain("S1: 2 of term 2");
});

it("figure 8 (e): an entry of term 4 on a majority commits the one of term 2 with it, and keeps S5 from being elected", () => {
  const story = raftFigure8({ ending: "e" });
  expect(story.logs.at(-1)).toEqual([[1, 2, 4], [1, 2, 4], [1, 2, 4], [1], [1, 3]]);
  expect(story.run.states[4]?.role.kind).toBe("candidate");
  expect(story.run.violation).toBeNull();
  expect(committed(story)).toEqual(["S1: 1 of term 1", "S1: 2 of term 2", "S1: 3 of term 4"]);
});

describe("figure 8 with a leader that commits an earlier term's entry by counting replicas", () => {
  const rules = { mayCommit: () => true };

  it("violates leader completeness when S5 is elected", () => {
    const { run } = raftFigure8({ rules });
    expect(run.violation).toMatchObject({
      property: "leader completeness",
      problem: "node 4 leads term 5 without the entry that was committed at index 2",
    });
  });

  it("violates log agreement, and logFigure shows the conflict", () => {
    const { run, moments } = raftFigure8({ rules, judgedBy: "log agreement" });
    expect(run.violation?.property).toBe("log agreement");
    const { alt } = logFigure(run.trace, { ...asInThePaper, at: moments });
    expect(alt).toContain("The logs conflict at index 2.");
  });

  it("causes no violation in ending (e)", () => {
    expect(raftFigure8({ rules, ending: "e" }).run.violation).toBeNull();
  });
});

describe("bmcLostMajority: Raft permanently loses a majority", () => {
  it("no client is served until a configuration is forced", () => {
    expect(bmcLostMajority.run({ isForced: false }).summary.paidInAndheri).toBe(0);
    const { paidInAndheri, members } = bmcLostMajority.run().summary;
    expect(paidInAndheri).toBe(100);
    expect(members).toEqual(["Andheri", "Dadar", "Colaba"]);
  });

  it.each([
    [0, 0],
    [200, 10],
    [500, 25],
  ])(
    "forcing a configuration loses exactly the entries missed by a survivor %i ms behind",
    (behind, missing) => {
      expect(bmcLostMajority.run({ behind }).summary.missing).toBe(missing);
    },
  );

  it("forcing a configuration causes split brain if the others are only partitioned", () => {
    const { paidInAndheri, paidInBandra, missing } = bmcLostMajority.run({
      others: "without a connection",
    }).summary;
    expect([paidInAndheri, paidInBandra]).toEqual([100, 100]);
    expect(missing).toBeGreaterThan(100);
  });
});

/** By choice, how the run ends. */
const verdictsOf = <V extends ProtocolTypes>(scene: Scene<V>) =>
  Object.fromEntries(choicesIn(scene.run, scene).map(({ choice, verdict }) => [choice, verdict]));

const cardsOf = <V extends ProtocolTypes>(scene: Scene<V>): string =>
  JSON.stringify(playbackOf(scene.run.trace, scene).cards);

describe("in the interactive scenes, a Raft server", () => {
  it("must remove the crashed member before it adds a new one", () => {
    expect(verdictsOf(firstChangeScene())).toEqual({
      "Remove Colaba": "good",
      "Remove Dadar": "broken",
      "Add Worli as a voter": "broken",
    });
  });

  it("must commit an entry of its own term before it changes the members", () => {
    expect(verdictsOf(twoChangesScene())).toEqual({
      "Wait until an entry of my own term is committed": "good",
      "Remove Bandra now: it is only one change": "broken",
    });
  });

  it("must not confirm a read with the acknowledgement of an earlier heartbeat", () => {
    expect(verdictsOf(lateYesScene())).toMatchObject({ "Only client 1": "good", "Both clients": "broken" });
  });
});

it("the player's cards show all members of a configuration", () => {
  expect(cardsOf(newMembersScene())).toContain("{Bandra, Kurla, Dadar} at 1:0");
  expect(cardsOf(twoChangesScene())).toContain("members B K A D C (term 1)");
});

it("nightsOnCall: a flapping link causes repeated leader changes unless pre-vote is on", () => {
  const nights = nightsOnCall();
  expect(nights.map(({ changes }) => changes)).toEqual([0, 5, 1, 0]);
  expect(nights.map(({ silence }) => silence > seconds(1))).toEqual([false, false, false, true]);
  expect(nightsOnCall({ preVote: true }).map(({ changes }) => changes)).toEqual([0, 0, 1, 0]);
});
