import type { ScriptAction, ProtocolTypes, StartCrash } from "../../../protocols/core/index.ts";
import type { Events } from "./hosts.ts";

/**
 * A step is identified by an action code and an action id. The code is
 *
 *     kind + crashStride × (effects performed before a crash) + outcomeStride × (outcome of `choose`)
 *
 * and the id is an event id or, for a crash, a node id. For example, code 16 is a delivery whose receiver crashes after
 * two effects. A crash during a first start may come before any effect, so its count is one higher.
 */
export const stepKind = {
  deliver: 0,
  duplicate: 1,
  drop: 2,
  timer: 3,
  request: 4,
  crash: 5,
  restart: 6,
} as const;
export const crashStride = 8;
/** Added to an action code once for each earlier outcome of a step that calls `choose`. */
export const outcomeStride = 1 << 16;

/** The number of effects that a step performs before its node crashes; 0 if the step completes. */
export const effectsDone = (actionCode: number): number =>
  Math.floor((actionCode % outcomeStride) / crashStride);
export const outcomeOf = (actionCode: number): number => Math.floor(actionCode / outcomeStride);

export const startCrashCode = ({ startEffects }: StartCrash): number =>
  stepKind.crash + crashStride * (startEffects + 1);
export const isStartCrashCode = (actionCode: number): boolean =>
  actionCode % crashStride === stepKind.crash && effectsDone(actionCode) > 0;

const kinds = Object.keys(stepKind) as readonly (keyof typeof stepKind)[];

/** Decodes an action code and id into a script action. */
export function actionOf<V extends ProtocolTypes>(
  events: Events<V>,
  code: number,
  actionId: number,
): ScriptAction<V> {
  const kind = kinds[code % crashStride]!;
  const [crashAfter, outcome] = [effectsDone(code), outcomeOf(code)];
  const interrupted = { ...(outcome > 0 && { outcome }), ...(crashAfter > 0 && { crashAfter }) };
  if (kind === "crash")
    return { kind, node: actionId, ...(crashAfter > 0 && { startEffects: crashAfter - 1 }) };
  const event = events.value(actionId);
  switch (event.kind) {
    case "message": {
      const { from, node: to, message } = event;
      if (kind === "drop") return { kind, from, to, message };
      return { kind: kind === "duplicate" ? kind : "deliver", from, to, message, ...interrupted };
    }
    case "timer":
    case "request":
    case "restart":
      return { ...event, ...interrupted };
  }
}
