import { useErrorBoundary } from "preact/hooks";
import type { Game } from "../../../course/games/index.ts";
import type { Puzzle } from "../../../course/levels/index.ts";
import type { Slide } from "../../shared/deck/slide.ts";
import type { CellModel, CodeCellModel } from "../model/cell.ts";
import type { KnobRuns } from "../model/knob-runs.ts";
import type { Clicker } from "./clicker.ts";
import { Figure } from "./figure.tsx";
import { GameSlide } from "./game.tsx";
import { Heading } from "./heading.tsx";
import { LevelSlide } from "./level.tsx";
import { WithPlayerStyles } from "./pictures.tsx";
import { RoundSlide } from "./round.tsx";
import { Listing, Points, Question, Text, Title } from "./words.tsx";

/** What the slides refer to. */
export interface Material {
  readonly cells: ReadonlyMap<string, CellModel>;
  readonly puzzles: ReadonlyMap<number, Puzzle | Game>;
  readonly knobRuns: KnobRuns;
}

interface SlideViewProps extends Material {
  readonly slide: Slide;
  readonly clicker: Clicker;
}

/** A slide without its footer. If it cannot be drawn, the others still can. */
export function SlideBody(props: SlideViewProps) {
  const [error] = useErrorBoundary((thrown) => reportError(thrown));
  return (
    <div class="slide-body" data-kind={props.slide.content.kind}>
      {error === undefined ? (
        <Contents {...props} />
      ) : (
        <p role="alert">This slide could not be drawn: {(error as Error).message}</p>
      )}
    </div>
  );
}

function Contents({
  slide: { content, title, cell: id },
  clicker,
  cells,
  puzzles,
  knobRuns,
}: SlideViewProps) {
  const cell = cells.get(id)!;
  const shared = { clicker, attachments: cell.kind === "code" ? undefined : cell.attachments };
  switch (content.kind) {
    case "title":
      return <Title title={title} question={content.question} />;
    case "poll":
      return <Question {...content} {...shared} />;
    case "output":
      return <Figure cell={cell as CodeCellModel} index={content.index} {...{ title, clicker, knobRuns }} />;
    case "level": {
      const puzzle = puzzles.get(content.level)!;
      return (
        <WithPlayerStyles>
          {"rounds" in puzzle ? (
            <GameSlide game={puzzle} clicker={clicker} />
          ) : (
            <LevelSlide level={content.level} puzzle={puzzle} clicker={clicker} />
          )}
        </WithPlayerStyles>
      );
    }
    case "round":
      return (
        <WithPlayerStyles>
          <RoundSlide round={content.round} clicker={clicker} />
        </WithPlayerStyles>
      );
    case "points":
    case "text":
    case "listing":
      return (
        <>
          <Heading text={title} />
          {content.kind === "points" && <Points {...content} {...shared} />}
          {content.kind === "text" && <Text {...content} {...shared} />}
          {content.kind === "listing" && <Listing {...content} {...shared} />}
        </>
      );
  }
}
