import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { acquire, expire, release, serve } from "#exercise/lock-service/lock-service.ts";

const free = { holder: null, token: 0 };
const [bandra, kurla, andheri] = [1, 2, 3];

test("a lock that is held is not granted again", () => {
  const { lock } = acquire(free, bandra);

  expect(acquire(lock, kurla).token).toBeNull();
});

test("after an expiry, the next holder gets a higher token", () => {
  const first = acquire(free, bandra);

  const second = acquire(expire(first.lock, [bandra]), kurla);

  expect(second.token ?? -1).toBeGreaterThan(first.token!);
});

test("a late release does not free the next holder's lock", () => {
  const first = acquire(free, bandra);
  const second = acquire(expire(first.lock, [bandra]), kurla);

  const lock = release(second.lock, first.token!);

  expect(acquire(lock, andheri).token).toBeNull();
});

test("a read by the new holder fences off the old holder's write", () => {
  const { page } = serve({ balance: 500, token: 0 }, { kind: "read", token: 2 });

  const served = serve(page, { kind: "write", token: 1, balance: 400 });

  expect(served).toMatchObject({ isAccepted: false, page: { balance: 500 } });
});

test(
  "passes the judge",
  () => assertPasses("#exercise/lock-service/lock-service.ts", import.meta.url),
  120_000,
);
