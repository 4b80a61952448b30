import { describe, expect, it } from "vitest";
import { plotlyHtml, type PlotlyFigure } from "../../../src/figures/index.ts";
import { pictureIn } from "./pictures.ts";

interface Series {
  readonly name: string;
  readonly x: readonly number[];
  readonly y: readonly number[];
  readonly base: readonly number[];
  readonly line: { readonly color: string; readonly dash: string };
}

export const seriesOf = (figure: PlotlyFigure) => figure.data as unknown as readonly Series[];

/** Tests of what every chart must have. */
export function describeGallery(gallery: Readonly<Record<string, PlotlyFigure>>): void {
  describe.each(Object.entries(gallery))("%s", (_, figure) => {
    it("has data, a title, an x-axis title and alt text", () => {
      expect(figure.data.length).toBeGreaterThan(0);
      expect(figure.title).not.toBe("");
      expect(figure.alt.length).toBeGreaterThan(40);
      const { text = "" } = figure.layout.title as { readonly text?: string };
      expect(text.replaceAll("<br>", " ")).toBe(figure.title);
      expect(figure.layout.xaxis?.title).toMatchObject({ text: expect.stringMatching(/./) });
    });

    it("has a static image in which every coordinate is a number", () => {
      const picture = pictureIn(plotlyHtml(figure, null));
      expect(picture.filter((element) => element["class"]?.startsWith("tick")).length).toBeGreaterThan(1);
      expect(JSON.stringify(picture)).not.toMatch(/NaN|Infinity|undefined/);
    });

    it("is plain data, with a transparent background", () => {
      expect(structuredClone({ ...figure })).toEqual({ ...figure });
      expect(figure.layout.paper_bgcolor).toBe("rgba(0, 0, 0, 0)");
      expect(figure.layout.template).toBeDefined();
    });
  });
}
