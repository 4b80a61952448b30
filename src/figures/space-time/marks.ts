import { formatDuration, type NodeId, type Time } from "../../protocols/core/index.ts";
import type { Trace } from "../../engine/sim/index.ts";
import { formatValue, type Words } from "../words.ts";
import { element, round } from "./svg.ts";

/** An event at a node other than a message. */
export interface Mark {
  readonly kind: MarkKind;
  readonly node: NodeId;
  readonly at: Time;
  /** Its label; may be empty. */
  readonly label: string;
  readonly tip: string;
}

export type MarkKind = "request" | "decide" | "timer" | "persist" | "crash" | "restart" | "pause" | "resume";

export function marksOf(trace: Trace, words: Words, withPersists: boolean): readonly Mark[] {
  const decided = new Set<string>();
  return trace.events.flatMap((event): Mark | [] => {
    const createMark = (kind: MarkKind, label: string, description: string): Mark => {
      const node = "node" in event ? event.node : 0;
      const where = `${trace.names[node]} at ${formatDuration(event.at)}`;
      return { kind, node, at: event.at, label, tip: `${description}\n${where}` };
    };
    switch (event.kind) {
      case "request": {
        const description = words.request(event.request);
        return createMark("request", description, description);
      }
      case "decide": {
        const description = words.decision(event.decision);
        const isFirstTime = !decided.has(`${event.node} ${description}`);
        decided.add(`${event.node} ${description}`);
        return createMark("decide", isFirstTime ? description : "", description);
      }
      case "timer":
        return createMark("timer", "", `the ${event.timer} timer fires`);
      case "persist":
        return withPersists
          ? createMark("persist", "", `writes to disk: ${formatValue(event.value, 160)}`)
          : [];
      case "crash":
        return createMark("crash", "crash", "crashes and loses its volatile state");
      case "pause":
        return createMark("pause", "pause", "pauses, so its inputs are queued");
      case "resume":
        return createMark("resume", "", "resumes after a pause");
      case "start":
        if (event.at === 0) return [];
        return createMark(
          "restart",
          "restart",
          `restarts with ${event.persisted === null ? "an empty disk" : "the state on its disk"}`,
        );
      default:
        return [];
    }
  });
}

/** The CSS class that gives each kind of mark its colour. */
export const markClass: Readonly<Record<MarkKind, string>> = {
  request: "ink",
  decide: "decision",
  timer: "plain",
  persist: "plain",
  crash: "fault",
  restart: "ink",
  pause: "plain",
  resume: "plain",
};

/** The symbol of a mark, centred on its position. */
export function drawSymbol(kind: MarkKind, x: number, y: number): string {
  const path = (d: string, solid = false): string =>
    element("path", { class: solid ? "solid" : undefined, d: `M${round(x)} ${round(y)}${d}` });
  switch (kind) {
    case "request":
      return path("l-5 -9h10z", true);
    case "decide":
      return path("m0 -7l6 7l-6 7l-6 -7z", true);
    case "timer":
      return path("m0 -7v14");
    case "persist":
      return path("m-3 4h6v6h-6z");
    case "crash":
      return path("m-4 -4l8 8m0 -8l-8 8") + element("circle", { cx: x, cy: y, r: 8 });
    case "restart":
      return path("m-3 -6l9 6l-9 6z", true);
    case "pause":
      return path("m-2 -6v12m4 -12v12");
    case "resume":
      return path("m-3 -5l7 5l-7 5z");
  }
}
