import { expect, test } from "vitest";
import { multiPaxosChecks } from "../../../src/course/listings/log-checks.ts";
import { listing } from "../../lessons/mutants/listings/05-multi-paxos.ts";
import { classIn } from "./lessons.ts";

const scenariosOn = async (edit: readonly string[]) =>
  multiPaxosChecks(await classIn("05-multi-paxos", edit)).steps[0]!();

test("the scripted scenarios pass lesson 05's listing", async () => {
  expect(await scenariosOn([])).toContain("no violation");
});

// The exhaustive stages are too small for these, and random runs miss them with some seeds.
test.each([
  ["a candidate keeps the promises of its last ballot", "too few promises in each of two ballots"],
  ["recovery stops at a gap", "no vote in slot 0, and a chosen value in slot 1"],
  ["an accept does not raise the promise", "a late accept"],
  ["a follower applies an entry that is not chosen", "the only vote in the next slot"],
])("a scripted scenario finds a violation if %s", async (edit, scenario) => {
  expect(await scenariosOn(listing.unsafe[edit]!)).toMatchObject({ name: expect.stringContaining(scenario) });
});
