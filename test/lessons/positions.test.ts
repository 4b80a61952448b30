import { basename } from "node:path";
import { expect, it, test } from "vitest";
import { readNotebook } from "../../src/kernel/ipynb/index.ts";
import { readQuestion } from "../../src/kernel/ipynb/question.ts";
import { packageRoot } from "../../src/judge/study/package-root.ts";
import { globIn } from "../support/glob.ts";
import {
  describeBias,
  balancePositions,
  isOrdered,
  answerPositions,
  withChoiceMoved,
  type Place,
} from "./positions/positions.ts";

it("the positions of correct answers are evenly distributed (`npm run positions` balances them)", async () => {
  const places: Place[] = [];
  for (const file of globIn(packageRoot, "notebooks/*.ipynb"))
    places.push(...answerPositions(basename(file, ".ipynb"), await readNotebook(file)));
  expect(describeBias(places)).toBeNull();
});

const source = `Who decides?

- **Kurla**, which
  leads<!-- fact: leader -->
- Bandra
- nobody

<details><summary>Answer</summary>

- Bandra

</details>`;

test("withChoiceMoved moves all lines of a choice and changes nothing else", () => {
  const moved = withChoiceMoved(source, 0, 2);
  expect(readQuestion(moved, 2)).toMatchObject({
    choices: ["Bandra", "nobody", "**Kurla**, which\nleads<!-- fact: leader -->"],
    explanation: "- Bandra",
  });
  expect(withChoiceMoved(moved, 2, 0)).toBe(source);
  expect(withChoiceMoved(source.replace("\n- nobody", "\n\n- nobody"), 1, 1)).toContain("- Bandra\n");
});

test.each([
  [["3", "5", "227"], true],
  [["about 20 ms", "about 10 ms"], true],
  [["none", "one", "two"], true],
  [["on none", "on a few, if they are quick", "on about half of them"], true],
  [["one slot, paid once", "two slots, paid once", "two slots, paid twice"], true],
  [["the drains", "the roads", "either of them"], true],
  [["3", "227", "5"], false],
  [["yes, at once", "yes, after 10 ms", "no"], false],
])("isOrdered(%j) is %s", (choices, isFixed) => {
  expect(isOrdered(choices)).toBe(isFixed);
});

test("balancePositions moves as few answers as possible, and none among ordered choices", () => {
  const places = Array.from({ length: 60 }, (_, nth): Place => {
    return { lesson: "01", cell: `${nth}`, choices: 3, right: nth % 7 === 0 ? 0 : 1, isFixed: nth % 5 === 0 };
  });
  expect(describeBias(places)).toMatch(/9, 51, 0/);
  const even = balancePositions(places);
  expect(describeBias(even)).toBeNull();
  expect(even.filter(({ right }, nth) => right !== places[nth]!.right)).toHaveLength(31);
  expect(even.filter(({ isFixed }) => isFixed)).toEqual(places.filter(({ isFixed }) => isFixed));
});
