import { sameData, type Random } from "../../protocols/core/index.ts";
import { adopt } from "./adopt.ts";
import { chosen } from "./chosen.ts";
import { drawTables } from "./climb.ts";
import { crash } from "./crash.ts";
import { election } from "./election.ts";
import type { Answer, Kind } from "./kind.ts";
import { reading } from "./reading.ts";
import { takeover } from "./takeover.ts";

export interface Question {
  readonly title: string;
  readonly introduction: string;
  readonly notation: readonly string[];
  readonly height: number;
  readonly tables: readonly {
    readonly html: string;
    readonly prompts: readonly string[];
    readonly answer: Answer;
    readonly reasons: readonly string[];
  }[];
}

export type Paper = readonly Question[];

/** Draws a question whose form is not among `used`, and adds its form to them. */
type Drawer = (random: Random, used: Set<string>) => Question;

const maxRedraws = 100;

/** @throws Error if the two computations of a key differ, or no new question can be found. */
export const drawerOf =
  <Table, Aim>(kind: Kind<Table, Aim>): Drawer =>
  (random, used) => {
    const { title, introduction, notation, height } = kind;
    for (let redraws = 0; redraws < maxRedraws; redraws++) {
      const drawn = drawTables(kind, random);
      const form = drawn.map(kind.form).sort().join("/");
      if (used.has(form)) continue;
      used.add(form);
      const tables = drawn.map((table) => {
        const [answer, byRule] = [kind.key(table), kind.rule(table)];
        if (!sameData(answer, byRule)) {
          throw new Error(
            `The two keys of “${title}” differ: the implementation gives ${answer.join(" / ")}, and the rule ${byRule.join(" / ")}.`,
          );
        }
        return { html: kind.html(table), prompts: kind.prompts(table), answer, reasons: kind.reasons(table) };
      });
      return { title, introduction, notation, height, tables };
    }
    throw new Error(`No question “${title}” was found that differs from those of the earlier papers.`);
  };

const drawers = {
  chosen: drawerOf(chosen),
  adopt: drawerOf(adopt),
  crash: drawerOf(crash),
  takeover: drawerOf(takeover),
  election: drawerOf(election),
  reading: drawerOf(reading),
};

export type QuestionName = keyof typeof drawers;

/**
 * Yields papers 1, 2, 3 and so on, no two of which share a question.
 *
 * @param randomFor gives each question a generator of its own, so that it does not depend on the other kinds on its paper.
 */
export function* drawPapers(
  names: readonly QuestionName[],
  randomFor: (paper: number, name: QuestionName) => Random,
): Generator<Paper, never> {
  const kinds = names.map((name) => ({ name, used: new Set<string>() }));
  for (let paper = 1; ; paper++)
    yield kinds.map(({ name, used }) => drawers[name](randomFor(paper, name), used));
}
