import type { AcceptorTransition } from "paxoslab/protocols/single-decree";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { acceptorRole } from "#exercise/acceptor/acceptor.ts";

const acceptor = acceptorRole<string>();
const learners = [7, 8];
// Node 1 proposes at the low ballot, and node 2 at the high one.
const low = { round: 1, node: 1 };
const high = { round: 2, node: 2 };

/** The messages of a step, without the optional nacks. */
const replies = ({ effects }: AcceptorTransition<string>) =>
  effects.flatMap((effect) =>
    effect.kind === "send" && effect.message.kind !== "nack" ? [{ to: effect.to, ...effect.message }] : [],
  );

test("a promise reports the proposal that the acceptor has accepted", () => {
  const promised = acceptor.onPrepare(acceptor.initial, 1, { kind: "prepare", ballot: low });
  const accepted = acceptor.onAccept(
    promised.state,
    1,
    { kind: "accept", ballot: low, value: "drains" },
    learners,
  );

  const step = acceptor.onPrepare(accepted.state, 2, { kind: "prepare", ballot: high });

  expect(replies(step)[0]).toMatchObject({
    to: 2,
    kind: "promise",
    ballot: high,
    accepted: { ballot: low, value: "drains" },
  });
});

test("an accept below the promise is refused", () => {
  const promised = acceptor.onPrepare(acceptor.initial, 2, { kind: "prepare", ballot: high });

  const step = acceptor.onAccept(
    promised.state,
    1,
    { kind: "accept", ballot: low, value: "drains" },
    learners,
  );

  expect(replies(step)).toEqual([]);
});

test("a promise survives a restart", () => {
  const { effects } = acceptor.onPrepare(acceptor.initial, 2, { kind: "prepare", ballot: high });
  const disk = effects.findLast((effect) => effect.kind === "persist")?.value ?? acceptor.initial;

  const step = acceptor.onPrepare(disk, 1, { kind: "prepare", ballot: low });

  expect(replies(step)).toEqual([]);
});

test("passes the judge", () => assertPasses("#exercise/acceptor/acceptor.ts", import.meta.url), 120_000);
