/** Follows the messages of a recorded run, to find those that the stage shows at one of its steps. */
import type { MessageInFlight, Move, Playback } from "../playback/data.ts";
import { faceOnMessage, fateIn, type Item } from "./frame.ts";
import { describeGlyph } from "./glyphs.ts";

interface Message extends Item {
  readonly letter: number;
}

/** The input of the step, what else has left the network in it, and the messages that are in flight afterwards. */
export function itemsAt(playback: Playback, moves: readonly Move[], step: number): readonly Item[] {
  if (playback.isFog) return localItemsAt(playback, moves, step);
  const { settled, inFlight } = follow(playback, moves.slice(0, step));
  // In a playback from an earlier release, any message from before this step may have arrived unrecorded.
  const known = inFlight.filter(
    ({ key }) => playback.inFlight !== undefined || key.startsWith(`${step - 1}.`),
  );
  return [...settled, ...known.toReversed()];
}

type Messages = Pick<Playback, "lanes" | "letters" | "inFlight">;
type Step = Omit<Move, "to">;

export const inFlightAfter = (messages: Messages, moves: readonly Step[]): readonly MessageInFlight[] =>
  follow(messages, moves).inFlight.map(({ from, lane, letter }) => [from!, lane, letter]);

function follow(playback: Messages, moves: readonly Step[]) {
  const inFlight = (playback.inFlight ?? []).map(([from, to, letter], index) =>
    messageOf(playback, `start ${index}`, -1, { from, to, letter }),
  );
  const take = (from: number | null | undefined, to: number, letter: number): Message | undefined => {
    const index = inFlight.findIndex((one) => one.from === from && one.lane === to && one.letter === letter);
    return index === -1 ? undefined : inFlight.splice(index, 1)[0];
  };
  let settled: Item[] = [];
  for (const [at, move] of moves.entries()) {
    const input = inputOf(playback, move, at);
    const sent =
      input && "letter" in input && !move.isDuplicate && take(input.from, input.lane, input.letter);
    settled = input ? [{ ...input, ...(sent && { key: sent.key, group: sent.group }) }] : [];
    for (const message of sentIn(playback, move, at))
      (message.status === "lost" ? settled : inFlight).push(message);
    for (const [from, to, letter] of move.skipped ?? []) {
      const message = take(from, to, letter);
      if (message && from === to) settled.push({ ...message, status: "received", tag: "received" });
    }
  }
  return { settled, inFlight };
}

/** A node cannot see the network, so its view shows only the input of the step. Its card shows what it remembers of earlier ones. */
function localItemsAt(playback: Playback, moves: readonly Move[], step: number): readonly Item[] {
  const input = step > 0 && inputOf(playback, moves[step - 1]!, step - 1);
  return input ? [{ ...input, status: "waiting", tag: "just now" }] : [];
}

function inputOf(playback: Messages, move: Step, at: number): Item | Message | undefined {
  const { kind, lane, hears, loses, mark } = move;
  if (loses) return { ...messageOf(playback, `${at}`, at, loses), ...fateIn(move) };
  if (lane === null) return undefined;
  if (hears) return { ...messageOf(playback, `${at}`, at, { ...hears, to: lane }), ...fateIn(move) };
  if (kind !== "timer" && kind !== "request") return undefined;
  const word = kind === "timer" ? "timeout" : (mark ?? "request");
  return {
    key: `${at}`,
    group: kind,
    kind,
    lane,
    face: { word, glyphs: [] },
    text: word,
    status: "received",
  };
}

function sentIn(playback: Messages, { lane, sends = [], toSelf = [] }: Step, at: number): readonly Message[] {
  return [...sends, ...toSelf.map((letter) => ({ to: lane!, letter }))].map((sent, index) => ({
    ...messageOf(playback, `${at}.${index}`, at, { ...sent, from: lane }),
    ...("isLost" in sent && { status: "lost" as const, tag: "lost" }),
    delay: 1,
  }));
}

function messageOf(
  { lanes, letters }: Messages,
  key: string,
  at: number,
  { from, to, letter }: { readonly from: number | null; readonly to: number; readonly letter: number },
): Message {
  const face = faceOnMessage(letters[letter]!);
  const text = [
    face.word,
    ...face.glyphs.map(describeGlyph),
    ...(from === null ? [] : ["from", lanes[from]]),
  ].join(" ");
  return {
    key,
    group: `${at} ${letter}`,
    kind: "message",
    from,
    lane: to,
    letter,
    face,
    text,
    status: "waiting",
  };
}
