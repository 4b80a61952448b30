import { expect, it } from "vitest";
import { byzantineGroup } from "../../../src/protocols/byzantine/index.ts";
import { pbft, pictureKnowing, resolutionBook, type Rules } from "../../../src/protocols/pbft/index.ts";
import { prePreparesFor } from "../../../src/protocols/pbft/lies.ts";
import { withEntry } from "../../../src/protocols/pbft/replica.ts";

const name = (node: number) => "ABCD"[node]!;
const known = prePreparesFor({ plans: ["drains", "pumps"], sequences: [1] });
const [drains, pumps] = [known[0]!, known[1]!];
const protocolWith = (rules: Partial<Rules<string>> = {}) =>
  pbft({ group: byzantineGroup(4), service: resolutionBook, rules });
const pictureWith = (rules: Partial<Rules<string>> = {}) =>
  pictureKnowing(known, protocolWith(rules).phrases).picture!;
const prepare = (replica: number, digest: string) =>
  ({ kind: "prepare", view: 0, sequence: 1, digest, replica, seal: 0 }) as const;

it("takes the quorum sizes from the rules in force", () => {
  expect(pictureWith().disk(null, 1, name)).toMatchObject({
    prepares: { needed: 2 },
    commits: { needed: 3 },
  });
  const lowered = pictureWith({
    isPrepared: ({ prepares }) => prepares.length >= 1,
    mayExecute: ({ commits }) => commits.length >= 2,
  });
  expect(lowered.disk(null, 1, name)).toMatchObject({ prepares: { needed: 1 }, commits: { needed: 2 } });
});

it("marks a vote for another request as void", () => {
  const prepares = [prepare(1, drains.digest), prepare(2, pumps.digest)];
  const { replica } = withEntry(protocolWith().initial(1), 1, { prePrepare: drains, prepares });
  expect(pictureWith().disk(replica, 1, name)["prepares"]).toEqual({
    tally: [
      { name: "B", value: "drains" },
      { name: "C", value: "pumps", isVoid: true },
    ],
    needed: 2,
  });
});

it("shows a vote's request if its digest is known", () => {
  expect(pictureWith().face(prepare(1, pumps.digest), name).glyphs).toEqual([{ token: "pumps" }]);
  expect(pictureWith().face(prepare(1, "1f3a90c2"), name).glyphs).toEqual(["#1 1f3a"]);
});
