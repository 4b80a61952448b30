/** Turns the actions of a model into the items that wait on the stage. */
import { namesOf } from "../../engine/check/index.ts";
import {
  dataKey,
  phrasebook,
  sameData,
  type ProtocolTypes,
  type Script,
  type ScriptAction,
} from "../../protocols/core/index.ts";
import { faceOnMessage, type Item } from "../../figures/stage/index.ts";
import { kindOf, nameIn } from "../../figures/index.ts";
import { Store } from "../../figures/player/index.ts";
import type { Choices } from "./choices.ts";
import { stagePhrases } from "../verify/moves.ts";
import { lanesOf, valuesAskedFor } from "./playback.ts";
import type { BoardRun } from "./run.ts";

export interface BoardItem<V extends ProtocolTypes> extends Item {
  /** What a tap on it does, apart from any replies. */
  readonly tap: Script<V>;
  /** The tap in words: `Reboot Kurla`. */
  readonly command: string;
}

export function itemOf<V extends ProtocolTypes>(run: BoardRun<V>, tap: Script<V>): BoardItem<V> {
  const action = tap[0]!;
  const lanes = lanesOf(run);
  const names = namesOf(run.model);
  const phrases = stagePhrases(run.model);
  if ("node" in action) {
    const { kind, node } = action;
    const lane = lanes.indexOf(node);
    const { face, text } = describeEvent(run, action, tap.length > 1);
    return {
      key: dataKey(action),
      group: kind,
      kind,
      lane,
      face,
      text,
      command: text,
      status: "waiting",
      tap,
    };
  }
  const { from, to, message } = action;
  const store = new Store(phrases, names);
  const text = `${phrasebook(phrases).letter(message, nameIn(names))} from ${names[from]}`;
  const group = dataKey([from, message]);
  return {
    key: `${group} ${to}`,
    group,
    kind: "message",
    lane: lanes.indexOf(to),
    from: lanes.indexOf(from),
    face: faceOnMessage(store.letters[store.letter(message)]!),
    text,
    command: `Deliver ${text} to ${to === from ? "itself" : names[to]}`,
    status: "waiting",
    tap,
  };
}

function describeEvent<V extends ProtocolTypes>(
  { model, state }: BoardRun<V>,
  action: Extract<ScriptAction<V>, { readonly node: number }>,
  isReboot: boolean,
): Pick<Item, "face" | "text"> {
  const name = nameIn(namesOf(model));
  const node = name(action.node);
  const plain = (word: string, text: string) => ({ face: { word, glyphs: [] }, text });
  switch (action.kind) {
    case "request": {
      const request = phrasebook(stagePhrases(model)).wish(action.request, name);
      const [token] = valuesAskedFor(action.request);
      const text = `Ask ${node} ${request}`;
      return token === undefined
        ? plain(`ask ${request}`, text)
        : { face: { word: "ask for", glyphs: [{ token }] }, text };
    }
    case "timer":
      return state.nodes[action.node]!.timers.some((timer) => timer !== action.timer)
        ? plain(action.timer, `Let ${node} time out: ${action.timer}`)
        : plain("time out", `Let ${node} time out`);
    case "crash":
      return isReboot ? plain("reboot", `Reboot ${node}`) : plain("crash", `Crash ${node}`);
    case "restart":
      return action.disk === "kept"
        ? plain("restart", `Restart ${node}`)
        : plain("lose disk", `Restart ${node} without its disk`);
  }
}

/** Everything that can be tapped. Messages come in the order of the protocol's phases. */
export function offersIn<V extends ProtocolTypes>(
  run: BoardRun<V>,
  { atNodes, broadcasts }: Choices<V>,
): readonly BoardItem<V>[] {
  const kinds = stagePhrases(run.model).picture?.kinds ?? [];
  const messages = broadcasts
    .toReversed()
    .toSorted((a, b) => kinds.indexOf(kindOf(a.message)) - kinds.indexOf(kindOf(b.message)))
    .flatMap(({ from, message, receivers, ignoredBy }) =>
      [...new Set(receivers)].map((to): BoardItem<V> => {
        const action = { kind: "deliver", from, to, message } as const;
        const copies = run.state.inFlight.filter(
          (one) => one.from === from && one.to === to && sameData(one.message, message),
        );
        return {
          ...itemOf(run, [action]),
          ...(copies.length > 1 && { tag: `×${copies.length}` }),
          ...(ignoredBy.includes(to) && { status: "stale", tag: "no effect" }),
        };
      }),
    );
  return [...atNodes.map(({ move }) => itemOf(run, move)), ...messages].map((item) => ({
    ...item,
    text: item.command,
    isOffered: true,
  }));
}

/** The messages that cannot be tapped, for example because their receiver is down or they are behind others in a queue. */
export function undeliverableIn<V extends ProtocolTypes>(
  run: BoardRun<V>,
  offers: readonly BoardItem<V>[],
): readonly BoardItem<V>[] {
  return run.state.inFlight
    .map(({ from, to, message }) => itemOf(run, [{ kind: "deliver", from, to, message }]))
    .filter(({ key }) => !offers.some((offer) => offer.key === key));
}
