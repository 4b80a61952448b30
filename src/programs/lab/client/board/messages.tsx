import { useState } from "preact/hooks";
import {
  deliver,
  narrate,
  type BoardRun,
  type Broadcast,
  type Choices,
} from "../../../../course/board/index.ts";
import { namesOf, type NodeId, type ProtocolTypes, type Script } from "../../../../protocols/core/index.ts";
import { formatCount } from "../../../../text/index.ts";
import { Coloured } from "../player/panels.tsx";

interface Props {
  readonly run: BoardRun<ProtocolTypes>;
  readonly choices: Choices<ProtocolTypes>;
  readonly values: readonly string[];
  readonly play: (move: Script<ProtocolTypes>) => void;
}

/** The messages in flight. There is no button to drop one, because a message that is never delivered is as good as lost. */
export function Messages({ run, choices: { broadcasts, atNodes }, values, play }: Props) {
  const [withReplies, setWithReplies] = useState(true);
  const rowsOf = (isStale: boolean) =>
    broadcasts
      .filter((broadcast) => broadcast.isStale === isStale)
      .map((broadcast) => (
        <Message
          key={`${run.steps.length} ${broadcast.key}`}
          broadcast={broadcast}
          names={namesOf(run.model)}
          values={values}
          send={(receivers) => play(deliver(run, broadcast, receivers, withReplies))}
        />
      ));
  const [live, stale] = [rowsOf(false), rowsOf(true)];
  if (run.model.time !== undefined) return null;
  return (
    <>
      <p class="caption">
        <strong>{formatCount(broadcasts.length, "message")} in flight</strong>
        <label>
          <input type="checkbox" checked={withReplies} onChange={() => setWithReplies(!withReplies)} />{" "}
          Deliver replies too
        </label>
      </p>
      <div class="messages" key={run.steps.length}>
        {live}
        {live.length === 0 && atNodes.length > 0 && <p class="soft">Press a button on one of the nodes.</p>}
        {stale.length > 0 && (
          <details>
            <summary>{formatCount(stale.length, "message")} that would be ignored now</summary>
            {stale}
          </details>
        )}
      </div>
    </>
  );
}

interface MessageProps {
  readonly broadcast: Broadcast<ProtocolTypes>;
  readonly names: readonly string[];
  readonly values: readonly string[];
  readonly send: (receivers: readonly NodeId[]) => void;
}

function Message({ broadcast: { from, text, receivers }, names, values, send }: MessageProps) {
  const [selected, setSelected] = useState<readonly NodeId[]>([]);
  const toggle = (node: NodeId): void =>
    setSelected(receivers.filter((other) => selected.includes(other) !== (other === node)));
  const label = `From ${names[from]}: ${text}`;
  const everybody = receivers.length === 1 ? names[receivers[0]!] : "all";
  return (
    <div class="broadcast" role="group" aria-label={label}>
      <p>
        <Coloured text={label} values={values} />
      </p>
      <div class="receivers">
        {receivers.length > 1 && <span class="soft">to</span>}
        {receivers.length > 1 &&
          receivers.map((node) => (
            <button
              key={node}
              type="button"
              aria-pressed={selected.includes(node)}
              onClick={() => toggle(node)}
            >
              {names[node]}
            </button>
          ))}
        <button
          type="button"
          class="deliver"
          onClick={() => send(selected.length > 0 ? selected : receivers)}
        >
          {selected.length > 0 ? "Deliver" : `Deliver to ${everybody}`}
        </button>
      </div>
    </div>
  );
}

/** The steps for which the board has no control of its own. */
export function OtherEvents({ run: { model }, choices: { others }, values, play }: Props) {
  if (others.length === 0) return null;
  const isTimed = model.time !== undefined;
  return (
    <details class="events" open={isTimed ? true : undefined}>
      <summary>{formatCount(others.length, isTimed ? "event" : "other event")} can happen next</summary>
      <ul>
        {others.map((step, index) => (
          <li key={index}>
            <button type="button" onClick={() => play([step.action])}>
              <Coloured text={narrate(model, step)} values={values} />
            </button>
          </li>
        ))}
      </ul>
    </details>
  );
}
