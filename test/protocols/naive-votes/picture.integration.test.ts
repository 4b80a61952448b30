import { expect, test } from "vitest";
import { solutions, type WrittenMove } from "../../course/levels/solutions.ts";
import { A, B, K, pictured } from "../pictured.ts";

test.each<[string, number, WrittenMove[]]>([
  ["I have already decided “drains”.", 1, [...solutions[1]!.slice(0, 3), [K, "proposal", B]]],
  ["I have already voted for “drains” in round 1.", 2, [...solutions[2]!.slice(0, 3), [K, "proposal", K]]],
])("a node explains its refusal: %s", async (reason, level, moves) => {
  expect((await pictured(level, moves)).reason).toBe(reason);
});

test("a proposer shows the votes that it has counted", async () => {
  const { cardOf } = await pictured(2, [
    [B, "Ask"],
    [B, "proposal", A],
  ]);
  expect(cardOf(B).memory).toContainEqual(["counted", { tally: [{ name: A, value: "drains" }], needed: 2 }]);
});
