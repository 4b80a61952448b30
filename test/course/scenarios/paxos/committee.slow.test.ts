import { describe, expect, test } from "vitest";
import { formatBallot, milliseconds } from "../../../../src/protocols/core/index.ts";
import {
  chosenIn,
  cloudburst,
  committeeRun,
  crash,
  propose,
  restart,
} from "../../../../src/course/scenarios/index.ts";
import { stubborn } from "../support.ts";

describe("chosenIn", () => {
  test("reports a value as chosen before any node has learned it", () => {
    const { trace, decisions } = cloudburst();
    const [choice, ...others] = chosenIn(trace);
    expect(choice).toMatchObject({ value: "drains", at: milliseconds(30), words: "chosen: drains" });
    expect(others).toEqual([]);
    expect(decisions[0]?.at).toBeGreaterThan(milliseconds(60));
  });

  test("reports two values if a proposer ignores the votes in promises", () => {
    const { trace, violation } = cloudburst({ proposer: stubborn });
    expect(violation).not.toBeNull();
    expect(chosenIn(trace).map(({ value }) => value)).toEqual(["drains", "pumps"]);
  });
});

test("a restarted acceptor keeps its promise unless its disk is lost", () => {
  const promised = (disk: "kept" | "lost") => {
    const powerCut = [crash(1, milliseconds(20)), restart(1, milliseconds(30), disk)];
    const { states } = committeeRun([propose(0, "drains"), ...powerCut], {
      wards: 3,
      untilTime: milliseconds(31),
    });
    return formatBallot(states[1]?.acceptor.promised ?? null);
  };
  expect([promised("kept"), promised("lost")]).toEqual(["1:0", formatBallot(null)]);
});
