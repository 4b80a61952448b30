import { gameLevelNumbered, levelNumbered } from "../../../course/levels/index.ts";
import { plotlyMime } from "../../../kernel/worker/display/browser.ts";
import type { PageHost } from "../../host/host.ts";
import type { LessonCell } from "../../host/lessons.ts";
import { deckOf, presentedCells } from "../../shared/deck/deck.ts";
import { lendersOf, readScript } from "../../shared/deck/script.ts";
import { shownOn } from "../../shared/deck/slide.ts";
import { borrowedId, writtenDeckOf } from "../../shared/deck/written.ts";
import { sectionAt } from "../address.ts";
import { cellModel } from "../model/cell.ts";
import { KnobRuns } from "../model/knob-runs.ts";
import { loadPlotly } from "../outputs/plotly-figure.tsx";
import type { Material } from "./slide-view.tsx";
import { Talk } from "./talk.ts";

async function present(host: PageHost, name: string) {
  const lesson = await host.lesson(name);
  return { ...lesson, cells: presentedCells(lesson.cells, await host.storedOutputs(lesson.slug)) };
}

/** The cells of another notebook, or the reason that its slides will show in their place. */
const borrow = async (host: PageHost, slug: string): Promise<readonly LessonCell[] | string> =>
  present(host, slug).then(
    ({ cells }) => cells,
    ({ message }: Error) => message,
  );

/** Loads all that the slides need, because neither a lecture nor printing can wait for it later. */
export async function openDeck(
  host: PageHost,
  name: string,
): Promise<{ readonly talk: Talk; readonly material: Material }> {
  const { slug, title, cells } = await present(host, name);
  const anchors = readScript(
    (await host.slides(slug)) ?? "",
    cells.map(({ id }) => id),
  );
  const lenders = new Map(
    await Promise.all(lendersOf(anchors).map(async (one) => [one, await borrow(host, one)] as const)),
  );
  const slides = anchors.length === 0 ? deckOf(cells) : writtenDeckOf(cells, anchors, lenders);
  if (slides.length === 0)
    throw new Error("This notebook has no slides. Give it a heading, or run its cells.");
  const borrowed = [...lenders].flatMap(([lender, lent]) =>
    typeof lent === "string" ? [] : lent.map((cell) => [borrowedId(lender, cell.id), cell] as const),
  );
  const byId = new Map([...cells.map((cell) => [cell.id, cell] as const), ...borrowed]);
  const figures = slides.map((slide) => byId.get(shownOn(slide, "output")?.cell ?? ""));
  const hasChart = [...cells, ...figures].some(
    (cell) =>
      cell?.kind === "code" && cell.outputs.some((output) => "data" in output && plotlyMime in output.data),
  );
  const levels = slides.flatMap((slide) => shownOn(slide, "level")?.level ?? []);
  const [puzzles] = await Promise.all([
    Promise.all(
      levels.map(
        async (level) => [level, await (gameLevelNumbered(level) ?? levelNumbered(level)).load()] as const,
      ),
    ),
    hasChart && loadPlotly(),
  ]);
  const models = new Map([...byId].map(([id, cell]) => [id, cellModel(cell)]));
  document.title = `${title} · Paxos Lab`;
  return {
    talk: new Talk(slug, slides, sectionAt(location.hash)),
    material: {
      cells: models,
      puzzles: new Map(puzzles),
      knobRuns: new KnobRuns(() =>
        cells.map(({ id }) => models.get(id)!).filter((cell) => cell.kind === "code"),
      ),
    },
  };
}
