import { expect, test } from "vitest";
import { ballotLadder } from "../../../src/course/figures/index.ts";

const wards = ["Bandra", "Kurla", "Andheri"];
const chosen = { by: "Bandra", wants: "drains", answers: ["Bandra", "Kurla"], votes: ["Bandra", "Kurla"] };

test("a later ballot proposes what its wards report from the highest ballot", () => {
  const { text, svg } = ballotLadder(wards, [
    chosen,
    { by: "Kurla", wants: "pumps", answers: ["Kurla", "Andheri"], votes: ["Andheri"] },
    { by: "Andheri", wants: "lamps", answers: ["Bandra", "Andheri"] },
  ]);
  expect(text.split("\n").slice(1)).toMatchInlineSnapshot(`
    [
      "1:0: Bandra, Kurla answered. Bandra proposes drains, because nobody reports a vote. Bandra, Kurla voted: drains chosen.",
      "2:1: Kurla, Andheri answered. Kurla wants pumps, and must propose drains, because of the report from Kurla. Andheri voted.",
      "3:2: Bandra, Andheri answered. Andheri wants lamps, and must propose drains, because of the report from Andheri.",
    ]
  `);
  expect(svg).toContain("chosen: drains");
});

test.each([
  [{ ...chosen, answers: ["Bandra"] }, "A ballot needs answers of a majority; Bandra’s has 1."],
  [{ ...chosen, votes: ["Colaba"] }, "There is no ward Colaba: Bandra, Kurla, Andheri."],
])("a ballot that cannot be is refused in one sentence", (ballot, sentence) => {
  expect(() => ballotLadder(wards, [ballot])).toThrow(sentence);
});
