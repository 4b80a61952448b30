/** Explains why a node refused or ignored a message. Every reason is checked by running the step again without the obstacle. */
import { muted } from "../../engine/check/index.ts";
import {
  sameData,
  type Arrival,
  type Name,
  type Obstacle,
  type Protocol,
  type ProtocolTypes,
  type Time,
} from "../../protocols/core/index.ts";
import { isRecord } from "../../text/index.ts";
import { splitCamelCase } from "../playback/cards.ts";
import type { Refusal } from "../playback/data.ts";
import { faceOf, ifItFits, pictureIn } from "../playback/pictures.ts";
import type { AnyPhrases } from "../words.ts";

export interface Delivery<V extends ProtocolTypes> extends Arrival<V> {
  readonly now: Time;
  /** The receiver's earlier states, the oldest first. */
  readonly earlier: () => readonly V["state"][];
}

/** How many of a node's earlier states are searched for a clue. */
const maxEarlierStates = 12;

/** Returns undefined if the protocol acts on the message. */
export function refusalOf<V extends ProtocolTypes>(
  delivery: Delivery<V>,
  protocol: Protocol<V>,
  phrases: AnyPhrases,
  name: Name,
): Refusal | undefined {
  const { from, self, now } = delivery;
  // Removing an obstacle may give a state that the protocol cannot reach, and in which its step throws.
  const reaction = ({ state = delivery.state, message = delivery.message }: Obstacle["without"]) =>
    ifItFits(() => {
      const next = muted(() => protocol.step(state, { kind: "message", from, message }, { self, now }));
      if (next.effects.some((effect) => effect.kind === "decide")) return "acts";
      const sent = next.effects.filter((effect) => effect.kind === "send");
      if (sent.some((reply) => reply.to === from && faceOf(reply.message, phrases, name).isRefusal))
        return "refuses";
      return next.effects.length === 0 && sameData(next.state, state) ? "ignores" : "acts";
    });
  const kind = reaction({});
  if (kind === undefined || kind === "acts") return undefined;
  const isCause = (obstacle: Obstacle | false): obstacle is Obstacle =>
    obstacle !== false && reaction(obstacle.without) === "acts";
  const described = ifItFits(() => pictureIn(phrases)?.obstacles?.(delivery, name))?.find(isCause);
  const cause = described ?? changedFields(delivery).find(isCause);
  return {
    kind,
    ...(cause && { reason: cause.text }),
    ...(cause?.label !== undefined && { label: cause.label }),
    ...(cause && !described && { isClue: true as const }),
  };
}

/** The obstacles that need no description: each sets one field back to a value that it had earlier in the run. */
function changedFields<V extends ProtocolTypes>({ state, earlier }: Delivery<V>): readonly Obstacle[] {
  return [...new Set(earlier())]
    .slice(-maxEarlierStates)
    .toReversed()
    .flatMap((old) => rewound(state, old, 2))
    .map(([path, patched]) => ({
      text: `I would act on this if ${path.join(".")} had not changed.`,
      label: splitCamelCase(path[0]!),
      without: { state: patched },
    }));
}

type Rewound = readonly [path: readonly string[], state: unknown];

/** Inner fields come before the field that contains them, because they are the more precise clue. */
function rewound(now: unknown, old: unknown, depth: number): readonly Rewound[] {
  if (depth === 0 || !isRecord(now) || !isRecord(old)) return [];
  return Object.keys(now)
    .filter((key) => key in old && !sameData(now[key], old[key]))
    .flatMap((key) =>
      [...rewound(now[key], old[key], depth - 1), [[], old[key]] as const].map(([path, value]): Rewound => [
        [key, ...path],
        { ...now, [key]: value },
      ]),
    );
}
