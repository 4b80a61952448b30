import { describe, expect, test } from "vitest";
import { milliseconds, minutes, seconds } from "../../../../../src/protocols/core/index.ts";
import { corporatorsOf, drains, pumps, type Ward } from "../../../../../src/course/scenarios/index.ts";
import {
  bmcMeeting,
  bmcSplit,
  promenade,
} from "../../../../../src/api/deprecated/scenarios/paxos/meeting.ts";
import { seedsUpTo } from "../../../../../src/course/scenarios/scenario.ts";

const knownAt = (story: ReturnType<typeof bmcMeeting.run>, ward: Ward): readonly number[] =>
  corporatorsOf(ward).map((node) => story.run.decisions.find((decided) => decided.node === node)?.at ?? NaN);

describe("bmcMeeting: Paxos with 227 nodes", () => {
  const story = bmcMeeting.run();

  test("decides one value within seconds, and every node eventually learns it", () => {
    const { summary, run } = story;
    expect(run.violation).toBeNull();
    expect(summary).toMatchObject({ decided: drains, agreed: true, informed: 227, nodes: 227 });
    expect(summary.firstLearnedAt).toBeLessThan(seconds(5));
    expect(run.ended).toBe("quiet");
  });

  test("partitioned nodes learn only after the partition heals, and delayed nodes after their delay", () => {
    expect(Math.min(...knownAt(story, "Bandra"))).toBeGreaterThan(bmcMeeting.defaults.healAt);
    expect(Math.max(...knownAt(story, "Bandra"))).toBeLessThan(bmcMeeting.defaults.healAt + minutes(1));
    expect(Math.min(...knownAt(story, "Andheri"))).toBeGreaterThan(bmcMeeting.defaults.lateBy);
  });

  test("the partitioned group's late proposal is not decided", () => {
    const { run, trace } = story;
    const asked = trace.events.some((event) => event.kind === "request" && event.request.value === promenade);
    expect(asked).toBe(true);
    expect(run.decisions.map(({ decision }) => decision.value)).not.toContain(promenade);
  });

  test("decides exactly one of two concurrent proposals with each of 50 seeds", () => {
    for (const seed of seedsUpTo(50)) {
      const { summary, run } = bmcMeeting.run({ seed });
      expect(run.violation, `seed ${seed}`).toBeNull();
      expect(summary, `seed ${seed}`).toMatchObject({ agreed: true });
      expect(summary.decided, `seed ${seed}`).not.toBeNull();
      // The rain may swallow the one message that tells a cut-off corporator; never many of them.
      expect(summary.informed, `seed ${seed}`).toBeGreaterThanOrEqual(225);
    }
  });

  test("informs every node in one ballot without contention or faults", () => {
    const { summary } = bmcMeeting.run({ rival: false, cutOffWard: null, lateWard: null, loss: 0 });
    expect(summary).toMatchObject({ decided: drains, ballots: 1, informed: 227 });
    expect(summary.messages.dropped).toBe(0);
  });

  test("reaches the time limit undecided if every message is lost", () => {
    const { summary, run } = bmcMeeting.run({ loss: 1, lateBy: 0, lateWard: null, healAt: minutes(1) });
    expect(summary.decided).toBeNull();
    expect(run.ended).toBe("time limit");
  });

  test("rejects invalid options", () => {
    expect(() => bmcMeeting.run({ cutOffWard: "Atlantis" as Ward })).toThrow('Unknown ward "Atlantis"');
    expect(() => bmcMeeting.run({ lateWard: "Atlantis" as Ward })).toThrow('Unknown ward "Atlantis"');
    expect(() => bmcMeeting.run({ healAt: milliseconds(10) })).toThrow("healAt must come after cutOffAt");
    expect(() => bmcMeeting.run({ lateBy: -1 })).toThrow("lateBy must be a whole number of microseconds");
    expect(() => bmcMeeting.run({ loss: 2 })).toThrow("a probability from 0 to 1; got 2");
    expect(() => bmcMeeting.run({ seed: 1.5 })).toThrow("A seed must be an integer; got 1.5");
  });
});

describe("bmcSplit: a partition into 114 and 113 nodes", () => {
  test.each(seedsUpTo(50))(
    "only the majority decides, and all 227 learn the value once the partition heals (seed %i)",
    (seed) => {
      const { summary, run } = bmcSplit.run({ seed });
      expect(run.violation).toBeNull();
      expect(summary.beforeHealing).toEqual({ firstSide: 114, secondSide: 0 });
      expect(summary).toMatchObject({ decided: drains, agreed: true, informed: 227 });
    },
  );

  test("the minority sends prepares and promises, but never reaches phase 2", () => {
    const { trace } = bmcSplit.run();
    const said = new Set<string>();
    for (const event of trace.events) {
      const isRight = event.kind === "send" && event.node >= 114;
      if (isRight && event.at < bmcSplit.defaults.healAt) said.add(event.message.kind);
    }
    expect(said).toEqual(new Set(["prepare", "promise"]));
  });

  test("the larger side decides, even if the other proposed first", () => {
    const { summary } = bmcSplit.run({ firstSide: 113 });
    expect(summary).toMatchObject({ decided: pumps, beforeHealing: { firstSide: 0, secondSide: 114 } });
  });

  test("rejects a firstSide that is not an integer from 1 to 226", () => {
    for (const firstSide of [0, 227, 1.5, -3]) {
      expect(() => bmcSplit.run({ firstSide })).toThrow(
        `firstSide must be a whole number from 1 to 226; got ${firstSide}.`,
      );
    }
  });
});
