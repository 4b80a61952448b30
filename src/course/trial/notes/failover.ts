import {
  broadcast,
  milliseconds,
  seconds,
  unchanged,
  type Input,
  type NodeId,
  type Phrasebook,
  type Property,
  type Protocol,
  type Transition,
} from "../../../protocols/core/index.ts";
import { simulate } from "../../../engine/sim/index.ts";
import { decide, send, setTimer } from "../../scenarios/effects.ts";
import { crash, submit } from "../../scenarios/schedule.ts";
import { andheri, bandra, kurla } from "../../scenarios/wards.ts";
import { verify } from "../../../tools/verify/index.ts";
import { findings, isSafe, noViolationIn, type Finding, type Findings } from "./trial.ts";

/**
 * Checks three ways to fail over from Bandra to Kurla against the same property. As written, a monitor switches Bandra off and
 * Kurla on. In the second version a majority elects Kurla, which is just as unsafe. The corrected ("mended") version adds
 * fencing: the bank rejects a payment whose ballot is lower than one that it has seen.
 */
export async function whoGoesOn(): Promise<Findings<"as written" | "majority vote" | "mended">> {
  const voters = ["Bandra", "Kurla", "Andheri"];
  return findings({
    "as written": await judge(failover(monitored), ["Bandra", "Kurla", "the monitor"]),
    "majority vote": await judge(failover(elected), voters),
    mended: await judge(failover(fenced), [...voters, "the bank"]),
  });
}

async function judge(protocol: Protocol<Failover>, nodes: readonly string[]): Promise<Finding> {
  const result = await verify(
    {
      protocol,
      nodes,
      requests: [bandra, kurla].map((node) => ({ node, request: { kind: "pay" as const } })),
      properties: [noSplitBrain],
      network: { kind: "unordered", loss: 0, duplication: 1 },
      crashes: { most: 1 },
    },
    { phrases, onProgress: () => undefined },
  );
  if (!isSafe(result)) {
    const because = `Bandra pays after Kurla has paid, in ${result.counterexample?.story.length} steps`;
    return { verdict: "unsafe", because, run: result };
  }
  const schedule = [crash(bandra), submit(kurla, { kind: "pay" as const }, seconds(1))];
  const run = simulate<Failover>({ protocol, nodes, seed: 1, schedule, untilTime: seconds(60) });
  if (run.decisions.length === 0) {
    return { verdict: "stuck", because: "when Bandra crashes, Kurla never pays", run };
  }
  const because = `${noViolationIn(result.report.states)}, and Kurla pays when Bandra crashes`;
  return { verdict: "sound", because, run: null };
}

/** Bandra is the primary at first, with ballot 1. Kurla may take over once, with ballot 2. */
interface Failover {
  /** At the bank, `ballot` is the highest that a payment has carried. */
  readonly state: { readonly isOn: boolean; readonly ballot: number };
  readonly message:
    | { readonly kind: "on" | "off" | "request-vote" | "vote" }
    | { readonly kind: "payment"; readonly ballot: number };
  readonly request: { readonly kind: "pay" };
  readonly persisted: Failover["state"];
  readonly timer: "failure detection";
  readonly decision: { readonly kind: "paid"; readonly by: NodeId };
}

type State = Failover["state"];

interface Design {
  readonly name: string;
  /** The node that times out on Bandra. */
  readonly detector: NodeId;
  readonly onTimeout: (state: State) => Transition<Failover>;
  /** What a primary does to make a payment. */
  readonly pay: (state: State, self: NodeId) => Transition<Failover>;
}

const [monitor, bank] = [2, 3] as const;

const monitored: Design = {
  name: "failover by a monitor",
  detector: monitor,
  onTimeout: (state) => ({ state, effects: [send(bandra, { kind: "off" }), send(kurla, { kind: "on" })] }),
  pay: (state, self) => ({ state, effects: [decide({ kind: "paid", by: self })] }),
};

const elected: Design = {
  ...monitored,
  name: "failover by a majority vote",
  detector: kurla,
  onTimeout: (state) => ({ state, effects: broadcast([bandra, andheri], { kind: "request-vote" as const }) }),
};

const fenced: Design = {
  ...elected,
  name: "failover by a majority vote, with fencing",
  pay: (state) => ({ state, effects: [send(bank, { kind: "payment", ballot: state.ballot })] }),
};

function failover({ name, detector, onTimeout, pay }: Design): Protocol<Failover> {
  return {
    name,
    initial: (self) => ({ isOn: self === bandra, ballot: 1 }),
    step(state, input, { self }) {
      switch (input.kind) {
        case "start":
          return {
            state: input.persisted ?? state,
            effects: self === detector ? [setTimer("failure detection", milliseconds(100))] : [],
          };
        case "timer":
          return onTimeout(state);
        case "request":
          return state.isOn ? pay(state, self) : unchanged(state);
        case "message":
          return onMessage(state, input);
      }
    },
  };
}

function onMessage(
  state: State,
  { from, message }: Extract<Input<Failover>, { kind: "message" }>,
): Transition<Failover> {
  switch (message.kind) {
    case "on":
    case "off":
      return persisting({ ...state, isOn: message.kind === "on" });
    case "request-vote":
      return persisting({ isOn: false, ballot: 2 }, send(from, { kind: "vote" }));
    case "vote":
      // Together with Kurla's own vote, one more is a majority of three.
      return persisting({ isOn: true, ballot: 2 });
    case "payment":
      if (message.ballot < state.ballot) return unchanged(state);
      return persisting({ ...state, ballot: message.ballot }, decide({ kind: "paid", by: from }));
  }
}

function persisting(state: State, ...effects: Transition<Failover>["effects"]): Transition<Failover> {
  return { state, effects: [{ kind: "persist", value: state }, ...effects] };
}

/** No split brain: once Kurla has made a payment, Bandra, which does not know of it, must not make another. */
const noSplitBrain: Property<Failover, { readonly last: NodeId; readonly isBroken: boolean }> = {
  name: "only one primary pays out of the fund",
  initial: { last: bandra, isBroken: false },
  watches: ["decide"],
  observe(memory, _, event) {
    if (event.kind !== "decide") return memory;
    const { by } = event.decision;
    return { last: by, isBroken: memory.isBroken || by < memory.last };
  },
  violation: ({ isBroken }) => (isBroken ? "Bandra paid after Kurla had taken over" : null),
};

const messageNames = {
  on: "the order to switch on",
  off: "the order to switch off",
  "request-vote": "a request for a vote",
  vote: "a vote",
  payment: "a payment",
};

const phrases: Phrasebook<Failover> = {
  letter: ({ kind }) => messageNames[kind],
  act: ({ kind }) => `sends ${messageNames[kind]}`,
  wish: () => "to pay out of the fund",
  decision: () => "pays",
  card: { disk: () => ({}), memory: ({ isOn }) => ({ fund: isOn ? "may pay" : "may not pay" }) },
};
