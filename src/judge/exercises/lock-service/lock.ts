/** Histories of one lock. The judge never reads the lock: it learns whether the lock is free by trying to acquire it. */
import * as fc from "fast-check";
import type { NodeId } from "../../../protocols/core/index.ts";
import type { Lock } from "../../../course/systems/chubby/index.ts";
import { generated } from "../../core/generated.ts";
import { range } from "../../core/labels.ts";
import type { Trial } from "../../core/trial.ts";
import type { LockServiceCalls } from "./port.ts";

export const initialLock: Lock = { holder: null, token: 0 };

/** 0 is falsy, 1 collides with 33 in a bit mask and with 2³² + 1 in 32 bits, and "10" contains both "1" and "0". */
const clients = [1, 2, 0, 33, 10, 2 ** 32 + 1];

type Step =
  /** Only as the first step: one client acquires and releases the lock `count` times. */
  | { readonly kind: "grants"; readonly count: number }
  | { readonly kind: "acquire"; readonly client: NodeId }
  /** `age` counts back from the latest grant, and Infinity stands for the first. */
  | { readonly kind: "release"; readonly age: number }
  /** `expired` may repeat a client. It is surrounded on each side by `padding` clients that never ask for the lock. */
  | { readonly kind: "expire"; readonly expired: readonly (NodeId | "holder")[]; readonly padding: number };

const step: fc.Arbitrary<Step> = fc.oneof(
  { arbitrary: fc.record({ kind: fc.constant("acquire"), client: fc.constantFrom(...clients) }), weight: 3 },
  {
    arbitrary: fc.record({ kind: fc.constant("release"), age: fc.constantFrom(0, 0, 0, 0, 1, 1, 2, 3) }),
    weight: 2,
  },
  {
    arbitrary: fc.record({
      kind: fc.constant("expire"),
      expired: fc.array(fc.constantFrom<NodeId | "holder">("holder", "holder", ...clients), { maxLength: 3 }),
      padding: fc.constantFrom(0, 0, 0, 1, 20),
    }),
    weight: 2,
  },
);

const manyGrants = (length: number): readonly Step[] =>
  Array.from({ length }, (_, nth): readonly Step[] => [
    { kind: "acquire", client: clients[nth % 2]! },
    { kind: "release", age: nth },
    { kind: "release", age: 1 },
    { kind: "release", age: 0 },
  ]).flat();

/**
 * Enough grants to overflow three digits and ten bits. Then late releases arrive whose tokens a counter that wraps around would
 * take for the holder's.
 */
const overflowingGrants: readonly Step[] = [
  { kind: "grants", count: 1_100 },
  ...[2, 0].flatMap((client): readonly Step[] => [
    { kind: "acquire", client },
    ...[Infinity, 1_000, 1_024, 0].map((age) => ({ kind: "release" as const, age })),
  ]),
];

interface Grant {
  readonly client: NodeId;
  readonly token: number;
}

const grantText = ({ client, token }: Grant): string => `Client ${client} holds the lock with token ${token}`;

/** The solution's lock, beside a model of who holds it. */
class Monitor {
  readonly #module: LockServiceCalls;
  readonly #trial: Trial;
  /** A client that takes no other part in the history. */
  readonly #outsider: NodeId;
  readonly #grants: Grant[] = [];
  #lock = initialLock;
  #holder: Grant | null = null;
  /** False once the solution's lock was found to be free while it should be held, so that later steps are not blamed for that. */
  #isIntact = true;

  constructor(module: LockServiceCalls, trial: Trial, outsider: NodeId) {
    this.#module = module;
    this.#trial = trial;
    this.#outsider = outsider;
  }

  /** Returns whether the history can continue. */
  apply(next: Step): boolean {
    if (next.kind === "grants") return this.#grantMany(next.count);
    if (next.kind === "acquire") return this.#acquire(next.client);
    return next.kind === "release" ? this.#release(next.age) : this.#expire(next);
  }

  #grantMany(count: number): true {
    // The printed call must make only the grants that succeed.
    const { length } = this.#trial.probe(() => this.#module.afterGrants(this.#lock, count)).tokens;
    const { lock, tokens } = this.#module.afterGrants(this.#lock, length);
    this.#lock = lock;
    this.#grants.push(...tokens.slice(0, count).map((token) => ({ client: 1, token })));
    return true;
  }

  #acquire(client: NodeId): boolean {
    const holder = this.#holder;
    if (holder !== null && !this.#isIntact) return true;
    const { lock, token } = this.#module.acquire(this.#lock, client);
    this.#lock = lock;
    if (holder !== null) {
      const situation = `${grantText(holder)}, and client ${client} is refused`;
      return this.#isRefused(holder, client, token) && this.#staysHeld("one holder", situation);
    }
    if (!this.#isGranted("grants", "Nobody holds the lock", client, token)) return false;
    this.#holder = { client, token: token! };
    this.#grants.push(this.#holder);
    this.#isIntact = true;
    return this.#staysHeld("one holder", grantText(this.#holder));
  }

  #isRefused(holder: Grant, client: NodeId, token: number | null): boolean {
    const explain = () => ({
      sentence: `${grantText(holder)}. Client ${client} asks for it${client === holder.client ? " again" : ""}, and gets token ${token}.`,
      expected: "token: null",
    });
    if (client !== holder.client) return this.#trial.invariant("one holder", token === null, explain);
    return this.#trial.check("one holder", token === null, () => ({
      ...explain(),
      why: "The lock is not reentrant: two tasks of one client could otherwise both believe that they hold it.",
    }));
  }

  #release(age: number): boolean {
    const grant = this.#grants.at(age === Infinity ? 0 : -1 - age);
    if (grant === undefined) return true;
    this.#lock = this.#module.release(this.#lock, grant.token);
    const holder = this.#holder;
    if (holder === null)
      return this.#isFree("grants", `The lock is free, and a late release with token ${grant.token} arrives`);
    return holder === grant
      ? this.#isFree("grants", `${grantText(holder)}, and releases it`)
      : this.#staysHeld(
          "late release",
          `${grantText(holder)}, and a release with the earlier token ${grant.token} arrives`,
        );
  }

  #expire({ expired: listed, padding }: Step & { readonly kind: "expire" }): boolean {
    const holder = this.#holder;
    const bystanders = (first: NodeId): readonly NodeId[] => range(padding).map((nth) => first + nth);
    const expired = [
      ...bystanders(70),
      ...listed.map((client) => (client === "holder" ? (this.#grants.at(-1)?.client ?? 1) : client)),
      ...bystanders(40),
    ];
    const isAffected = holder !== null && expired.includes(holder.client);
    this.#lock = this.#module.expire(this.#lock, expired);
    const situation = `${holder === null ? "The lock is free" : grantText(holder)}, and the leases of the clients [${expired.join(", ")}] expire`;
    return holder === null || isAffected
      ? this.#isFree("expiry", situation)
      : this.#staysHeld("expiry", situation);
  }

  #isFree(rule: string, situation: string): boolean {
    this.#holder = null;
    return this.#trial.probe(() => {
      const { token } = this.#module.acquire(this.#lock, this.#outsider);
      return this.#isGranted(rule, situation, this.#outsider, token);
    });
  }

  #isGranted(rule: string, situation: string, client: NodeId, token: number | null): boolean {
    const previous = this.#grants.at(-1);
    const expected = previous === undefined ? "a token" : `any token above ${previous.token}`;
    const isGranted = this.#trial.check(rule, token !== null, () => ({
      sentence: `${situation}. Client ${client} then asks for the lock, and gets no token.`,
      expected,
      why: "A lock that is not granted when it should be free blocks every client that needs it.",
    }));
    if (isGranted && previous !== undefined)
      this.#trial.check("tokens", token! > previous.token, () => ({
        sentence: `${situation}. Client ${client} then gets token ${token}, which is not above the previous token, ${previous.token}.`,
        expected,
      }));
    return isGranted;
  }

  #staysHeld(rule: string, situation: string): true {
    this.#isIntact &&= this.#trial.probe(() => {
      const { token } = this.#module.acquire(this.#lock, this.#outsider);
      return this.#trial.invariant(rule, token === null, () => ({
        sentence: `${situation}. Client ${this.#outsider} then gets the lock as well, with token ${token}.`,
        expected: `token: null, because client ${this.#holder!.client} still holds the lock`,
      }));
    });
    return true;
  }
}

export const lockHistories = generated<LockServiceCalls, readonly Step[], NodeId>({
  labels: (random) => random.integer(5, 8),
  // The long history is rare, so that a short one is usually the first to fail.
  inputs: fc.oneof(
    { arbitrary: fc.array(step, { maxLength: 14, size: "max" }), weight: 49 },
    { arbitrary: fc.constant(manyGrants(40)), weight: 1 },
  ),
  count: 350,
  large: [manyGrants(130), overflowingGrants],
  faults: { acquire: "grants", release: "late release", expire: "expiry", afterGrants: "grants" },
  play(module, steps, trial, outsider) {
    const monitor = new Monitor(module, trial, outsider);
    for (const next of steps) if (!monitor.apply(next)) return;
  },
});
