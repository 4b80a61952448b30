import { formatBallot, isAbove } from "paxoslab/core";
import { expect, test } from "vitest";
import { chosenIn, deliver, inFlight, refusalsIn, startDuel, wait } from "../../src/course/games/duel-run.ts";
import { duel as duelGame } from "../../src/course/games/duel.ts";
import { positionsAlong, reachableFrom } from "../../src/course/games/game.ts";
import { runDuel } from "../../src/course/scenes/04-duels/duel.ts";
import { createRandom, milliseconds as ms } from "../../src/protocols/core/index.ts";
import { fixedBackoff } from "../../src/protocols/single-decree/index.ts";
import { decides, inAll } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { knobAt } from "./support/settings.ts";

const { read, rerun, textOf, choicesOf, correctChoice } = await runLesson(
  "04-duels",
  inAll(["refused-you", "refused-again-you"], decides("Bandra")),
);

test("Bhandup's first replies are those that the text reads off the diagram", async () => {
  const replies = (await read(({ duel }) => duel.trace.events)).flatMap((event) =>
    event.kind === "send" && event.node === 2
      ? `${event.message.kind} ${formatBallot(event.message.ballot)}`
      : [],
  );
  expect(replies.slice(0, 5)).toEqual(["promise 1:0", "promise 1:1", "nack 1:0", "promise 2:0", "nack 1:1"]);
  expect(textOf("livelock")).toMentionInOrder("1:0", "1:1", "2:0");
});

test("the duel in the diagram decides nothing in two seconds, whereas a wait of 25 ms ends it", () => {
  const decided = [4, 25].map((wait) => runDuel(ms(wait), ms(2000)).decisions[0]?.decision.value);
  expect(decided).toEqual([undefined, "pumps"]);
  expect(textOf("how-long")).toMention(25);
});

test("a proposer that is far behind jumps above the promise in a nack with a single retry", () => {
  const [ballot, promised] = [
    { round: 1, node: 0 },
    { round: 100, node: 1 },
  ];
  const { sent } = startDuel({ retry: fixedBackoff({ first: 0 }) })
    .world.deliver([{ from: 2, to: 0, message: { kind: "nack", ballot, promised } }])
    .step(0, { kind: "timer", timer: "retry" });
  expect(sent.at(-1)!.message).toEqual({ kind: "prepare", ballot: { round: 101, node: 0 } });
});

test("an adversary that holds each accept until the rival's timer fires outwaits random waits too", () => {
  const random = createRandom(1, "waits");
  const backoff = () => {
    const drawn = ms(random.integer(1, 1000));
    return { min: drawn, max: drawn };
  };
  let run = startDuel({ retry: { ...fixedBackoff({ first: 0 }), backoff } });
  while (refusalsIn(run).length < 30 && chosenIn(run) === undefined) {
    const waiting = inFlight(run);
    run = run.backoff
      ? wait(run)
      : deliver(run, waiting.find(({ message }) => message.kind === "prepare") ?? waiting[0]!);
  }
  expect(chosenIn(run)).toBeUndefined();
});

test("the check of the untouched rule draws the checker's cycle as a pile, in which both are refused and nothing is lost", async () => {
  const { sheet, kinds, refused } = await read(({ endlessDuel }, { voteSheet }) => {
    const trace = endlessDuel!;
    return {
      sheet: voteSheet(trace).text,
      kinds: trace.events.map(({ kind }) => kind),
      refused: trace.events.flatMap((event) =>
        event.kind === "send" && event.message.kind === "nack" ? event.to : [],
      ),
    };
  });
  expect(sheet).toContain("9 ballots got no vote and cannot win");
  expect(kinds.filter((kind) => ["crash", "drop", "decide"].includes(kind))).toEqual([]);
  expect(refused).toEqual([0, 1, 0, 1, 0, 1, 0, 1, 0]);
});

test("at the start of the duel, the accept settles the decision unless the prepare overtakes it", () => {
  const { start } = duelGame().rounds[0]!;
  const choosableAfter = (...taps: string[]) => {
    const positions = positionsAlong(start, taps);
    expect(positions).toHaveLength(taps.length + 1);
    const verdicts = [...reachableFrom(positions.at(-1)!)].flatMap(({ position }) =>
      position.sheet().columns.map(({ verdict }) => verdict),
    );
    return new Set(verdicts.flatMap(({ kind, values }) => (kind === "chosen" ? values : [])));
  };
  expect(choosableAfter()).toEqual(new Set(["drains", "pumps"]));
  expect(choosableAfter("accept 1:0")).toEqual(new Set(["drains"]));
  expect(choosableAfter("prepare 1:1", "accept 1:0")).toEqual(new Set(["drains", "pumps"]));
  expect(textOf("flp-proof")).toMentionInOrder(
    "1:0",
    "1:1",
    "either value",
    "only the drains",
    "either value",
  );
});

test("of the ballots that Bandra might try after a nack, only one is its own and above the promise", () => {
  const choices = choicesOf("ask-jump")
    .map((choice) => choice.split(":").map(Number))
    .map(([round, node]) => ({ round: round!, node: node! }));
  const usable = choices.filter((ballot) => ballot.node === 0 && isAbove(ballot, { round: 7, node: 1 }));
  expect(usable.map(formatBallot)).toEqual([correctChoice("ask-jump")]);
});

test("the challenge states its goal and its networks", async () => {
  const scores = await read(({ attempt }) => attempt.scores);
  expect(scores.map(({ name, max }) => [Number.parseFloat(name), max])).toEqual(
    [0.1, 2, 40, 800].map((delay) => [delay, 22]),
  );
  expect(textOf("challenge-goal")).toMatch(/0\.1, 2, 40 or 800 ms.*within 22 message delays/);
});

test("at every delay, nothing is decided if the timeout is below a round trip, and a longer one delays only the recovery", async () => {
  const delays = [5, 10, 15, 20, 25, 30];
  const charts = await rerun(["leader-table"], knobAt("delay to the suburbs", delays), ({ timeouts }) =>
    timeouts.summary.map(({ parameters, measures }) => ({
      ...parameters,
      time: measures.time.mean?.value ?? null,
    })),
  );
  for (const [nth, { result: points, shown }] of charts.entries()) {
    const delay = delays[nth]!;
    expect(shown).toContain(`below ${2 * delay} ms`);
    for (const { timeout, leader, time } of points) {
      const expected =
        timeout < 2 * delay ? null : leader === "leader alive" ? 3 * delay + 1 : timeout + 4 * delay;
      expect(time, `delay ${delay}, timeout ${timeout}, ${leader}`).toEqual(expected);
    }
  }
  expect(textOf("timeout-after")).toMention(30);
});
