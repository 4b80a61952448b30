import { expect, it } from "vitest";
import { emptyArray, withItem } from "../../../../src/protocols/core/index.ts";
import { served, welcome, wishesIn } from "../../../../src/api/protocols/core/service-host.ts";

const asked = { client: 1, sequence: 3, command: "put" };
const waiting = withItem(emptyArray, 1, asked);
const sessions = withItem(emptyArray, 1, { sequence: 3, result: "ok" });
const answer = { client: 1, sequence: 3, result: "ok" };

it("welcome classifies a request as waiting, answered or stale", () => {
  expect(welcome(asked, emptyArray, emptyArray)).toEqual({ kind: "waits", wish: asked, waiting });
  expect(welcome(asked, emptyArray, sessions)).toEqual({ kind: "answered", answer });
  expect(welcome({ ...asked, sequence: 2 }, waiting, emptyArray)).toEqual({ kind: "left" });
});

it("served returns the answers that are ready and the requests that still wait", () => {
  expect(served(waiting, sessions, null)).toEqual({ waiting: emptyArray, answers: [answer] });
  expect(served(waiting, sessions, [])).toEqual({ waiting, answers: [] });
});

it("wishesIn lists the waiting commands", () => {
  expect(wishesIn(waiting)).toEqual([asked]);
});
