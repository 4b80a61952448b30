import type { Random } from "../../../../protocols/core/index.ts";
import { count } from "../../../figures/words.ts";
import type { Vote, Book, Order } from "../../../systems/ledger/book.ts";
import type { Case, OldRun as Run } from "../../exercise.ts";
import { withRandomInputs } from "../../cases.ts";
import type { LedgerModule } from "./mutants.ts";

/** An account with some money in a branch with two others, and transfers that take more than half of it. */
export interface Drawn {
  readonly account: string;
  readonly held: number;
  readonly half: number;
  /** Four numbers in any order: 0 is one of them, and so is one that needs more than 31 bits. */
  readonly transfers: readonly [number, number, number, number];
  /** What each transfer also brings to the two other accounts; null: nothing. */
  readonly besides: { readonly before: string; readonly after: string } | null;
  readonly isLast: boolean;
}

const times = 8;

function draw(random: Random, nth: number): Drawn {
  // A number of 32 bits has no room for the money of some accounts.
  const held = (nth === 5 ? 2 ** 31 : 0) + random.integer(3, 500) * 2;
  const [account, before, after] =
    nth === 6 ? ["", "roads", "lamps"] : random.shuffle(["drains", "roads", "lamps", "schools"]);
  const others = random.shuffle([random.integer(1, 900), 2 ** 31 + random.integer(0, 900)]);
  const numbers = [...others, random.integer(1_000, 9_000)];
  return {
    account: account!,
    held,
    half: random.integer(held / 2 + 1, held),
    transfers: numbers.toSpliced(nth % 4, 0, 0) as unknown as Drawn["transfers"],
    besides: nth < 2 ? null : { before: before!, after: after! },
    isLast: nth === times - 1,
  };
}

/** A branch that is asked one thing after the other. */
class Branch {
  readonly #module: LedgerModule;
  readonly #drawn: Drawn;
  #book: Book;

  constructor(module: LedgerModule, drawn: Drawn) {
    const { account, held, besides } = drawn;
    this.#module = module;
    this.#drawn = drawn;
    this.#book = module.opened({
      ...(besides && { [besides.before]: 0 }),
      [account]: held,
      ...(besides && { [besides.after]: 0 }),
    });
  }

  /**
   * @param amounts - one change each, all of the same account.
   * @param besides - what the order also brings 1 to.
   */
  prepare(
    transfer: number,
    amounts: number | readonly number[],
    { account = this.#drawn.account, besides = this.#drawn.besides }: Partial<Drawn> = {},
  ): Vote {
    const changes = [amounts].flat().map((amount) => ({ account, amount }));
    const order: Order = {
      transfer,
      changes:
        besides === null
          ? changes
          : [{ account: besides.before, amount: 1 }, ...changes, { account: besides.after, amount: 1 }],
    };
    const { book, vote } = this.#module.prepare(this.#book, order);
    this.#book = book;
    return vote;
  }

  finish(transfer: number, outcome: "commit" | "abort"): void {
    this.#book = this.#module.finish(this.#book, transfer, outcome);
  }

  balanceOf(account = this.#drawn.account): number | null {
    return this.#module.balance(this.#book, account);
  }
}

/** What a branch votes and books. */
export const branchCases: readonly Case<LedgerModule>[] = [
  {
    name: "votes for what an account can pay, and against all else",
    points: 2,
    hint: 2,
    why: "After “yes” there is no way back: the other branch may already have the money.",
    run: asking(
      (branch, { held, half, transfers: [first, second, third, fourth] }) =>
        voted(`A transfer takes ${held + 1}.`, branch.prepare(first, -held - 1), "no") ??
        voted(
          `A transfer takes ${half} twice from the same account.`,
          branch.prepare(first, [-half, -half]),
          "no",
        ) ??
        voted(
          "A transfer takes 1 from an account that is not open.",
          branch.prepare(second, -1, { account: "nobody" }),
          "no",
        ) ??
        voted(
          "A transfer brings 1 to an account that is not open.",
          branch.prepare(third, 1, { account: "nobody" }),
          "no",
        ) ??
        voted(
          "A transfer changes nothing at this branch.",
          branch.prepare(77_777, [], { besides: null }),
          "yes",
        ) ??
        voted("A transfer adds 0 to the account.", branch.prepare(77_778, 0), "yes") ??
        voted(`A transfer takes all ${held}.`, branch.prepare(fourth, -held), "yes"),
    ),
  },
  {
    name: "books a committed transfer, and not before",
    points: 1,
    hint: 1,
    why: "A balance is what is certain. A prepared transfer may still be aborted.",
    run: asking((branch, { held, half, transfers: [first, second, third, fourth], besides }) => {
      branch.prepare(first, [half - held, -half]);
      const early = holds(`A transfer that takes all ${held} is prepared.`, branch.balanceOf(), held);
      branch.finish(first, "commit");
      const parts = half === held ? "" : `, ${held - half} and then ${half},`;
      const paid = holds(`A transfer that takes all ${held}${parts} is committed.`, branch.balanceOf(), 0);
      branch.prepare(second, 7);
      branch.finish(second, "commit");
      const what = `Transfer ${first}, which takes all ${held}, is committed, and then transfer ${second}, which brings 7.`;
      const brought = holds(what, branch.balanceOf(), 7);
      const others = besides === null ? [] : [besides.before, besides.after];
      const beside = others.reduce<string | null>(
        (found, other) =>
          found ?? holds(`Two transfers are committed. Now look at “${other}”.`, branch.balanceOf(other), 2),
        null,
      );
      branch.prepare(third, 10);
      branch.prepare(fourth, 20);
      branch.finish(fourth, "commit");
      branch.finish(third, "commit");
      const both = `${what} Transfers ${third} and ${fourth} are prepared, which bring 10 and 20. Then ${fourth} is committed, and after it ${third}.`;
      return early ?? paid ?? brought ?? beside ?? holds(both, branch.balanceOf(), 37);
    }),
  },
  {
    name: "books nothing of an aborted transfer, and sets its money free",
    points: 2,
    hint: 1,
    why: "Money that stays set aside for ever is lost, though every balance looks right.",
    run: asking((branch, { held, half, transfers: [first, second, third] }) => {
      branch.prepare(first, -half);
      branch.prepare(second, 9);
      branch.finish(first, "abort");
      branch.finish(second, "abort");
      const what = `A transfer that takes ${half} is prepared and aborted, and so is one that brings 9.`;
      return (
        holds(what, branch.balanceOf(), held) ??
        voted(`${what} Then one takes ${held}.`, branch.prepare(third, -held), "yes")
      );
    }),
  },
  {
    name: "promises the same money once",
    costs: "half",
    points: 2,
    hint: 2,
    why: "Both transfers may be committed, and then the account has paid more than it had.",
    run: asking((branch, { held, half, transfers: [first, second, third, fourth], isLast }) => {
      if (isLast) {
        const part = Math.floor(held / 3) + 1;
        branch.prepare(first, -part);
        branch.prepare(second, -part);
        return voted(
          `Two transfers that take ${part} each are prepared, and a third one takes as much.`,
          branch.prepare(third, -part),
          "no",
        );
      }
      branch.prepare(first, -half);
      const early = voted(
        `A transfer that takes ${half} is prepared, and another one takes as much.`,
        branch.prepare(second, -half),
        "no",
      );
      branch.prepare(third, 1);
      return (
        early ??
        voted(
          `A transfer that takes ${half} is prepared, then one that brings 1. Another one takes ${half}.`,
          branch.prepare(fourth, -half),
          "no",
        )
      );
    }),
  },
  {
    name: "promises no money that may not come",
    costs: "half",
    points: 2,
    hint: 2,
    why: "The transfer that brings it may be aborted.",
    run: asking((branch, { held, half, transfers: [first, second] }) => {
      branch.prepare(first, half);
      return voted(
        `A transfer that brings ${half} is prepared, and another one takes ${held + 1}.`,
        branch.prepare(second, -held - 1),
        "no",
      );
    }),
  },
  {
    name: "gives the same vote when it is asked again, and sets aside no more",
    points: 2,
    hint: 1,
    why: "The answer may be lost. The coordinator then asks again.",
    run: asking((branch, { held, half, transfers: [first, second, third] }) => {
      branch.prepare(third, 3);
      const same = voted("A transfer that brings 3 is prepared twice.", branch.prepare(third, 3), "yes");
      if (same !== null) return same;
      branch.prepare(first, -half);
      const what = `A transfer that takes ${half} is prepared twice.`;
      const again = voted(what, branch.prepare(first, -half), "yes");
      if (again !== null || half === held) return again;
      return voted(
        `${what} Another one takes the other ${held - half}.`,
        branch.prepare(second, half - held),
        "yes",
      );
    }),
  },
  {
    name: "books a transfer once, though messages come again",
    points: 2,
    hint: 3,
    why: "The coordinator repeats an outcome until it has an answer, and an old question may come after it.",
    run: asking((branch, { held, transfers: [first, second], isLast }) => {
      // The account could pay it twice.
      const part = Math.floor(held / 3);
      branch.prepare(first, -part);
      branch.finish(first, "commit");
      branch.finish(first, "commit");
      const twice = holds(
        `A transfer that takes ${part} is committed twice.`,
        branch.balanceOf(),
        held - part,
      );
      const others = isLast ? 130 : 1;
      for (let nth = 0; nth < others; nth++) branch.finish(10_000 + nth, "abort");
      branch.prepare(first, -part);
      branch.finish(first, "commit");
      const what = `A transfer that takes ${part} is committed, and ${count(others, "other")} aborted. Then the “prepare” and the “commit” of the first come again.`;
      const late = holds(what, branch.balanceOf(), held - part);
      branch.prepare(first, -part);
      if (twice !== null || late !== null) return twice ?? late;
      return voted(
        `${what} Another one takes the other ${held - part}.`,
        branch.prepare(second, part - held),
        "yes",
      );
    }),
  },
  {
    name: "sets nothing aside for a transfer that is aborted already",
    points: 2,
    hint: 3,
    why: "An abort can overtake the question. Nobody will abort this transfer again, so the money would never be free.",
    run: asking((branch, { held, half, transfers: [first, second] }) => {
      branch.finish(first, "abort");
      branch.prepare(first, -half);
      const what = `A transfer that takes ${half} is aborted, and its “prepare” comes afterwards.`;
      return voted(`${what} Another one takes ${held}.`, branch.prepare(second, -held), "yes");
    }),
  },
];

/** @param look - returns what is wrong, after "An account holds 100."; null if nothing is. */
function asking(look: (branch: Branch, drawn: Drawn) => string | null): Run<LedgerModule> {
  return withRandomInputs(draw, times, (module, drawn) => {
    const problem = look(new Branch(module, drawn), drawn);
    const besides =
      drawn.besides === null
        ? ""
        : " Two others hold nothing, and each transfer also brings 1 to both of them.";
    return problem === null ? null : `An account holds ${drawn.held}.${besides} ${problem}`;
  });
}

const voted = (what: string, got: Vote, wanted: Vote): string | null =>
  got === wanted ? null : `${what} The branch votes “${got}”; it should vote “${wanted}”.`;

const holds = (what: string, got: number | null, wanted: number): string | null =>
  got === wanted ? null : `${what} Its balance is ${got}; it should be ${wanted}.`;
