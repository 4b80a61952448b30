/**
 * Follows an acknowledged write through the servers' states and disks, where it can be recognised by its value in any layout. The
 * step in which it disappears may only obey an earlier mistake, so it is marked but not accused.
 */
import type { TraceEvent } from "../../../engine/sim/index.ts";
import { majoritySize, type NodeId } from "../../../protocols/core/index.ts";
import { formatList } from "../../../text/index.ts";
import { valuesIn } from "../../../tools/projects/index.ts";
import { fieldOf, label, partsOf } from "../data.ts";
import { violation, type Diagnosis, type FailedRun, type Mark } from "../diagnosis.ts";

/** Each step costs a search of a whole state. */
const maxEvents = 20_000;

/** Null unless the failure is about an acknowledged write that the last reply lacks. */
export function lostWrite(run: FailedRun, suspectCalls: readonly number[]): Diagnosis | null {
  const { events } = run.trace;
  const calls = events.filter((event) => event.kind === "request");
  const last = events.findLast((event) => event.kind === "decide");
  const result = last?.decision ?? "";
  if (events.length > maxEvents || typeof result !== "string") return null;
  const written = new Set(calls.map(({ request }) => fieldOf(request, "value")));
  for (const call of suspectCalls.map((index) => calls[index]!)) {
    const value = fieldOf(call.request, "value");
    const end = events
      .slice(events.indexOf(call))
      .find((one) => one.kind === "decide" && one.node === call.node);
    if (typeof value !== "string" || !/^[a-z]\d*$/.test(value) || valuesIn(result).includes(value)) continue;
    if (end === undefined || end === last) continue;
    const holds = (storage: unknown): boolean =>
      partsOf(storage).some(({ data, key }) => {
        if (typeof data !== "string" || data === "ok" || /^(?:kind|key|role|status)$/.test(key)) return false;
        return valuesIn(data).includes(value) && valuesIn(data).every((part) => written.has(part));
      });
    // The keys x and y are also values of a long run.
    if (!/^[xy]$/.test(value))
      return follow(
        run,
        label(value),
        holds,
        [end, last!].map((one) => replyBefore(one, events)),
      );
  }
  return null;
}

/** The position at which the reply was sent that ends a call. */
function replyBefore(end: TraceEvent, events: readonly TraceEvent[]): number {
  const arrival = events.slice(0, events.indexOf(end)).findLast((event) => event.kind === "deliver")!;
  return events.findIndex((event) => event.kind === "send" && event.id === arrival.id);
}

const listed = (servers: Iterable<NodeId>): string =>
  formatList([...servers].toSorted((a, b) => a - b).map((server) => `server ${server}`)) || "no server";

function follow(
  { trace: { events }, steps = [], acceptors, stepOf }: FailedRun,
  value: string,
  holds: (storage: unknown) => boolean,
  [acknowledged, read]: readonly number[],
): Diagnosis | null {
  const states = new Map(steps.map(({ event, transition }) => [event, transition.state]));
  const [inMemory, onDisk] = [new Set<NodeId>(), new Set<NodeId>()];
  const update = (holders: Set<NodeId>, server: NodeId, storage: unknown): boolean =>
    holds(storage) ? !holders.add(server) : holders.delete(server);
  let saved: readonly NodeId[] = [];
  let isSeen = false;
  const losses: Mark[] = [];
  for (const [at, event] of events.slice(0, read).entries()) {
    if (at === acknowledged) saved = [...onDisk];
    if (!("node" in event) || !acceptors.includes(event.node)) continue;
    const server = event.node;
    const isErased = event.kind === "persist" && update(onDisk, server, event.value);
    const isForgotten = states.has(at) && update(inMemory, server, states.get(at));
    isSeen ||= inMemory.size > 0;
    const step = stepOf(at);
    if (at < acknowledged! || !(isErased || isForgotten)) continue;
    if (losses.at(-1)?.step === step) losses.pop();
    const text = isErased
      ? `This step removes ${value} from the disk of server ${server}.`
      : event.kind === "start"
        ? `Server ${server} had ${value} in its state before the crash, and restarts without it.`
        : `This step removes ${value} from the state of server ${server}.`;
    losses.push({ step, text });
  }
  if (!isSeen) return null;
  const reader = fieldOf(events[read!], "node") as NodeId;
  const isUnsaved = saved.length < majoritySize(acceptors.length);
  const acknowledgement = {
    step: stepOf(acknowledged!),
    text: `This step acknowledges the write of ${value}.`,
  };
  const answer = { step: stepOf(read!), text: `This reply lacks ${value}.` };
  const sentence =
    `When the write was acknowledged in step ${acknowledgement.step}, ${value} was on the disk of ${listed(saved)}${isUnsaved ? ", which is not a majority" : ""}. ` +
    (losses[0] ? `A server first lost it in step ${losses[0].step}. ` : "No server lost it afterwards. ") +
    `When server ${reader} answered the read in step ${answer.step}, it was in the state of ${listed(inMemory)}.`;
  const shown = losses.slice(0, acceptors.length);
  const marks = isUnsaved ? [acknowledgement, ...shown, answer] : [...shown, answer, acknowledgement];
  return { broken: violation("linearizability", sentence, marks) };
}
