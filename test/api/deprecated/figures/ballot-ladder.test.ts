import { expect, test } from "vitest";
import { ballotLadder } from "../../../../src/api/deprecated/figures/ballot-ladder.ts";

const wards = ["Bandra", "Kurla", "Andheri"];
const chosen = { by: "Bandra", wants: "drains", answers: ["Bandra", "Kurla"], votes: ["Bandra", "Kurla"] };

test("ballotLadder makes a later ballot propose the highest-ballot value reported", () => {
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
])("ballotLadder rejects a ballot without a majority or with an unknown node", (ballot, sentence) => {
  expect(() => ballotLadder(wards, [ballot])).toThrow(sentence);
});
