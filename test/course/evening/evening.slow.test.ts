import { describe, expect, it } from "vitest";
import { Game } from "../../../src/course/evening/evening.ts";
import { beliefs, type Answer, type GameKind, type Press } from "../../../src/course/evening/moves.ts";
import { review } from "../../../src/course/evening/review.ts";
import { boardView, endingOf, nodeView } from "../../../src/course/evening/views.ts";
import { isPossible } from "../../../src/figures/player/point-of-no-return.ts";
import { apply, initialOutcome, type Model } from "../../../src/engine/check/index.ts";
import {
  createRandom,
  majority,
  nodes,
  sameData,
  type ScriptAction,
} from "../../../src/protocols/core/index.ts";
import { singleDecreeSafety, type SingleDecree } from "../../../src/protocols/single-decree/index.ts";
import { answerByProtocol } from "./by-the-card.ts";
import { openGame } from "../../../src/course/evening/saved.ts";

interface Room {
  readonly kind: GameKind;
  readonly wards: number;
  readonly people: number;
  readonly seed?: number;
  /** Drawn between the answers. */
  readonly faults?: readonly Press[];
  /** How often somebody presses any button. */
  readonly slips?: number;
}

/** People answer in an order from the seed, until no telephone rings. */
function playGame({ kind, wards, people, seed = 1, faults = [], slips = 0 }: Room): Game {
  const evening = new Game({ kind, wards, people, seed });
  const random = createRandom(seed, "people");
  for (let left = faults.length > 0 ? 8 : 0; ;) {
    const called = [...Array(people).keys()].filter(
      (seat) => evening.calls[evening.wardAt(seat)]!.length > 0,
    );
    if (left > 0 && (called.length === 0 || random.chance(0.2))) {
      left--;
      evening.take({ kind: random.pick(faults) });
    } else if (called.length === 0) return evening;
    else {
      const seat = random.pick(called);
      const view = nodeView(evening, seat);
      answer(
        evening,
        seat,
        random.chance(slips) ? random.pick(view.call!.answers)[0] : answerByProtocol(view),
      );
    }
  }
}

function answer(evening: Game, seat: number, given: Answer): void {
  const reply = { kind: "answer", call: nodeView(evening, seat).call!.number, answer: given } as const;
  expect(evening.take({ kind: "reply", seat, reply })).toBe(true);
}

const weather: readonly Press[] = ["flood", "crash", "lose", "rival", "mend", "retry", "hurry"];

describe.each([
  [3, 0],
  [3, 1],
  [3, 8],
  [4, 4],
  [31, 30],
  [227, 20],
])("Game with %i nodes and %i players who follow their instructions", (wards, people) => {
  it.each([
    ["free", "Two values were chosen: the drains and the pumps.", undefined],
    ["rules", "One value was chosen: the drains.", undefined],
    ["liar", "Two values were chosen: the drains and the pumps.", /correct node proposes “drains”/],
  ] as const)("the %s game ends with: %s", (kind, text, firstMistake) => {
    const evening = playGame({ kind, wards, people });
    expect(endingOf(evening).text).toBe(text);
    const { mistakes, tooLate, playback } = review(evening.saved);
    if (firstMistake === undefined) return expect([mistakes, tooLate]).toEqual([[], null]);
    expect(mistakes[0]!.text).toMatch(firstMistake);
    expect(playback.situations[mistakes[0]!.step! - 1]!.moves[0]!.mistake).toBeDefined();
    if (kind === "liar") expect(mistakes.map(({ step }) => step)).toEqual([tooLate!.step]);
  });
});

/** Whether the model checker can take each step of the evening, and its wards write the same. */
function isRunOfModel({ wards }: Game): boolean {
  const actions = wards.cluster.events.flatMap((event, place): ScriptAction<SingleDecree<string>>[] => {
    const step = wards.steps.find((one) => one.event === place);
    const isSilent = step?.transition.effects.length === 0 && step.transition.state === step.before;
    if (event.kind === "deliver")
      return [
        { kind: isSilent ? "drop" : "deliver", from: event.from, to: event.node, message: event.message },
      ];
    if (event.kind === "start")
      return event.at === 0 ? [] : [{ kind: "restart", node: event.node, disk: "kept" }];
    return event.kind === "request" || event.kind === "timer" || event.kind === "crash" ? [event] : [];
  });
  const model: Model<SingleDecree<string>> = {
    protocol: wards.protocol,
    nodes: wards.names,
    properties: singleDecreeSafety(majority(nodes(wards.names.length))),
    requests: actions.filter((action) => action.kind === "request"),
    network: { kind: "unordered", loss: Infinity },
    crashes: { most: Infinity },
  };
  let { state, broken } = initialOutcome(model);
  for (const action of actions) {
    if (broken !== null || !isPossible(state, action)) return false;
    ({ state, broken } = apply(model, state, action));
  }
  const sent = wards.cluster.events.flatMap((event) =>
    event.kind === "send"
      ? [{ kind: "deliver" as const, from: event.node, to: event.to, message: event.message }]
      : [],
  );
  // What the model still has on its way, the wards have sent as well.
  return (
    state.inFlight.every((one) => sent.some((other) => sameData({ kind: "deliver", ...one }, other))) &&
    state.nodes.every(({ disk }, ward) => sameData(disk, wards.cluster.host(ward).disk))
  );
}

it("review finds a mistake iff the model rejects the run, and always if two values are chosen", () => {
  const verdicts = nodes(80).map((seed) => {
    const slips = [0, 0.1, 0.5][seed % 3]!;
    const evening = playGame({ kind: "rules", wards: 5, people: 4, seed, faults: weather, slips });
    const { mistakes } = review(evening.saved);
    expect(mistakes.length === 0, `seed ${seed}`).toBe(isRunOfModel(evening));
    if (slips === 0 || endingOf(evening).verdict === "broken")
      expect(mistakes.length === 0).toBe(slips === 0);
    return mistakes.length === 0;
  });
  expect(new Set(verdicts).size).toBe(2);
});

it("openGame replays a saved game to the same events", () => {
  for (const seed of nodes(30)) {
    const faults: readonly Press[] = [...weather, "forget", "liar"];
    const kind = seed % 2 ? "liar" : "free";
    const evening = playGame({ kind, wards: 3 + (seed % 4), people: 3, seed, faults, slips: 0.3 });
    const again = openGame(JSON.parse(JSON.stringify(evening.saved)));
    expect(again.wards.cluster.events).toEqual(evening.wards.cluster.events);
    expect(review(evening.saved).playback.lanes.length).toBeLessThanOrEqual(5);
  }
});

it("Game chooses two values if the only player among three acceptors hides a vote", () => {
  const evening = new Game({ kind: "rules", wards: 3, people: 1, seed: 1 });
  for (const given of ["yes", "yes", "yes", "no", "hide", "yes"] as const) answer(evening, 0, given);
  expect(endingOf(evening).verdict).toBe("broken");
  expect(review(evening.saved).mistakes[0]!.text).toMatch(
    /prepare for ballot 2:0.*correct node.*“drains” accepted/,
  );
});

it("Game lets the Byzantine proposer break agreement even after the instructor adds a rival", () => {
  const evening = new Game({ kind: "liar", wards: 7, people: 7, seed: 1 });
  for (const kind of ["rival", "retry"] as const) {
    evening.take({ kind });
    while (evening.calls.some((calls) => calls.length > 0)) evening.take({ kind: "hurry" });
  }
  expect([evening.liars.size, endingOf(evening).verdict]).toEqual([1, "broken"]);
});

it("Game accepts only the first reply of two players who share a node, and none after the end", () => {
  const evening = new Game({ kind: "free", wards: 3, people: 6, seed: 1 });
  const reply = { kind: "answer", call: 1, answer: "no" } as const;
  const taken = [0, 3, 0, 6].map((seat) => evening.take({ kind: "reply", seat, reply }));
  expect(taken).toEqual([true, false, false, false]);
  evening.take({ kind: "ask" });
  expect(evening.take({ kind: "reply", seat: 1, reply })).toBe(false);
  expect(evening.saved.moves).toHaveLength(2);
});

it("Game waits for silent players until “hurry” makes bots answer for them", () => {
  const evening = new Game({ kind: "rules", wards: 5, people: 4, seed: 1 });
  expect(endingOf(evening).verdict).toBe("undecided");
  for (const _ of ["the rival’s promises", "promises", "votes"]) evening.take({ kind: "hurry" });
  expect(endingOf(evening).verdict).toBe("good");
});

it("Game keeps votes across a crash, and review reports a lost disk", () => {
  const evening = playGame({ kind: "rules", wards: 5, people: 5 });
  const votes = () => boardView(evening, "instructor").wards.filter(({ vote }) => vote !== null).length;
  for (const kind of ["crash", "mend"] as const) evening.take({ kind });
  expect([votes(), review(evening.saved).mistakes]).toEqual([5, []]);
  evening.take({ kind: "forget" });
  expect(votes()).toBe(4);
  expect(boardView(evening, "projector").wards.filter(({ hasLostDisk }) => hasLostDisk)).toHaveLength(1);
  expect(review(evening.saved).mistakes[0]!.text).toMatch(/finds its disk empty.*survives a crash/);
});

it.each(["free", "rules", "liar"] as const)(
  "%s game: a node's revision changes whenever its view does",
  (kind) => {
    const { moves, ...setup } = playGame({ kind, wards: 7, people: 5, faults: weather, slips: 0.2 }).saved;
    const believe = { kind: "reply", seat: 0, reply: { kind: "believe", belief: beliefs[0] } } as const;
    const evening = new Game(setup);
    const seen = () =>
      nodes(5).map((seat) => [evening.revisions[evening.wardAt(seat)], nodeView(evening, seat)]);
    let unchanged = 0;
    for (const move of [...moves, { kind: "ask" }, believe, { kind: "tell" }, { kind: "sit" }] as const) {
      const before = seen();
      evening.take(move);
      for (const [seat, after] of seen().entries()) {
        if (after[0] !== before[seat]![0]) continue;
        expect(after).toEqual(before[seat]);
        unchanged++;
      }
    }
    expect(unchanged).toBeGreaterThan(0);
  },
);
