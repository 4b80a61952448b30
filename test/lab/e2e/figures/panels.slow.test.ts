import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { sweepBars } from "../../../../src/experiments/charts/index.ts";
import { experiment, runSweep } from "../../../../src/experiments/sweeps/index.ts";
import { serializeNotebook } from "../../../../src/kernel/ipynb/index.ts";
import { codeCell, markdownCell, notebookOf } from "../../../kernel/ipynb/example.ts";
import { describeLab } from "../local/suite.ts";

const measures = ["replicas", "messages", "latency", "bytes", "throughput"];
const costs = runSweep(
  experiment({
    name: "costs",
    question: "What does a command cost?",
    parameters: { f: [1, 2, 3, 4], protocol: ["Paxos", "Fast Paxos", "PBFT", "HotStuff"] },
    measures: Object.fromEntries(measures.map((title) => [title, { title, unit: "per command" }])),
    seeds: 2,
    run: ({ f, protocol }) => Object.fromEntries(measures.map((name) => [name, f * protocol.length])),
  }),
);

const counts = [2, 3, 4, 5];
const charts = counts.map((count) => {
  const { data, layout, config } = sweepBars(costs, { x: "f", y: measures.slice(0, count), title: "Costs" });
  const bundle = { "application/vnd.plotly.v1+json": { data, layout, config } };
  return {
    ...codeCell("", [{ output_type: "display_data", data: bundle, metadata: {} }]),
    id: `panels-${count}`,
  };
});

describeLab("a chart with several panels", (visit) => {
  test.each([
    { width: 1366, height: 768 },
    { width: 390, height: 844 },
  ])("is on one screen with its legend, at $width×$height", async (viewport) => {
    const notebook = notebookOf(markdownCell("# Panels"), ...charts);
    await writeFile(join(visit.folder, "panels.ipynb"), serializeNotebook(notebook));
    const lesson = await visit.openLesson("panels");
    await lesson.page.setViewportSize(viewport);
    const header = (await lesson.page.getByRole("banner").boundingBox())!;
    for (const count of counts) {
      await lesson.scrollTo(`panels-${count}`);
      const figure = lesson.cell(`panels-${count}`).getByRole("figure");
      await expect.poll(() => figure.locator(".legendtext").count()).toBe(4);
      const [title, legend] = await Promise.all(
        [".gtitle", ".legend"].map((part) => figure.locator(part).boundingBox()),
      );
      // Up to four panels also leave room for a line of knobs.
      const room = viewport.height - header.height - (count <= 4 ? 60 : 0);
      expect(legend!.y + legend!.height - title!.y, `${count} panels`).toBeLessThan(room);
      const heights = await figure
        .locator(".nsewdrag")
        .evaluateAll((panels) => panels.map((panel) => panel.getBoundingClientRect().height));
      expect(heights).toHaveLength(count);
      expect(Math.min(...heights), `${count} panels`).toBeGreaterThan(48);
    }
  });
});
