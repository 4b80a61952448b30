import { milliseconds } from "../../../protocols/core/index.ts";
import { simulate } from "../../../engine/sim/index.ts";
import { lockService, type Locks } from "../../../course/systems/chubby/vocabulary.ts";
import type { CellOptions, LedgerRule, Lock, FencedLock } from "../../../course/systems/chubby/node.ts";
import type { Scene } from "../../../figures/scene/index.ts";
import { submit, tenMilliseconds } from "../../../course/scenarios/schedule.ts";
import {
  lockedLedger,
  lockNodes,
  lockPhrases,
  writesInOrder,
  type LockedLedger,
} from "./notes-on-trial/lock.ts";

/** Adapts a learner's {@link FencedLock} to the options of a Chubby cell, as in `sleepingHolder.run(cellRules(yours))`. */
export function cellRules({ acquire, release, expire, serve }: FencedLock) {
  const locks: NonNullable<CellOptions["locks"]> = {
    ...lockService,
    apply(state, command) {
      if (command.kind === "expire") {
        const next = Object.entries(state).map(([name, lock]) => [
          name,
          fromLock(expire(toLock(lock), command.clients)),
        ]);
        return { state: Object.fromEntries(next), result: null };
      }
      const name = command.lock;
      const lock = toLock(state[name] ?? { holder: null, generation: 0 });
      if (command.kind === "release") {
        return { state: { ...state, [name]: fromLock(release(lock, command.generation)) }, result: null };
      }
      const { lock: next, token } = acquire(lock, command.client);
      const result = token === null ? null : { lock: name, generation: token };
      return { state: { ...state, [name]: fromLock(next) }, result };
    },
  };
  const ledger: LedgerRule = ({ generation, ...before }, { sequencer, ...request }) => {
    const { page, isAccepted } = serve(
      { balance: before.balance, token: generation },
      { ...request, token: sequencer.generation },
    );
    return { ledger: { kind: "ledger", balance: page.balance, generation: page.token }, isAccepted };
  };
  return { locks, ledger };
}

const toLock = ({ holder, generation }: Locks[string]): Lock => ({ holder, token: generation });

const fromLock = ({ holder, token }: Lock) => ({ holder, generation: token });

/** Bandra's write is delayed. Meanwhile its lease expires, and Kurla acquires the lock and writes. */
export function lateWriteScene(): Scene<LockedLedger> {
  const [ledger, bandra, kurla] = [1, 2, 3] as const;
  const write = { kind: "write", token: 1 } as const;
  return {
    run: simulate<LockedLedger>({
      protocol: lockedLedger({ hasLease: true, mayWrite: (token, highest) => token >= highest }),
      nodes: lockNodes,
      seed: 1,
      network: tenMilliseconds,
      schedule: [submit(bandra, { kind: "write" }), submit(kurla, { kind: "write" }, milliseconds(20))],
      messageFaults: [{ from: bandra, to: ledger, message: write, delay: milliseconds(150) }],
      properties: [writesInOrder],
      untilTime: milliseconds(400),
    }),
    title: "The lock has passed from Bandra to Kurla, but Bandra's write arrives last",
    goal: "You are the ledger. Make sure that no client overwrites the work of a later holder of the lock.",
    success: "Bandra's late write is rejected, and Kurla's payment stays in the books.",
    keyMoment: {
      step: "grants the lock with token 2",
      label: "Bandra's lease expires",
      text: "The lock had passed to Kurla while Bandra's write was in flight, which Bandra did not know, but you could tell from the tokens.",
    },
    you: "the ledger",
    phrases: lockPhrases,
    ask: [
      {
        on: write,
        question:
          "Bandra's write carries token 1, but you have already accepted a write from Kurla with token 2. What do you do?",
        right: "Reject it: the token is stale",
        rule: "a request is rejected if its token is lower than the highest one seen.",
        choices: {
          "Accept it: Bandra did hold the lock": lockedLedger({ hasLease: true, mayWrite: () => true }),
        },
      },
    ],
  };
}
