import { expect, it } from "vitest";
import { emptyArray, loggedIn, withItem, withoutDuplicates } from "../../../../src/protocols/core/index.ts";

const command = (client: number, sequence: number) => ({
  client,
  sequence,
  command: `${client}.${sequence}`,
});

const sessions = withItem(emptyArray, 1, { sequence: 4, result: "ok" });

it("withoutDuplicates keeps and records commands that are neither executed nor logged", () => {
  const asked = [command(1, 4), command(1, 5), command(1, 5), command(2, 0)];
  const { fresh, logged } = withoutDuplicates(asked, emptyArray, sessions);
  expect(fresh).toEqual([command(1, 5), command(2, 0)]);
  expect(withoutDuplicates(asked, logged, sessions)).toEqual({ fresh: [], logged });
});

it("loggedIn lets a new leader skip commands that are already in its log", () => {
  const logged = loggedIn(sessions, [command(1, 5), command(3, 0)]);
  const asked = [command(1, 5), command(1, 6), command(3, 0)];
  expect(withoutDuplicates(asked, logged, emptyArray).fresh).toEqual([command(1, 6)]);
});
