import { namesOf } from "../../engine/check/index.ts";
import type { Meter, ProtocolTypes } from "../../protocols/core/index.ts";
import { ifItFits, pictureIn, nameIn, valueIn } from "../../figures/index.ts";
import { stagePhrases } from "../verify/moves.ts";
import { competingValues } from "./playback.ts";
import type { BoardRun } from "./run.ts";

/** How close a run is to a violation. */
export function metersOf<V extends ProtocolTypes>(run: BoardRun<V>): readonly Meter[] {
  const { model, steps, state } = run;
  const name = nameIn(namesOf(model));
  const seen = steps.flatMap(({ outcome }) => outcome.seen);
  const sent = seen.flatMap(({ node, event }) =>
    event.kind === "send" ? { from: node, message: event.message } : [],
  );
  const decided = seen.flatMap(({ node, event }) =>
    event.kind === "decide" ? { node, decision: event.decision } : [],
  );
  const states = [...steps.map(({ before }) => before), state].map(({ nodes }) =>
    nodes.map((node) => (node.isUp ? node.state : null)),
  );
  const values = competingValues(run);
  const described = ifItFits(() =>
    pictureIn(stagePhrases(model))?.meters?.({ sent, decided, states, values }, name),
  );
  if (described) return described;
  // Only under agreement do the requested values compete.
  if (!model.properties?.some((property) => property.name === "agreement")) return [];
  return values.map((value) => {
    const nodes = new Set(
      decided.flatMap(({ node, decision }) => ((valueIn(decision) ?? decision) === value ? node : [])),
    );
    const tally = [...nodes].map((node) => ({ name: name(node), value }));
    return { subject: { token: value }, status: "decided by", glyphs: [{ tally }], isFull: nodes.size > 0 };
  });
}
