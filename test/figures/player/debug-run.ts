import { debugPlaybackOf, type Playback } from "../../../src/figures/player/index.ts";
import { simulate, type Setup, type StepTaken } from "../../../src/engine/sim/index.ts";
import type { Protocol } from "../../../src/protocols/core/index.ts";

interface Entry {
  readonly index: number;
  readonly command: string;
}

interface Log {
  readonly snapshot: { readonly count: number };
  readonly log: readonly Entry[];
}

export interface Relay {
  readonly state: Log;
  readonly persisted: Log;
  readonly message: { readonly kind: "append"; readonly entry: Entry };
  readonly timer: never;
  readonly request: never;
  readonly decision: never;
}

/** Three nodes pass an entry round a ring forever. Each appends it to its log, which it compacts at 200 entries. */
const relay: Protocol<Relay> = {
  name: "relay",
  initial: () => ({ snapshot: { count: 0 }, log: [] }),
  step(state, input, { self }) {
    const pass = (index: number) => {
      const entry = { index, command: `<b>put</b> x ${index}` };
      return { kind: "send", to: (self + 1) % 3, message: { kind: "append", entry } } as const;
    };
    if (input.kind !== "message") return { state, effects: self === 0 ? [pass(1)] : [] };
    const { entry } = input.message;
    const next =
      state.log.length < 200
        ? { ...state, log: [...state.log, entry] }
        : { snapshot: { count: state.snapshot.count + 100 }, log: [...state.log.slice(100), entry] };
    return { state: next, effects: [{ kind: "persist", value: next }, pass(entry.index + 1)] };
  },
};

/** A run of the relay, in which every thousandth step prints a line. */
export function relayRun(
  length: number,
  failingStep = length,
): { steps: readonly StepTaken<Relay>[]; playback: Playback } {
  const steps: StepTaken<Relay>[] = [];
  const setup: Setup<Relay> = {
    protocol: relay,
    nodes: ["S1", "S2", "S3"],
    seed: 1,
    untilSteps: length,
    onStep: (step) => void steps.push(step),
  };
  const { trace } = simulate(setup);
  const printed = steps.map((_, at) => ((at + 1) % 1_000 === 0 ? [`<i>step</i> ${at + 1}`] : []));
  const failingEvent = steps[failingStep - 1]!.event;
  return {
    steps,
    playback: debugPlaybackOf({ title: "A write is gone.", trace, steps, printed, failingEvent }),
  };
}
