/**
 * Histories of requests to the page, which is the resource that the lock protects: first with given tokens, then with tokens from
 * the solution's own lock.
 */
import * as fc from "fast-check";
import type { Random } from "../../../protocols/core/index.ts";
import type { FencedLock, Page, PageRequest } from "../../../course/systems/chubby/index.ts";
import type { Run } from "../../core/exercise.ts";
import { generated } from "../../core/generated.ts";
import type { Trial } from "../../core/trial.ts";
import { initialLock } from "./lock.ts";

const openingBalance = (random: Random): number => 100 * random.integer(5, 9);

const requestText = (request: PageRequest): string =>
  `${request.kind === "read" ? "a read" : `a write of ${request.balance}`} with token ${request.token}`;

/** As text, 9 sorts after 10, and the large tokens overflow 16 and 32 bits. */
const tokenFamilies = [
  [1, 2, 3, 4],
  [2, 9, 10, 100],
  [2 ** 16 - 1, 2 ** 16, 2 ** 31, 2 ** 32 + 1],
  [1, 2 ** 32, 2 ** 40 - 1, 2 ** 40],
];

interface History {
  readonly tokens: readonly number[];
  readonly startsEmpty: boolean;
  /** A step without a balance is a read. */
  readonly steps: readonly { readonly token: number; readonly balance: number | null }[];
}

function playHistory(module: FencedLock, history: History, trial: Trial, opening: number): void {
  let page: Page = { balance: history.startsEmpty ? 0 : opening, token: 0 };
  let latest: PageRequest | null = null;
  let stale: PageRequest | null = null;
  const serve = (request: PageRequest, rule: string, isAccepted: boolean | null): Page | null => {
    const balance = request.kind === "write" && isAccepted === true ? request.balance : page.balance;
    const served = module.serve(page, request);
    const holds = served.isAccepted === (isAccepted ?? served.isAccepted) && served.page.balance === balance;
    const explain = () => ({
      sentence: `The balance is ${page.balance}, and the page has accepted ${latest === null ? "no request yet" : requestText(latest)}${stale === null ? "" : `, after which it received ${requestText(stale)}`}. It now ${served.isAccepted ? "accepts" : "refuses"} ${requestText(request)}, and the balance ${served.page.balance === page.balance ? "stays" : "becomes"} ${served.page.balance}.`,
      expected: `${isAccepted === null ? "accepted or refused" : `isAccepted: ${isAccepted}`}, and a balance of ${balance}`,
    });
    return trial.check(rule, holds, explain) ? served.page : null;
  };
  for (const { token: nth, balance } of history.steps) {
    const token = history.tokens[nth]!;
    const request: PageRequest =
      balance === null ? { kind: "read", token } : { kind: "write", token, balance };
    const isStale: boolean = latest !== null && token < latest.token;
    const rule = stale === null ? "fences" : "remembers";
    let after: Page | null;
    if (!isStale) after = serve(request, "serves", true);
    else if (request.kind === "write") after = serve(request, rule, false);
    else {
      // Shows whether a write would have been refused before this read.
      trial.probe(() => serve({ kind: "write", token, balance: 77 }, rule, false));
      after = serve(request, "remembers", null);
    }
    if (after === null) return;
    page = after;
    if (isStale) stale = request;
    else [latest, stale] = [request, null];
  }
}

export const pageHistories = generated<FencedLock, History, number>({
  labels: openingBalance,
  inputs: fc.record({
    tokens: fc.constantFrom(...tokenFamilies),
    startsEmpty: fc.boolean(),
    steps: fc.array(
      fc.record({ token: fc.nat(3), balance: fc.constantFrom(null, 30, null, 0, null, 30, 2, 2 ** 32 + 30) }),
      {
        maxLength: 9,
      },
    ),
  }),
  count: 450,
  faults: { serve: "serves" },
  play: playHistory,
});

/** Clients hold the lock one after the other. Any of them may pause, so their requests reach the page in any order. */
interface Schedule {
  /** How often the lock was granted before. With 8, the tokens cross from 9 to 10. */
  readonly earlier: number;
  /** `ending` says how the previous holder loses the lock. */
  readonly holders: readonly {
    readonly client: number;
    readonly ending: readonly ("release" | "expire")[];
  }[];
  readonly requests: Requests;
}

/**
 * The holders' requests, in order of arrival. `restate` writes the balance that the page already shows, without reading it first.
 */
type Requests = readonly {
  readonly holder: number;
  readonly action: "read" | "pay" | "pay all" | "restate";
}[];

interface Payments {
  /** The holders' tokens, in order of their grants. */
  readonly tokens: readonly number[];
  readonly requests: Requests;
}

/** The tokens of the holders. The list ends early if the solution fails to grant the lock, which another check reports. */
function tokensOf(module: FencedLock, { earlier, holders }: Schedule): readonly number[] {
  const before = Array.from({ length: earlier }, () => ({ client: 7, ending: ["release"] }));
  const grants: { readonly client: number; readonly token: number }[] = [];
  let lock = initialLock;
  for (const { client, ending } of [...before, ...holders]) {
    const last = grants.at(-1);
    if (last !== undefined)
      for (const event of ending)
        lock = event === "release" ? module.release(lock, last.token) : module.expire(lock, [last.client]);
    const granted = module.acquire(lock, client);
    if (granted.token === null) break;
    lock = granted.lock;
    grants.push({ client, token: granted.token });
  }
  return grants.slice(earlier).map(({ token }) => token);
}

/** Invariant: the balance is at most the opening balance minus all payments that the page has accepted. */
function playPayments(
  module: FencedLock,
  { tokens, requests }: Payments,
  trial: Trial,
  opening: number,
): void {
  if (tokens.length < 2) return;
  let page: Page = { balance: opening, token: 0 };
  let paid = 0;
  /** By holder, the balance that it last read or wrote. */
  const known = new Map<number, number>();
  const send = (holder: number, request: PageRequest, amount = 0): boolean => {
    const served = module.serve(page, request);
    page = served.page;
    if (served.isAccepted) {
      known.set(holder, request.kind === "write" ? request.balance : page.balance);
      paid += amount;
    }
    const isSafe = trial.invariant("payments", page.balance <= opening - paid, () => ({
      sentence: `A payment is lost: the balance was ${opening} and the page has accepted payments of ${paid} in total, but after ${requestText(request)} it shows ${page.balance}.`,
      expected: "the balance reflects every accepted payment",
    }));
    return (
      isSafe &&
      trial.check("payments", served.isAccepted || holder < tokens.length - 1, () => ({
        sentence: `The latest holder of the lock cannot pay: the page refuses ${requestText(request)}.`,
        expected: "isAccepted: true",
        why: "The tokens that the lock grants must work at the page, or the holder cannot use the lock.",
      }))
    );
  };
  for (const { holder: nth, action } of requests) {
    const holder = nth % tokens.length;
    const token = tokens[holder]!;
    if (action === "restate") {
      if (!send(holder, { kind: "write", token, balance: page.balance })) return;
      continue;
    }
    if ((action === "read" || !known.has(holder)) && !send(holder, { kind: "read", token })) return;
    const balance = known.get(holder);
    if (action === "read" || balance === undefined) continue;
    const amount = action === "pay" ? Math.min(balance, 10 * (holder + 1)) : balance;
    trial.note(
      () =>
        `The ${["first", "second", "third"][holder]} holder last saw a balance of ${balance}, and pays ${amount}.`,
    );
    if (!send(holder, { kind: "write", token, balance: balance - amount }, amount)) return;
  }
}

const schedules: fc.Arbitrary<Schedule> = fc.record({
  earlier: fc.constantFrom(0, 0, 0, 8),
  holders: fc.array(
    fc.record({
      client: fc.constantFrom(1, 2, 0),
      ending: fc.constantFrom<Schedule["holders"][number]["ending"]>(
        ["expire"],
        ["release"],
        ["expire", "release"],
        ["release", "expire"],
      ),
    }),
    { minLength: 2, maxLength: 3 },
  ),
  requests: fc.array(
    fc.record({ holder: fc.nat(2), action: fc.constantFrom("pay", "read", "pay", "pay all") }),
    { minLength: 1, maxLength: 7 },
  ),
});

export const payments = (count: number): Run<FencedLock> =>
  generated<FencedLock, Schedule, number>({
    labels: openingBalance,
    inputs: schedules,
    count,
    faults: { acquire: "payments", release: "payments", expire: "payments", serve: "payments" },
    play: (module, schedule, trial, opening) =>
      playPayments(module, { ...schedule, tokens: tokensOf(module, schedule) }, trial, opening),
  })("payments");

/** A lock reaches large tokens only after more grants than a run can contain, so these runs start with the tokens given. */
export const paymentsWithGivenTokens = generated<FencedLock, Payments, number>({
  labels: openingBalance,
  inputs: fc.record({
    tokens: fc.oneof(...tokenFamilies.map((family) => fc.subarray(family, { minLength: 2, maxLength: 3 }))),
    requests: fc.array(
      fc.record({ holder: fc.nat(2), action: fc.constantFrom("pay", "read", "pay", "restate") }),
      { minLength: 3, maxLength: 7 },
    ),
  }),
  count: 500,
  faults: { serve: "payments" },
  play(module, input, trial, opening) {
    trial.note(() => `Successive holders of the lock have the tokens ${input.tokens.join(", ")}.`);
    playPayments(module, input, trial, opening);
  },
})("payments");
