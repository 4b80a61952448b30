import { expect, it } from "vitest";
import { player, type Move, type Playback } from "../../../src/figures/player/index.ts";
import {
  committeeRun,
  crash,
  reconnect,
  separate,
  steadyNetwork,
  twoPayments,
} from "../../../src/course/scenarios/index.ts";
import { bmcMeeting } from "../../support/fixtures/scenarios/paxos/meeting.ts";
import { simulate } from "../../../src/engine/sim/index.ts";
import { withFaulty } from "../../../src/protocols/byzantine/index.ts";
import { lying } from "../../support/fixtures/protocols/lying.ts";
import { paxosLies } from "../../support/fixtures/protocols/byzantine.ts";
import { families, modelNamed } from "../../../src/protocols/models.ts";
import { majority, milliseconds, nodes } from "../../../src/protocols/core/index.ts";
import {
  singleDecree,
  singleDecreePhrases,
  type Roles,
  type SingleDecree,
  propose,
} from "../../../src/protocols/single-decree/index.ts";
import { stubborn } from "../../course/scenarios/support.ts";

/**
 * Bandra and Kurla vote for the drains, and a cloudburst keeps that from Andheri. Then Bandra’s phone breaks, and Andheri wants
 * the pumps.
 */
const partitionedRun = (roles: Partial<Roles<string>> = {}) =>
  committeeRun(
    [
      propose(0, "drains"),
      separate("cloudburst", [[0, 1], [2]], milliseconds(25)),
      crash(0, milliseconds(45)),
      reconnect("cloudburst", milliseconds(50)),
      propose(2, "pumps", milliseconds(55)),
    ],
    { wards: 3, network: steadyNetwork, untilTime: milliseconds(300), roles },
  );
const evening = partitionedRun();

/** The steps from this situation on, as the run goes. */
function movesFrom({ situations }: Playback, from = 0): readonly Move[] {
  const moves: Move[] = [];
  for (
    let at = situations[from]!;
    at.moves[0] && at.question === undefined;
    at = situations[moves.at(-1)!.to]!
  )
    moves.push(at.moves[0]);
  return moves;
}

const endOf = (playback: Playback, move: Move) =>
  playback.situations[movesFrom(playback, move.to).at(-1)?.to ?? move.to]!.ending;

it("player labels a faulty node as Byzantine, and shows the state of a wrapped protocol", () => {
  const paxos = singleDecree<string>({ quorums: majority(nodes(3)) });
  const liar = lying<SingleDecree<string>>(paxosLies(["drains", "pumps"]));
  const counting: typeof paxos = {
    name: "Paxos that counts its steps",
    initial: (self) => ({ steps: 0, paxos: paxos.initial(self) }) as never,
    step(state, input, context) {
      const before = state as unknown as { steps: number; paxos: typeof state };
      const { state: after, effects } = paxos.step(before.paxos, input, context);
      return { state: { steps: before.steps + 1, paxos: after } as never, effects };
    },
  };
  const rolesIn = (protocol: typeof paxos) => {
    const run = simulate({ protocol, nodes: 3, seed: 1, schedule: [propose(0, "drains")] });
    const { cards } = player(run, { title: "An evening", phrases: singleDecreePhrases }).playback;
    return cards.flatMap(({ role, memory }) => [role, ...memory.map(([fact]) => fact)]);
  };
  expect(rolesIn(withFaulty(paxos, { 2: liar }))).toContain("Byzantine");
  expect(rolesIn(counting)).toContain("steps");
});

it("player describes each step of a run and the node's state after it", () => {
  const { playback } = player(evening, { title: "An evening" });
  const moves = movesFrom(playback);
  expect(playback.lanes).toEqual(["Bandra", "Kurla", "Andheri"]);
  expect(moves[1]!.text).toMatchInlineSnapshot(
    `"Kurla receives the prepare for ballot 1:0 from Bandra; it promises ballot 1:0 (nothing accepted yet) → Bandra."`,
  );
  const [[lane, card]] = moves[1]!.cards as [readonly [number, number]];
  expect(playback.lanes[lane]).toBe("Kurla");
  expect(playback.cards[card]).toMatchObject({
    disk: [
      ["promised", "1:0"],
      ["voted for", "nothing"],
    ],
  });
  expect(endOf(playback, moves[0]!)).toEqual({ verdict: "good", text: "All 3 decide: drains." });
});

it("player lets the user choose a node's action, and simulates each choice", () => {
  const { playback } = player(evening, {
    title: "Bandra’s plan may be chosen already",
    you: "Kurla",
    ask: [
      {
        on: { kind: "prepare", ballot: { node: 2 } },
        right: "Promise, and report the drains",
        choices: {
          "Promise, and report nothing": ({ state, step }) => {
            const forgetful = { ...state, acceptor: { ...state.acceptor, accepted: null } };
            return step(forgetful);
          },
        },
      },
    ],
  });
  const asked = playback.situations.find(({ question }) => question !== undefined)!;
  expect(asked.question).toBe("What do you do?");
  expect(movesFrom(asked.seen!).at(-1)!.text).toMatchInlineSnapshot(
    `"Kurla receives the prepare for ballot 1:2 from Andheri."`,
  );
  const outcomes = Object.fromEntries(
    asked.moves.map((move) => [move.choice, endOf(playback, move)!.verdict]),
  );
  expect(outcomes).toEqual({
    "Promise, and report the drains": "good",
    "Promise, and report nothing": "broken",
    "Do nothing": "good",
  });
  expect(asked.moves.filter(({ isRule }) => isRule).map(({ choice }) => choice)).toEqual([
    "Promise, and report the drains",
  ]);
});

it("player reports each client's response and the rule behind the correct answer", () => {
  const [run, { title, you, ask }] = twoPayments({ isCutOff: false });
  const { situations } = player(run, { title, you, ask }).playback;
  const asked = situations.find(({ question }) => question !== undefined)!;
  const right = asked.moves.find(({ isRule }) => isRule)!;
  let at = situations[right.to]!;
  while (at.moves[0]) at = situations[at.moves[0].to]!;
  expect(at.ending!.text).toMatchInlineSnapshot(
    `"Bandra answers its client: paid; Kurla answers its client: refused."`,
  );
  expect(asked.rule).toMatch(/the leader executes every request/);
});

it("player rejects a turn that never occurs, and two equivalent choices", () => {
  const ask =
    (on: { kind: string }, choices = {}) =>
    () =>
      player(evening, { title: "", you: "Kurla", ask: [{ on, choices }] });
  expect(ask({ kind: "chosen" })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: Kurla does not receive {"kind":"chosen"} in this run.]`,
  );
  expect(
    ask({ kind: "prepare" }, { "Promise it": ({ step }: { step: () => unknown }) => step() }),
  ).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: Two choices of Kurla are the same: “Promise ballot 1:0 (nothing accepted yet) → Bandra” and “Promise it”.]`,
  );
});

it("player with `diagnose` marks the step in which a node breaks a rule", () => {
  const { playback } = player(partitionedRun({ proposer: stubborn }), {
    title: "Which step breaks a rule?",
    diagnose: singleDecree<string>({ quorums: majority(nodes(3)) }),
  });
  const mistakes = movesFrom(playback).filter(({ mistake }) => mistake !== undefined);
  expect(mistakes.map(({ text }) => text.slice(0, 24))).toEqual(["Andheri receives the pro"]);
  expect(mistakes[0]!.mistake).toContain("proposes “drains” at ballot 1:2");
  // That would tell them where to look.
  expect(movesFrom(playback).some(({ isTooLate }) => isTooLate)).toBe(false);
});

it("player marks the step after which a violation is inevitable", () => {
  const { playback } = player(partitionedRun({ proposer: stubborn }), { title: "Two plans" });
  const moves = movesFrom(playback);
  const lost = moves.findIndex(({ isTooLate }) => isTooLate === true);
  expect(lost).toBeGreaterThan(0);
  // The last step says itself what has gone wrong.
  expect(lost).toBeLessThan(moves.length - 1);
});

it("player shows a few of 227 nodes, and counts the others", () => {
  const { playback } = player(bmcMeeting.run({ seed: 1 }).trace, { title: "The meeting" });
  expect(playback.lanes.length).toBeLessThan(8);
  expect(playback.others + playback.lanes.length).toBe(227);
  expect(JSON.stringify(playback).length).toBeLessThan(400_000);
});

it("every protocol has phrases for its state cards, apart from the listed exceptions", () => {
  const named = families.filter(({ name }) => name !== "message-set-paxos");
  const unworded = named.flatMap(({ name }) =>
    modelNamed(name).protocol.phrases?.card === undefined ? [name] : [],
  );
  // These measure the checker, or have no log that a card could show.
  expect(unworded).toEqual(["register-paxos", "election", "patient-election"]);
});

const faultFree = () =>
  committeeRun([propose(0, "drains")], { wards: 3, learners: [0], network: steadyNetwork });

it("narrates a proposer's own promise and vote, which are part of its quorums", () => {
  const texts = player(faultFree(), { title: "No faults" }).playback.situations.map(
    ({ moves }) => moves[0]?.text,
  );
  expect(texts[0]).toContain("Bandra itself promises ballot 1:0");
  expect(texts[3]).toContain("Bandra itself accepts “drains” at ballot 1:0.");
});

it("begins a game's local view at `from`, in the state that the earlier steps have left", () => {
  const options = { title: "Vote?", you: "Kurla", ask: [{ on: { kind: "accept" } }], from: milliseconds(25) };
  const { seen } = player(faultFree(), options).playback.situations.find(({ question }) => question)!;
  expect(seen!.situations.flatMap(({ moves }) => moves.map(({ text }) => text))).toEqual([
    expect.stringContaining("request to accept"),
  ]);
  expect(JSON.stringify(seen!.cards[seen!.beginning[seen!.you!]!])).toContain("1:0");
});
