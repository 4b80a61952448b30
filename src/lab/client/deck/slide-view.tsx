import type { ComponentChildren } from "preact";
import { useErrorBoundary } from "preact/hooks";
import type { Game } from "../../../course/games/index.ts";
import type { Puzzle } from "../../../course/levels/index.ts";
import type { Picture, Slide } from "../../shared/deck/slide.ts";
import type { CellModel, CodeCellModel } from "../model/cell.ts";
import type { KnobRuns } from "../model/knob-runs.ts";
import { Cells } from "./cells.tsx";
import type { Clicker } from "./clicker.ts";
import { Figure } from "./figure.tsx";
import { GameSlide } from "./game.tsx";
import { Heading } from "./heading.tsx";
import { LevelSlide } from "./level.tsx";
import { WithPlayerStyles } from "./pictures.tsx";
import { RoundSlide } from "./round.tsx";
import { LiveWithWords } from "./with-words.tsx";
import { Written } from "./written.tsx";
import { Listing, Question, Text, Title } from "./words.tsx";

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

function Contents({ slide: { content, title, cell: id }, clicker, ...material }: SlideViewProps) {
  const cell = material.cells.get(id);
  const shared = { clicker, attachments: cell?.kind === "code" ? undefined : cell?.attachments };
  switch (content.kind) {
    case "title":
      return <Title title={title} question={content.question} />;
    case "poll":
      return <Question {...content} {...shared} />;
    case "output":
    case "level":
    case "round":
      return <PictureView {...material} picture={{ ...content, cell: id }} {...{ title, clicker }} />;
    case "written":
      return (
        <Written
          {...content}
          clicker={clicker}
          draw={(picture, inner, words) => (
            <PictureView {...material} {...{ picture, title, words }} clicker={inner} />
          )}
        />
      );
    case "cells":
      return <Cells parts={content.parts} cells={material.cells} clicker={clicker} />;
    case "text":
    case "listing":
      return (
        <>
          <Heading text={title} />
          {content.kind === "text" && <Text {...content} {...shared} />}
          {content.kind === "listing" && <Listing {...content} {...shared} />}
        </>
      );
  }
}

interface PictureProps extends Material {
  readonly picture: Picture;
  readonly title: string;
  readonly clicker: Clicker;
  readonly words?: ComponentChildren;
}

function PictureView({ picture, title, clicker, words, cells, puzzles, knobRuns }: PictureProps) {
  if (picture.kind === "output") {
    const cell = cells.get(picture.cell) as CodeCellModel;
    const runs = cell.id === picture.cell ? knobRuns : null;
    return <Figure {...{ cell, title, clicker, words }} index={picture.index} knobRuns={runs} />;
  }
  const view = (
    <WithPlayerStyles>
      {picture.kind === "round" ? (
        <RoundSlide round={picture.round} clicker={clicker} />
      ) : (
        <Level {...picture} {...{ puzzles, clicker }} />
      )}
    </WithPlayerStyles>
  );
  return words === undefined ? view : <LiveWithWords words={words}>{view}</LiveWithWords>;
}

function Level({
  level,
  round,
  puzzles,
  clicker,
}: Extract<Picture, { kind: "level" }> & Pick<PictureProps, "puzzles" | "clicker">) {
  const puzzle = puzzles.get(level)!;
  return "rounds" in puzzle ? (
    <GameSlide game={puzzle} only={round} clicker={clicker} />
  ) : (
    <LevelSlide {...{ level, puzzle, clicker }} />
  );
}
