// Model-checks a solution of the Paxos project without knowing its ballots. Limiting how often timers fire makes the state space
// of most designs finite, because a timeout is what starts a new ballot.
import {
  nodes,
  unchanged,
  type Effect,
  type Input,
  type Model,
  type Property,
  type Protocol,
  type ProtocolTypes,
  type Script,
} from "../../protocols/core/index.ts";
import {
  explorer,
  StepFault,
  type ClientCall,
  type ClientReply,
  type Report,
} from "../../engine/check/index.ts";
import { runSchedule, withScript, type Schedule } from "../../engine/rounds/index.ts";
import { consensusService, type Proposal } from "./consensus.ts";
import type { ServerFactory } from "./project.ts";
import { systemsOf } from "./replay.ts";
import { nthValue } from "./values.ts";

const servers = 3;
const options = { servers, snapshotEvery: 4 };
const proposers = nodes(2);

/** From small to large. The first that does not finish is the last to run. */
const searches = [
  { timeouts: 0, crashes: 1, faults: "no timeout and one crash" },
  { timeouts: 1, crashes: 0, faults: "one timeout per server and no crash" },
  { timeouts: 1, crashes: 1, faults: "one timeout per server and one crash" },
];

/** Each search stops at these limits, so a design with an unbounded state space can pass too. */
const maxStates = 300_000;
const maxSteps = 40_000;

/** Read at load time, as the checker does, because a sandbox may delete this global later or lack it altogether. */
const canSearch = "WebAssembly" in globalThis;

/** Yields the steps that it has taken, and returns a failing schedule or sentences on what it has covered. */
export function* searchExhaustively(server: ServerFactory): Generator<number, Schedule | readonly string[]> {
  if (!canSearch) return ["The exhaustive search was skipped, because it needs WebAssembly."];
  const coverage: string[] = [];
  for (const { faults, ...limits } of searches) {
    const found = yield* explore(server(options), limits);
    const bounds = `${servers} servers, ${proposers.length} proposals, ${faults}`;
    if (!("states" in found)) {
      const schedule = scheduleOf(server, found);
      return (
        schedule ?? [
          ...coverage,
          `The exhaustive search with ${bounds} was abandoned, because a step could not be reproduced.`,
        ]
      );
    }
    const states = `${found.states.toLocaleString("en")} states`;
    if (found.ended !== "exhausted")
      return [
        ...coverage,
        `With ${bounds}, the exhaustive search covered ${states} and all runs of up to ${Math.max(found.depth - 2, 0)} steps, but did not finish.`,
      ];
    coverage.push(`Every run with ${bounds} is safe, if no message is duplicated (${states}).`);
  }
  return coverage;
}

/** Returns the script of a violation, or else the report. */
function* explore(
  server: Protocol<ProtocolTypes>,
  { timeouts, crashes }: { readonly timeouts: number; readonly crashes: number },
): Generator<number, Script<ProtocolTypes> | Report<ProtocolTypes>> {
  let [steps, reported] = [0, 0];
  const model: Model<ProtocolTypes> = {
    protocol: withRationedTimers(server, timeouts, () => steps++),
    nodes: servers,
    requests: proposers.map((node) => ({ node, request: "propose" })),
    properties: [oneProposedValue],
    crashes: { most: crashes },
    // The analysis of dead messages repeats inputs without limit, which may never end for a server that queues them.
    deadMessages: "kept",
  };
  try {
    const search = explorer(model, {
      states: maxStates,
      shouldStop: () => steps > maxSteps,
      surroundings: "not watched",
    });
    while (search.advance(2_000)) {
      yield steps - reported;
      reported = steps;
    }
    const report = search.report();
    return report.violation?.script ?? report;
  } catch (error) {
    if (error instanceof StepFault) return error.script ?? [];
    throw error;
  }
}

/** The call with which a client proposes at this server. The clients are not nodes of the model. */
function callAt(server: number): Extract<Input<ProtocolTypes>, { readonly kind: "message" }> {
  const message: ClientCall<Proposal> = {
    kind: "call",
    sequence: 1,
    operation: { kind: "propose", value: nthValue(server) },
  };
  return { kind: "message", from: servers + server, message };
}

interface Rationed {
  readonly inner: unknown;
  readonly timeoutsLeft: number;
}

/** Turns requests into calls and replies into decisions, and lets only this many timers fire between two restarts. */
function withRationedTimers(
  server: Protocol<ProtocolTypes>,
  timeouts: number,
  onStep: () => void,
): Protocol<ProtocolTypes> {
  return {
    name: server.name,
    initial: (self): Rationed => ({ inner: server.initial(self), timeoutsLeft: timeouts }),
    step(untyped, input, { self }) {
      const state = untyped as Rationed;
      if (input.kind === "timer" && state.timeoutsLeft === 0) return unchanged(state);
      onStep();
      const timeoutsLeft = state.timeoutsLeft - Number(input.kind === "timer");
      const context = { self, now: 0, choose: <T>(choices: readonly T[]): T => choices[0]! };
      const { state: inner, effects } = server.step(
        state.inner,
        input.kind === "request" ? callAt(self) : input,
        context,
      );
      return {
        state: { inner, timeoutsLeft },
        effects: effects.map((effect) => translate(effect, timeoutsLeft)),
      };
    },
  };
}

/** Stands in for an effect that the model ignores, so that a crash after the nth effect means the same in the replay. */
const noEffect: Effect<ProtocolTypes> = { kind: "cancel-timer", timer: "" };

function translate(effect: Effect<ProtocolTypes>, timeoutsLeft: number): Effect<ProtocolTypes> {
  if (effect.kind === "decide" || (effect.kind === "set-timer" && timeoutsLeft === 0)) return noEffect;
  if (effect.kind !== "send" || effect.to < servers) return effect;
  const { sequence, result } = effect.message as ClientReply<unknown>;
  return sequence === 1 ? { kind: "decide", decision: result } : noEffect;
}

const oneProposedValue: Property<ProtocolTypes, readonly unknown[]> = {
  name: "agreement and validity",
  initial: [],
  watches: ["decide"],
  observe: (told, _, event) =>
    event.kind === "decide" && !told.includes(event.decision) ? [...told, event.decision] : told,
  violation: (told) =>
    told.length > 1 || told.some((value) => !proposers.some((node) => nthValue(node) === value))
      ? "The replies are inconsistent."
      : null,
};

/** Returns null unless the script also fails as a schedule, which is what the judge replays. */
function scheduleOf(server: ServerFactory, script: Script<ProtocolTypes>): Schedule | null {
  const rounds = proposers.map(
    (node) => ({ kind: "step", action: "call", node, client: node, operation: "propose" }) as const,
  );
  const calls: Schedule = { version: 1, ...options, clients: proposers.length, seed: 1, rounds };
  const system = systemsOf(consensusService, server)(calls);
  const deliveries = script.map((action) =>
    action.kind === "request"
      ? { ...action, ...callAt(action.node), kind: "deliver" as const, to: action.node }
      : action,
  );
  const schedule = withScript(system, calls, deliveries);
  return runSchedule(system, schedule).problem === null ? null : schedule;
}
