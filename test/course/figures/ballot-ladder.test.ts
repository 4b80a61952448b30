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
      "1:0: Bandra, Kurla promised. Bandra proposes drains, because no acceptor reports a vote. Bandra, Kurla voted: drains chosen.",
      "2:1: Kurla, Andheri promised. Kurla wants pumps but must propose drains, which Kurla reported. Andheri voted.",
      "3:2: Bandra, Andheri promised. Andheri wants lamps but must propose drains, which Andheri reported.",
    ]
  `);
  expect(svg).toContain("chosen: drains");
});

test.each([
  [{ ...chosen, answers: ["Bandra"] }, "A ballot needs promises from a majority, but Bandra’s has 1."],
  [{ ...chosen, votes: ["Colaba"] }, "Unknown node Colaba. The nodes are Bandra, Kurla, Andheri."],
])("a ballot that cannot be is refused in one sentence", (ballot, sentence) => {
  expect(() => ballotLadder(wards, [ballot])).toThrow(sentence);
});
