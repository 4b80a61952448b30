/** Histories of one branch: a few overlapping transfers, whose messages are duplicated and reordered. */
import * as fc from "fast-check";
import type { Random } from "../../../protocols/core/index.ts";
import type { BookRules, Order, Outcome } from "../../../course/systems/ledger/index.ts";
import { generated } from "../../core/generated.ts";
import { valueLabels } from "../../core/labels.ts";
import type { Trial } from "../../core/trial.ts";
import { Branch } from "./branch.ts";
import { audit, Monitor } from "./monitor.ts";

interface Family {
  readonly accounts: readonly string[];
  readonly unopened: string;
  readonly opening: readonly number[];
  /** All amounts are multiples of this. */
  readonly unit: number;
  readonly transfers: readonly number[];
}

function labels(random: Random): readonly Family[] {
  const [a, b] = valueLabels(random).slice(0, 2).toSorted() as [string, string];
  return [
    { accounts: [a, b], unopened: "unknown", opening: [10, 6], unit: 10, transfers: [1, 2, 3, 4] },
    // 0 and "" are falsy, and transfer numbers do not arrive in order.
    {
      accounts: [b, "", a],
      unopened: a.toUpperCase(),
      opening: [10, 0, 6],
      unit: 1,
      transfers: [10, 0, 9, 1],
    },
    // Neither amounts nor transfer numbers fit into 32 bits.
    {
      accounts: ["", a],
      unopened: "length",
      opening: [10, 6],
      unit: 2 ** 31,
      transfers: [2 ** 32 + 1, 1, 2 ** 31, 0],
    },
    // Different pairs of a name and a transfer number concatenate to the same string, and the opening balances are equal.
    { accounts: ["1", "11"], unopened: "", opening: [10, 10], unit: 1, transfers: [11, 1, 111, 2] },
  ];
}

/** The changes of one order, each as the position of an account in its family and an amount in the family's units. */
type Changes = readonly (readonly [account: number, amount: number])[];

const unopened = -1;

// prettier-ignore
const affordable: readonly Changes[] = [
  [[0, -3]], [[0, 5]], [[0, -10]], [[0, -2]], [[1, -6]], [[1, 3]],
  [[0, -4], [1, 4]], [[1, 2], [0, -2]], [[0, -1], [0, -4]], [[0, -2], [0, -2]], [[0, 2], [0, 3]], [[0, 5], [0, -3]], [[0, -5], [0, 2]],
  [[0, -1], [1, 1], [2, -1], [0, -2]],
];

// prettier-ignore
const unusual: readonly Changes[] = [
  [[0, -11]], [[0, -6], [0, -6]], [[0, -4], [1, -7]], [[0, 5], [0, -12]], [[0, -6], [1, 1], [0, -1], [0, -4]], [], [[0, 0]],
  [[unopened, 1]], [[unopened, -1]], [[unopened, 0]], [[0, -1], [unopened, 1]],
];

/** Two of these can cancel, repeat each other, or overdraw an account only together. */
const smallChanges = [0, unopened].flatMap((account) =>
  [-6, 6, 0].map((amount) => [account, amount] as const),
);

const anyChanges: fc.Arbitrary<Changes> = fc.array(
  fc.tuple(fc.constantFrom(0, 0, 0, 0, 1, 1, 1, 2, unopened), fc.constantFrom(-3, 3, -5, 5, -10, 10, -1, 0)),
  { maxLength: 4 },
);

/** Every sequence of prepares and outcomes of this length. */
const allMessages = (length: number): readonly string[] =>
  length === 0 ? [""] : allMessages(length - 1).flatMap((start) => [`${start}p`, `${start}f`]);

interface Transfer {
  readonly changes: Changes;
  /** The messages that reach the branch, in order: `p` is the prepare, and `f` the outcome. */
  readonly messages: string;
  /** A transfer without a yes vote aborts in any case. */
  readonly outcome: Outcome;
  /** The time between its messages. Transfer number `n` starts at time `n`. */
  readonly pace: number;
}

interface History {
  readonly family: number;
  readonly transfers: readonly Transfer[];
  /** Selects the form of the overdraft that is tried after each step. */
  readonly probe: number;
  /** How many unrelated transfers abort after the first outcome. */
  readonly unrelated: number;
}

const inputs: fc.Arbitrary<History> = fc.record({
  family: fc.nat(3),
  transfers: fc.array(
    fc.record({
      changes: fc.oneof(fc.constantFrom(...affordable, ...affordable, ...unusual), anyChanges),
      messages: fc.constantFrom(
        "p",
        "pf",
        "pf",
        "pf",
        "ppf",
        "fp",
        "fpp",
        ...allMessages(4).map((rest) => `p${rest}`),
      ),
      outcome: fc.constantFrom<Outcome>("commit", "commit", "abort"),
      pace: fc.constantFrom(0, 1.1, 2.3, 3.7),
    }),
    { minLength: 1, maxLength: 4, size: "max" },
  ),
  probe: fc.nat(3),
  unrelated: fc.constant(0),
});

const transfer = (changes: Changes, messages: string, outcome: Outcome = "commit", pace = 0): Transfer => ({
  changes,
  messages,
  outcome,
  pace,
});

const history = (transfers: readonly Transfer[], rest: Partial<History> = {}): History => ({
  family: 0,
  transfers,
  probe: 0,
  unrelated: 0,
  ...rest,
});

const [withdrawal, deposit] = affordable as [Changes, Changes];

const examples: readonly History[] = [
  ...[...affordable, ...unusual].flatMap((changes) => [
    history([transfer(changes, "pfpf")]),
    history([transfer(changes, "pffp", "abort")]),
  ]),
  ...smallChanges.flatMap((first) =>
    smallChanges.map((second) => history([transfer([first, second], "pf")])),
  ),
  ...allMessages(5).flatMap((messages) => [
    history([transfer(withdrawal, messages)]),
    history([transfer(withdrawal, messages, "abort")]),
    // The transfer is refused at first, and the money arrives after its second message.
    history([transfer([[0, -11]], messages, "commit", 0.7), transfer(deposit, "pf")]),
  ]),
  ...[0, 1, 2, 3].flatMap((family) =>
    ["ppff", "fp"].map((messages) =>
      history([transfer(withdrawal, messages, "abort"), transfer(withdrawal, messages)], {
        family,
        probe: (family + 1) % 4,
      }),
    ),
  ),
  // Four transfers are prepared on one account at once, and finish in another order.
  ...(["commit", "abort"] as const).map((outcome) =>
    history(
      [withdrawal, deposit, withdrawal, withdrawal].map((changes, nth) =>
        transfer(changes, "pf", outcome, nth % 2 === 0 ? 6.5 : 3.5),
      ),
    ),
  ),
  ...["pfpf", "fp"].map((messages) => history([transfer(withdrawal, messages)], { unrelated: 130 })),
];

/**
 * The transfer number for the monitor's trial orders, and the first number for the unrelated transfers that only fill the book.
 */
const [probeTransfer, firstUnrelated] = [99, 200];

function monitorOf(branch: Branch, trial: Trial, { accounts }: Family, probe: number): Monitor {
  const order = (...changes: Order["changes"]): Order => ({ transfer: probeTransfer, changes });
  return new Monitor(branch, trial, {
    withdrawal: (account, amount) => order({ account, amount: 0 - amount }),
    overdraft(account, amount) {
      const whole = { account, amount: -amount };
      const other = { account: accounts.find((one) => one !== account)!, amount };
      const halves = [Math.ceil, Math.floor].map((round) => ({ account, amount: 0 - round(amount / 2) }));
      return order(...[[whole], halves, [other, whole], [whole, other]][probe]!);
    },
  });
}

function play(module: BookRules, input: History, trial: Trial, families: readonly Family[]): void {
  const family = families[input.family]!;
  const { accounts, opening, unit } = family;
  const balances = new Map(accounts.map((account, nth) => [account, opening[nth]! * unit]));
  const branch = new Branch(module, module.opened(Object.fromEntries(balances)), balances);
  const monitor = monitorOf(branch, trial, family, input.probe);
  const steps = input.transfers.flatMap(({ changes, messages, outcome, pace }, nth) => {
    const order: Order = {
      transfer: family.transfers[nth]!,
      changes: changes.map(([at, amount]) => ({
        account: at === unopened ? family.unopened : accounts[at % accounts.length]!,
        amount: amount * unit,
      })),
    };
    return messages.split("").map((kind, step) => ({ kind, order, outcome, at: nth + step * pace }));
  });
  for (const { kind, order, outcome } of steps.sort((a, b) => a.at - b.at)) {
    if (kind === "p") {
      if (!monitor.prepare(order)) return;
      continue;
    }
    const decided = branch.outcomes.get(order.transfer);
    monitor.finish(order, decided ?? (branch.isPrepared(order.transfer) ? outcome : "abort"));
    if (branch.outcomes.size === 1)
      for (let nth = 0; nth < input.unrelated; nth++) branch.finish(firstUnrelated + nth, "abort");
  }
  monitor.checkBalance(family.unopened, "commits", () => "All messages have arrived.");
  audit(branch, trial, () => "commit");
}

export const histories = generated<BookRules, History, readonly Family[]>({
  labels,
  examples,
  inputs,
  count: 40,
  faults: { opened: "votes", balance: "commits", prepare: "votes", finish: "commits" },
  play,
});
