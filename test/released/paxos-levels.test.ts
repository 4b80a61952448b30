import { expect, test } from "vitest";
import { runOf } from "../../src/tools/board/index.ts";
import { levelNumbered } from "../../src/course/levels/index.ts";
import { take } from "../../src/tools/board/run.ts";
import { isWithin, successors } from "../../src/engine/check/index.ts";
import { createRandom, dataKey } from "../../src/protocols/core/index.ts";
import * as released from "./paxos-levels.ts";

const actionsIn = ({ model, state }: ReturnType<typeof runOf>) =>
  successors(model, state)
    .filter(({ outcome }) => isWithin(model, outcome.state))
    .map(({ action }) => action)
    .toSorted((a, b) => dataKey(a).localeCompare(dataKey(b)));

test.each([
  [3, released.ignoredReports],
  [4, released.brokenPromise],
  [5, released.forgottenPromise],
  [6, released.oldPromises],
  [7, released.voteWithoutPromise],
])("every game saved in level %i has the same moves and the same end today", async (number, modelOf) => {
  const { model } = await levelNumbered(number).load();
  for (let seed = 1; seed <= 40; seed++) {
    const random = createRandom(seed);
    let [then, now] = [runOf(modelOf()), runOf(model)];
    for (
      let actions = actionsIn(then);
      actions.length > 0 && then.broken === null;
      actions = actionsIn(then)
    ) {
      expect(actionsIn(now).map(dataKey), `seed ${seed}`).toEqual(actions.map(dataKey));
      const action = actions[random.integer(0, actions.length - 1)]!;
      [then, now] = [take(then, action), take(now, action)];
      expect(now.broken, `seed ${seed}`).toEqual(then.broken);
    }
  }
});
