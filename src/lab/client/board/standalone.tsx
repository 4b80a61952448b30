/** The script of the page that `paxoslab verify --explore` writes. The page supplies the model. */
import { render } from "preact";
import { useMemo, useState } from "preact/hooks";
import { historyOf, withHintsFrom } from "../../../tools/board/index.ts";
import { maxRows } from "../../../figures/stage/index.ts";
import { namesOf, type Model, type ProtocolTypes, type Script } from "../../../protocols/core/index.ts";
import { Board } from "./board.tsx";
import type { Moves } from "./props.ts";
import { Shadow } from "./shadow.tsx";

/** @param script the run to begin with, such as a counterexample. */
export function mount(model: Model<ProtocolTypes>, script: Script<ProtocolTypes>): void {
  const first = script.slice(model.startAfter?.length).map((action) => [action]);
  render(
    <Shadow>
      <Explorer model={model} first={first} />
    </Shadow>,
    document.querySelector("main")!,
  );
}

/** Hides the fields that never change in the first run, if there is one, so that the cards keep their shape under Undo. */
function withHints(model: Model<ProtocolTypes>, first: Moves, moves: Moves): Model<ProtocolTypes> {
  const scriptOf = (played: Moves) => [...(model.startAfter ?? []), ...played.flat()];
  try {
    return withHintsFrom(model, first.length > 0 ? scriptOf(first) : [], scriptOf(moves));
  } catch {
    // The board meets the same error, and reports it.
    return model;
  }
}

function Explorer({ model, first }: { readonly model: Model<ProtocolTypes>; readonly first: Moves }) {
  const [moves, setMoves] = useState(first);
  const hinted = useMemo(() => withHints(model, first, moves), [moves]);
  const title = `${model.protocol.name}, step by step`;
  return (
    <Board
      title={title}
      model={hinted}
      moves={moves}
      onChange={setMoves}
      header={<p class="stake">{title}</p>}
      offersAll
      historyOf={(run) => ({ ...historyOf(run), hasChanges: true })}
      opensOnHistory={first.length > 0 || model.time !== undefined || namesOf(model).length > maxRows}
    >
      {first.length > 0 && moves !== first && (
        <button type="button" onClick={() => setMoves(first)}>
          Back to the first run
        </button>
      )}
    </Board>
  );
}
