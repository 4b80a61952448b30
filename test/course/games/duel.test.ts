import { describe, expect, it } from "vitest";
import {
  chosenIn,
  deliver,
  inFlight,
  refusalsIn,
  startDuel,
  wait,
  type DuelRun,
} from "../../../src/course/games/duel-run.ts";
import { duelSheet } from "../../../src/course/games/duel-sheet.ts";
import { duel, duelRounds } from "../../../src/course/games/duel.ts";
import {
  positionsAlong,
  reachableFrom,
  solutionFrom,
  type Position,
} from "../../../src/course/games/game.ts";
import { boxHeights, describeFoot, drawTable, layOutSheet } from "../../../src/figures/sheet/index.ts";
import { formatBallot, milliseconds } from "../../../src/protocols/core/index.ts";

const { rounds, values } = duel();
const ids = rounds.map(({ id }) => id);
const startOf = (id: string): Position => rounds.find((round) => round.id === id)!.start;
const positionsOf = (id: string) => [...reachableFrom(startOf(id))].map(({ position }) => position);
const bestPlay = (id: string) =>
  positionsAlong(
    startOf(id),
    solutionFrom(startOf(id))!.map((tap) => tap.id),
  );

/** Every play to its end. Unlike `reachableFrom`, it does not rely on the keys. */
const playsFrom = (position: Position): readonly (readonly Position[])[] =>
  position.taps.length === 0
    ? [[position]]
    : position.taps.flatMap((tap) => playsFrom(tap.next()).map((rest) => [position, ...rest]));

/** Every run under a round's rules with up to this many refusals, whether or not the game would have ended. */
function runsOf(id: string, maxRefusals: number): readonly DuelRun[] {
  const begun = startDuel(duelRounds.find((round) => round.id === id)!.rules);
  const runs = [deliver(begun, inFlight(begun)[0]!)];
  for (const run of runs) {
    if (chosenIn(run) !== undefined || refusalsIn(run).length === maxRefusals) continue;
    runs.push(
      ...inFlight(run).map((broadcast) => deliver(run, broadcast)),
      ...(run.backoff ? [wait(run)] : []),
    );
  }
  return runs;
}

describe("the endings", () => {
  it.each([
    ["immediate", "won", 12, 6],
    ["backoff", "won", 17, 6],
    ["bounded", "foiled", 15, 5],
    ["leader", "foiled", 5, 2],
  ])(
    "%s is %s after its longest play, of %i taps and %i refusals, and lost with fewer refusals",
    (id, kind, taps, size) => {
      const plays = playsFrom(startOf(id));
      expect(Math.max(...plays.map(({ length }) => length - 1))).toBe(taps);
      const ends = plays.map((play) => play.at(-1)!);
      expect(new Set(ends.map(({ ending }) => ending?.kind))).toEqual(new Set([kind, "lost"]));
      for (const { ending, sheet } of ends) {
        const { pile, columns } = sheet();
        expect(ending!.kind).toBe(pile!.size === size ? kind : "lost");
        expect(columns.some(({ verdict }) => verdict.kind === "chosen")).toBe(ending!.kind !== "won");
      }
      expect(solutionFrom(startOf(id))).toHaveLength(taps);
    },
  );

  it.each(["bounded", "leader"])("%s is lost exactly if the player could have held out longer", (id) => {
    const plays = playsFrom(startOf(id));
    const longest = Math.max(...plays.map(({ length }) => length));
    for (const play of plays)
      expect(play.at(-1)!.ending!.kind).toBe(play.length < longest ? "lost" : "foiled");
  });

  it.each(ids)("%s is lost by tapping the same spot again and again", (id) => {
    for (const spot of [0, 1]) {
      let position = startOf(id);
      while (position.ending === undefined) {
        const { size } = position.sheet().pile!;
        position = position.taps.find(({ column }) => column === size + spot)!.next();
      }
      expect(position.ending.kind).toBe("lost");
    }
  });

  it.each(ids)("the keys of %s merge no positions that differ", (id) => {
    expect(positionsOf(id)).toHaveLength(
      new Set(
        playsFrom(startOf(id)).flatMap((play) =>
          play.map(({ key, caption, ending }) => `${key} ${caption} ${ending?.kind}`),
        ),
      ).size,
    );
  });
});

describe("the runs", () => {
  it.each(["immediate", "backoff"])(
    "%s goes on to 30 refusals, and delivers all but the last two broadcasts",
    (id) => {
      const run = runsOf(id, 30).find((one) => refusalsIn(one).length === 30)!;
      expect(chosenIn(run)).toBeUndefined();
      const waiting = run.broadcasts
        .slice(-2)
        .flatMap(({ envelopes, arrivedAt }) => (arrivedAt === undefined ? envelopes : []));
      const delivered = run.world.events.flatMap((event) =>
        event.kind === "deliver" ? { from: event.from, to: event.node, message: event.message } : [],
      );
      const sorted = (envelopes: readonly unknown[]) => envelopes.map((one) => JSON.stringify(one)).sort();
      expect(sorted([...delivered, ...waiting])).toEqual(sorted(run.world.sent));
    },
  );

  it.each(["immediate", "backoff"])(
    "in %s, the states repeat after two refusals, apart from rounds and attempts",
    (id) => {
      const runs = runsOf(id, 8);
      const statesAfter = (refusals: number) =>
        JSON.stringify(
          runs.find((run) => refusalsIn(run).length === refusals)!.world.states,
          (key, value: number) =>
            key === "round" ? value - refusals : key === "attempt" ? value - refusals / 2 : value,
        );
      expect([4, 6, 8].map(statesAfter)).toEqual(Array(3).fill(statesAfter(2)));
    },
  );

  it("with bounded delays, the longest that any message is held is 30 ms", () => {
    const delays = runsOf("bounded", Infinity).flatMap(({ broadcasts, now }) =>
      broadcasts.map(({ sentAt, arrivedAt = now }) => arrivedAt - sentAt),
    );
    expect(Math.max(...delays)).toBe(milliseconds(30));
  });

  it.each(ids)("in %s, the sheet calls a ballot chosen exactly if two acceptors have voted in it", (id) => {
    const counts = runsOf(id, 6).map((run) => {
      const votes = run.world.sent.flatMap(({ to, message }) =>
        message.kind === "accepted" && to === 0 ? formatBallot(message.ballot) : [],
      );
      const won = [...new Set(votes)].filter((label) => votes.filter((vote) => vote === label).length >= 2);
      const stamped = duelSheet(run, 6, false).columns.filter(({ verdict }) => verdict.kind === "chosen");
      expect(stamped.map(({ label }) => label)).toEqual(won);
      expect(chosenIn(run) !== undefined).toBe(won.length > 0);
      return won.length;
    });
    expect(new Set(counts)).toEqual(new Set([0, 1]));
  });
});

describe("the sheet", () => {
  it.each(ids)("of %s marks no broken rule, piles up only refused ballots, and marks each tap", (id) => {
    for (const { sheet, taps } of positionsOf(id)) {
      const { columns, pile } = sheet();
      expect(columns.flatMap((column) => [column, ...column.boxes]).filter(({ fault }) => fault)).toEqual([]);
      expect(
        columns.map(
          ({ verdict, boxes }) => verdict.kind === "dead" && boxes.every(({ isRefused }) => isRefused),
        ),
      ).toEqual([...Array<boolean>(pile!.size).fill(true), false, false]);
      const marks = columns.flatMap(({ label, button, boxes: [box] }, column) => {
        const kind = box!.waiting?.kind === "ask" ? "prepare" : "accept";
        return button ? [[column, "wait"]] : box!.waiting ? [[column, `${kind} ${label}`]] : [];
      });
      if (taps.length > 0)
        expect(taps.toSorted((a, b) => a.column - b.column).map((tap) => [tap.column, tap.id])).toEqual(
          marks,
        );
    }
  });

  it.each([340, 800])("keeps its two live columns in place, with room for words, at %i px", (width) => {
    for (const id of ids) {
      const places = positionsOf(id).map((position) => {
        const sheet = position.sheet();
        const { shown, frameOf, height, isTight } = layOutSheet(sheet, width, true, boxHeights.tapped);
        expect(isTight).toBe(false);
        return JSON.stringify([height, shown.map((column) => frameOf(0, column))]);
      });
      expect(new Set(places).size).toBe(1);
    }
  });

  it("shows the delays grow with the backoff, in the drawing and in words", () => {
    const sheet = bestPlay("backoff").at(-1)!.sheet();
    expect(sheet.columns.slice(0, 6).map(({ held }) => held)).toEqual([0, 10, 10, 20, 20, 40]);
    expect(describeFoot(sheet.columns[5]!, sheet)).toBe("cannot win (accept held for 40 ms)");
    expect(drawTable({ ...layOutSheet(sheet, 340, true), sheet, values })).toMatch(
      />6 ballots<.*>held \(ms\)<.*>40</,
    );
  });
});

it("the captions say what each tap has done", () => {
  const captions = (id: string) => bestPlay(id).map(({ caption }) => caption);
  const forced = bestPlay("bounded")
    .at(-2)!
    .taps.find(({ id }) => id === "wait")!;
  expect([...captions("leader"), ...captions("backoff").slice(2, 4), forced.next().caption])
    .toMatchInlineSnapshot(`
      [
        "Bandra's accept and Kurla's higher prepare are on their way. Tap a column to deliver its message to all three acceptors.",
        "The acceptors promise 1:1, so 1:0 can no longer win. Kurla sends its accept.",
        "Bandra is refused, and jumps above 1:1 to prepare 2:0.",
        "The acceptors promise 2:0, so 1:1 can no longer win. Bandra sends its accept.",
        "Kurla is refused, and may not retry.",
        "The acceptors have promised nothing above 2:0, so they vote for the drains.",
        "Bandra is refused, and backs off for 10 ms.",
        "You hold Kurla's accept for 10 ms. Bandra then jumps above 1:1 to prepare 2:0.",
        "After 30 ms, Kurla's accept has to arrive. Bandra is still waiting, so the acceptors vote.",
      ]
    `);
});
