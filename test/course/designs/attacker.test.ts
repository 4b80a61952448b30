import { expect, test } from "vitest";
import { duellingDesigns } from "../../../src/course/designs/arenas.ts";
import { Attacker } from "../../../src/course/designs/attacker.ts";
import { Paxos } from "../../../src/course/listings/index.ts";
import { whileWatched } from "../../../src/engine/check/index.ts";
import type { Ballot, NodeId } from "../../../src/protocols/core/index.ts";
import { playIn } from "../../../src/tools/verify/index.ts";

function attack(Class: typeof Paxos, work: number) {
  const arena = duellingDesigns.stages[0]!.arenaOf(Class);
  const attacker = new Attacker(arena);
  attacker.advanceTo(work);
  return { attacker, model: arena.model };
}

test("finds no attack on Paxos and has no doubt, although both values get decided", () => {
  const { attacker } = attack(Paxos, 100_000);
  expect([attacker.attack, attacker.doubt]).toEqual([null, undefined]);
  expect(new Set(attacker.samples.flatMap(({ decided }) => decided)).size).toBe(2);
});

test("reaches code that only a timer and the clock lead to, and the simulator confirms the attack", () => {
  class Expiring extends Paxos {
    override onAccept(accept: { ballot: Ballot; value: string }, from: NodeId) {
      super.onAccept(accept, from);
      this.setTimer("expire", { min: 1_000_000, max: 1_000_000 });
    }
    onExpire() {
      if (this.now >= 1_000_000) this.accepted = null;
    }
  }
  const { attacker, model } = attack(Expiring, 1_500_000);
  expect(playIn(model, attacker.attack!).violation?.property).toBe("agreement");
});

test("doubts a design that decides on one vote", () => {
  class Hasty extends Paxos {
    override onAccepted(vote: { ballot: Ballot; value: string }) {
      this.decide(vote);
    }
  }
  expect(attack(Hasty, 100_000).attacker.doubt).toBe(
    "decides a value for which no majority has voted at one ballot",
  );
});

test("refuses a design that draws its own random numbers", () => {
  class Dice extends Paxos {
    override onPropose(request: { value: string }) {
      if (Math.random() < 2) super.onPropose(request);
    }
  }
  expect(() => whileWatched(() => attack(Dice, 10_000))).toThrow(/Math\.random.*give setTimer a range/s);
});
