import { describe, expect, it } from "vitest";
import { explore, type Model } from "../../../../src/engine/check/index.ts";
import type { Effect, Protocol } from "../../../../src/protocols/core/index.ts";

/** A client asks a server for tea. */
interface Tea {
  readonly state: "asks" | "drinks" | "serves" | "sulks";
  readonly message: "tea" | "cup" | "gossip";
  readonly request: "tea";
  readonly persisted: never;
  readonly timer: "again";
  readonly decision: never;
}

const send = (to: number, message: Tea["message"]): Effect<Tea> => ({ kind: "send", to, message });
const again: Effect<Tea> = { kind: "set-timer", timer: "again", after: { min: 0, max: 0 } };

/** @param habits what a client does when it asks, and what the server does about gossip. */
function tea(
  habits: { readonly asks?: readonly Effect<Tea>[]; readonly sulks?: boolean },
  surroundings: Partial<Model<Tea>> = {},
): Model<Tea> {
  const { asks = [send(1, "tea")], sulks = false } = habits;
  const protocol: Protocol<Tea> = {
    name: "tea",
    initial: (self) => (self === 0 ? "asks" : "serves"),
    step(state, input) {
      if (input.kind === "request") return { state, effects: asks };
      if (input.kind === "timer") return { state, effects: state === "asks" ? [send(1, "tea"), again] : [] };
      if (input.kind !== "message") return { state, effects: [] };
      if (input.message === "cup") return { state: "drinks", effects: [] };
      if (input.message === "gossip") return { state: sulks ? "sulks" : state, effects: [] };
      return { state, effects: state === "serves" ? [send(0, "cup")] : [] };
    },
  };
  return {
    protocol,
    nodes: ["client", "server"],
    requests: [{ node: 0, request: "tea" }],
    eventually: [
      {
        name: "the client drinks",
        whenever: ({ nodes }) => nodes[0]!.state === "asks",
        holds: ({ nodes }) => nodes[0]!.state === "drinks",
      },
    ],
    ...surroundings,
  };
}

const verdictOf = (model: Model<Tea>): string => {
  const { violation } = explore(model);
  return violation === null ? "held" : violation.loop === undefined ? "becomes quiescent" : "cycles forever";
};

describe("a fair run", () => {
  it("eventually submits the requests and delivers the messages", () => {
    expect(verdictOf(tea({}))).toBe("held");
  });

  it("may lose a message that is sent once", () => {
    const network = { kind: "unordered", loss: 1 } as const;
    expect(verdictOf(tea({}, { network }))).toBe("becomes quiescent");
    expect(verdictOf(tea({}, { network: { kind: "set" } }))).toBe("becomes quiescent");
  });

  it("delivers a message that is sent again and again", () => {
    const patient = { asks: [send(1, "tea"), again] };
    expect(verdictOf(tea(patient, { network: { kind: "set" } }))).toBe("held");
  });

  it("delivers nothing to a node that stays down, however often it is asked", () => {
    const patient = { asks: [send(1, "tea"), again] };
    const crashes = { most: 1, strikes: "between steps" } as const;
    const isClientUp = {
      name: "served",
      holds: ({ nodes }) => nodes[0]!.state !== "asks",
    } satisfies NonNullable<Model<Tea>["eventually"]>[number];
    const model = tea(patient, { network: { kind: "set" }, crashes, eventually: [isClientUp] });
    expect(verdictOf(model)).toBe("cycles forever");
  });

  it("counts a message that changes nothing as delivered", () => {
    const gossip = { asks: [send(1, "gossip")] };
    expect(verdictOf(tea(gossip))).toBe("becomes quiescent");
    expect(verdictOf(tea({ ...gossip, sulks: true }))).toBe("becomes quiescent");
    const chatty = { asks: [send(1, "gossip"), send(0, "gossip"), again] };
    expect(verdictOf(tea(chatty, { timers: "off" }))).toBe("becomes quiescent");
  });
});

it("explore leaves `eventually` undecided if `within` cuts off a waiting run", () => {
  const within = { name: "no cups", message: (message: Tea["message"]) => message !== "cup" };
  expect(explore(tea({}, { within }))).toMatchObject({
    ended: "runs cut off",
    undecided: ["the client drinks"],
    violation: null,
  });
});

it("on a message set, a delivery that changes nothing can reset a timer forever, even if a crash can cut it short", () => {
  const step: Protocol<Tea>["step"] = (state, input, { self }) => {
    if (input.kind === "start" && self === 1) return { state, effects: [send(0, "gossip")] };
    return {
      state,
      effects: input.kind === "message" ? [{ kind: "persist", value: 0 as never }, again] : [],
    };
  };
  const { violation } = explore<Tea>({
    protocol: { name: "greetings", initial: () => "asks", step },
    nodes: 2,
    network: { kind: "set" },
    crashes: { most: Infinity },
    eventually: [{ name: "the timer stops", holds: ({ nodes }) => nodes[0]!.timers.length === 0 }],
  });
  expect(violation?.property).toBe("the timer stops");
});
