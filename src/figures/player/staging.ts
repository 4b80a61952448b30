/**
 * Adds to a run's steps what only the stage shows. It never adds a step or changes `sends`, because saved games are identified
 * by those.
 */
import { muted } from "../../engine/check/index.ts";
import { endOfStep, type StepTaken } from "../../engine/sim/index.ts";
import {
  sameData,
  seconds,
  type Protocol,
  type ProtocolTypes,
  type Transition,
} from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";
import type { Move } from "../playback/data.ts";
import { ifItFits } from "../playback/pictures.ts";
import { kindOf, nameIn } from "../words.ts";
import { Anomalies } from "./anomalies.ts";
import { refusalOf } from "./refusals.ts";
import type { Step, StepOptions, TracedRun } from "./steps.ts";

/** How many steps are searched for an earlier state or for a use of the clock, so that a long run stays cheap. */
const maxLookBack = 200;

/** @param protocol if given, its steps are run again to explain refusals. */
export function staged<V extends ProtocolTypes>(
  run: TracedRun<V>,
  steps: readonly Step[],
  options: Pick<StepOptions<V>, "store" | "phrases" | "lanes">,
  protocol?: Protocol<V>,
): readonly Step[] {
  const { events, names } = run.trace;
  const anomalies = new Anomalies(run.trace, run.steps);
  const taken = new Map(run.steps.map((step) => [step.event, step]));
  const byNode = Map.groupBy(run.steps, ({ node }) => node);
  const skipped = skippedMessages(run, steps, options);
  const refusalIn = ({ node: self, input, before, context, transition, event }: StepTaken<V>) => {
    if (input.kind !== "message" || protocol === undefined) return undefined;
    const earlier = () => {
      const own = byNode.get(self)!;
      return own
        .slice(0, own.indexOf(taken.get(event)!))
        .slice(-maxLookBack)
        .map((step) => step.before);
    };
    const delivery = { ...input, state: before, self, now: context.now, earlier };
    const refusal = refusalOf(delivery, protocol, options.phrases, nameIn(names));
    // In a game, the learner may have departed from the protocol.
    const prescribed =
      refusal && ifItFits(() => muted(() => protocol.step(before, input, { self, now: context.now })));
    return sameData(prescribed, transition) ? refusal : undefined;
  };
  return steps.map(({ move, event }, index) => {
    const toSelf = events
      .slice(event + 1, endOfStep(events, event))
      .flatMap((effect) =>
        effect.kind === "send" && effect.to === effect.node ? options.store.letter(effect.message) : [],
      );
    const refusal = taken.has(event) ? refusalIn(taken.get(event)!) : undefined;
    const undone = anomalies.cutOffBy(event);
    return {
      event,
      move: {
        ...move,
        ...(toSelf.length > 0 && { toSelf }),
        ...(skipped.has(index) && { skipped: skipped.get(index)! }),
        ...(anomalies.isDuplicate(event) && { isDuplicate: true as const }),
        ...(refusal && { refusal }),
        ...(undone.length > 0 && { undone: formatList(undone) }),
      },
    };
  });
}

/**
 * The messages that a step sends, but whose delivery or loss gets no step, by the index of the step that accounts for them. That
 * is the next one, except for a node's message to itself, whose effect already shows on the card of the node's previous step.
 */
function skippedMessages<V extends ProtocolTypes>(
  { trace: { events } }: TracedRun<V>,
  steps: readonly Step[],
  { store, lanes }: Pick<StepOptions<V>, "store" | "lanes">,
): ReadonlyMap<number, NonNullable<Move["skipped"]>> {
  const skipped = new Map<number, NonNullable<Move["skipped"]>>();
  const inFlight = new Set<number>();
  let current = -1;
  let end = 0;
  for (const [index, event] of events.entries()) {
    const isShown = steps[current + 1]?.event === index;
    if (isShown) {
      current++;
      end = endOfStep(events, index);
    }
    if (event.kind === "send" && index < end && lanes.has(event.to)) inFlight.add(event.id);
    if ((event.kind !== "deliver" && event.kind !== "drop") || !inFlight.delete(event.id) || isShown)
      continue;
    const from = lanes.get(event.kind === "drop" ? event.node : event.from)!;
    const to = lanes.get(event.kind === "drop" ? event.to : event.node)!;
    const message = store.letter(event.message);
    const isLostAtOnce =
      index < end &&
      steps[current]!.move.sends?.some((sent) => sent.isLost && sent.to === to && sent.letter === message);
    if (isLostAtOnce) continue;
    const step =
      from === to
        ? steps.findLastIndex(({ move }, at) => at <= current && move.lane === to)
        : Math.min(current + 1, steps.length - 1);
    skipped.set(step, [...(skipped.get(step) ?? []), [from, to, message]]);
  }
  return skipped;
}

/** Whether any of these steps would send other kinds of message, or decide differently, if the node's clock showed another time. */
export function dependsOnClock<V extends ProtocolTypes>(
  steps: readonly StepTaken<V>[],
  protocol: Protocol<V>,
): boolean {
  const outputs = ({ effects }: Transition<V>) =>
    effects.flatMap((effect): readonly unknown[] =>
      effect.kind === "send" ? [kindOf(effect.message)] : effect.kind === "decide" ? [effect.decision] : [],
    );
  return steps.slice(-maxLookBack).some(({ node: self, before, input, context }) => {
    const at = (now: number) =>
      ifItFits(() => outputs(muted(() => protocol.step(before, input, { self, now }))));
    return !sameData(at(context.now), at(context.now + seconds(3_600)));
  });
}
