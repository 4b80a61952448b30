import { array, boolean, looseObject, nullable, number, object } from "valibot";
import type { Lock } from "../../../course/systems/chubby/index.ts";
import { exerciseWithPort } from "../../core/exercise.ts";
import { allOf, ifSuspect } from "../../core/generated.ts";
import { ownState, whole } from "../../core/shapes.ts";
import { lockHistories } from "./lock.ts";
import { mutants } from "./mutants.ts";
import { pageHistories, payments, paymentsWithGivenTokens } from "./page.ts";
import { port, sources } from "./port.ts";

const lock = ownState<Lock>();

/** Burrows, *The Chubby lock service for loosely-coupled distributed systems* (2006), section 2.4. */
export const exercise = exerciseWithPort(port, {
  harm: "two clients hold the lock at once, or a payment is lost",
  answers: {
    acquire: object({ lock, token: nullable(whole) }),
    release: lock,
    expire: lock,
    serve: object({ page: looseObject({ balance: whole, token: number() }), isAccepted: boolean() }),
    afterGrants: object({ lock, tokens: array(whole) }),
  },
  sources,
  points: 17,
  cases: [
    {
      name: "grants the lock when it is free or has been released",
      points: 1,
      needs: ["has one holder at a time", "grants strictly increasing tokens"],
      hint: 1,
      why: "A lock that is not granted when it should be free blocks every client that needs it.",
      run: lockHistories("grants"),
    },
    {
      name: "has one holder at a time",
      points: 2,
      hint: { none: "The contract states the rule." },
      why: "Mutual exclusion is the purpose of a lock: each holder acts as if nobody else were using the resource.",
      run: lockHistories("one holder"),
    },
    {
      name: "grants strictly increasing tokens",
      points: 2,
      hint: 1,
      why: "The page can tell a former holder from the current one only because the former holder's token is lower.",
      run: lockHistories("tokens"),
    },
    {
      name: "ignores a release from a former holder",
      points: 2,
      hint: 2,
      why: "A client that was paused may release a lock that it lost long ago, while another client is relying on it.",
      run: lockHistories("late release"),
    },
    {
      name: "frees the lock when the holder's lease expires, and only then",
      points: 1,
      needs: ["has one holder at a time", "grants strictly increasing tokens"],
      hint: { none: "The contract states the rule." },
      why: "A holder whose lease is still valid is not told that it has lost the lock, and goes on using it.",
      run: lockHistories("expiry"),
    },
    {
      name: "serves every request whose token is not stale",
      points: 2,
      needs: ["refuses a write with a stale token", "is not changed by a request with a stale token"],
      hint: 3,
      why: "A holder reads, computes and writes, perhaps several times with the same token, and relies on each request taking effect.",
      run: pageHistories("serves"),
    },
    {
      name: "refuses a write with a stale token",
      points: 3,
      hint: 3,
      why: "A later holder has already read or written the balance, so one of the two holders would overwrite the other's payment.",
      run: pageHistories("fences"),
    },
    {
      name: "is not changed by a request with a stale token",
      points: 1,
      hint: 3,
      why: "A former holder may send several requests. None of them may alter the balance, or open the page for the next one.",
      run: pageHistories("remembers"),
    },
    {
      name: "loses no payment, however long a holder pauses",
      points: 0,
      isRun: true,
      why: "This is what fencing is for: a client can lose the lock without noticing, and the balance must still reflect every accepted payment.",
      run: allOf(payments(60), ifSuspect(allOf(payments(600), paymentsWithGivenTokens))),
    },
  ],
  mutants,
});
