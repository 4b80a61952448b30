import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, it, test } from "vitest";
import { readNotebook, type Notebook, type Output } from "../../src/kernel/ipynb/index.ts";
import { gameType, labBundleType, storedOutputsOf } from "../../src/kernel/ipynb/lesson.ts";
import { codeCell, markdownCell, notebookOf } from "../kernel/ipynb/example.ts";
import { changedOutputs } from "./results/changes.ts";
import { digestOf, drawingsIn, picturesIn, playerLook, withPictures, withResults } from "./results/stored.ts";

const folder = join(import.meta.dirname, "../../notebooks");
const names = readdirSync(folder).filter((name) => name.endsWith(".ipynb"));

/** Stands for any picture: a failure need not print it. */
const somePicture = { png: "a picture", size: { width: 1, height: 1 } };

test("the stored images of players match the current style (npm run lessons redraws them)", async () => {
  const lessons = await Promise.all(names.map(async (name) => readNotebook(join(folder, name))));
  const digests = lessons.flatMap((lesson) => [...picturesIn(lesson).keys()]);
  expect(new Set(digests.flatMap((digest) => digest.split("-").slice(1)))).toEqual(new Set([playerLook]));
});

test("all lessons together add less than 3.5 MB to a download", () => {
  const sizes = names.map((name) => gzipSync(readFileSync(join(folder, name))).length);
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBeLessThan(3_500_000);
});

describe("a lesson's stored outputs", () => {
  const show = (data: Readonly<Record<string, unknown>>): Output => {
    return { output_type: "execute_result", execution_count: 7, data, metadata: {} };
  };
  const diagram = (label: string): Output =>
    show({
      "application/vnd.paxoslab.diagram+json": {},
      "text/html": `<div><svg><style>text{}</style><text>${label}</text></svg><script></script></div>`,
      "text/plain": label,
    });
  const player = (situation: object): Output => {
    const data = `<script type="application/json">${JSON.stringify({ situations: [situation] })}</script>`;
    const html = `<div class="paxoslab-player">${data}<script data-player>mount()</script></div>`;
    return show({ "text/html": html, "text/plain": "You are Kurla." });
  };
  const cell = codeCell("run();");
  const ran = (...outputs: readonly Output[]): Notebook =>
    notebookOf({ ...cell, execution_count: 7, outputs });
  const lesson = notebookOf(cell);
  const drawn = (executed: Notebook): Notebook =>
    withPictures(
      withResults(lesson, executed),
      new Map(drawingsIn(executed).map((drawing) => [digestOf(drawing), somePicture])),
    );

  it("are text, tables and pictures, with a bundle for the lab where those are not enough", () => {
    const table = { "text/html": "<table></table>", "text/plain": "table" };
    const verdict = {
      "text/html": "<div><style></style>Held</div>",
      "text/plain": "Held.\n\nBounds: 3 nodes, in 2 s",
    };
    const { cells } = drawn(ran(show(table), show(verdict), diagram("Kurla")));
    const digest = expect.stringMatching(/^[0-9a-f]{8}$/) as string;
    expect(cells).toEqual([
      {
        ...cell,
        outputs: [
          { output_type: "display_data", data: table, metadata: {} },
          {
            output_type: "display_data",
            data: { "text/plain": "Held.", [labBundleType]: { "text/html": verdict["text/html"] } },
            metadata: {},
          },
          {
            output_type: "display_data",
            data: {
              "text/plain": "Kurla",
              "image/png": somePicture.png,
              [labBundleType]: expect.anything() as unknown,
            },
            metadata: { paxoslab: { drawing: digest }, "image/png": somePicture.size },
          },
        ],
      },
    ]);
  });

  it("reach the lab as live figures, without pictures, libraries and styles", () => {
    const chart = { "application/vnd.plotly.v1+json": { data: [{ y: [1, 2] }] } };
    const knob = { "application/vnd.paxoslab.knob+json": { label: "seed" } };
    const executed = ran(
      show({ ...chart, "text/html": "<script>plotly</script>" }),
      show({ ...knob, "text/plain": "seed: 1" }),
      diagram("Kurla"),
      player({}),
    );
    expect(storedOutputsOf(drawn(executed))[cell.id!]).toEqual(
      [
        chart,
        knob,
        { "application/vnd.paxoslab.diagram+json": {}, "text/html": "<svg><text>Kurla</text></svg>" },
        { "text/html": expect.stringMatching(/"situations".*\}<\/script><\/div>$/) as string },
      ].map((data) => ({ output_type: "display_data", data, metadata: {} })),
    );
  });

  it("say that a game is only a picture until its cell has run", () => {
    const data = {
      "text/plain": "You are Kurla.\n\nThis is only a picture of the game. Run the cell to play it.",
      [gameType]: '{"situations":[{"question":"Promise?"}]}',
    };
    expect(drawn(ran(player({ question: "Promise?" }))).cells).toMatchObject([{ outputs: [{ data }] }]);
  });

  it("are omitted for cells that judge the learner's own work", () => {
    const judged = codeCell('import { check } from "paxoslab/study"; show(await check("ballots"));');
    const executed = notebookOf({ ...judged, outputs: [show({ "text/plain": "3 of 9" })] });
    expect(withResults(notebookOf(judged), executed).cells).toEqual([judged]);
  });

  it("are unchanged if a new run shows the same", () => {
    expect(changedOutputs(drawn(ran(diagram("Kurla"))), ran(diagram("Kurla")))).toEqual([]);
  });

  it("are reported with the texts around their cell if a new run differs", () => {
    const stored = drawn(ran(diagram("Kurla")));
    const texts = ["A title", "Who decides?", "Kurla decides.", "Further reading"].map(markdownCell);
    const cells = [...texts.slice(0, 2), ...stored.cells, ...texts.slice(2)];
    const [change] = changedOutputs({ ...stored, cells }, ran(diagram("Dadar")));
    expect(change).toMatchObject({
      cell: cell.id,
      before: expect.stringContaining("Kurla"),
      after: expect.stringContaining("Dadar"),
    });
    expect(change!.discussion.match(/(?<=│ ).*/g)).toEqual(["Who decides?", "Kurla decides."]);
  });

  it("are reported if only their HTML differs", () => {
    const table = (html: string): Notebook => ran(show({ "text/html": html, "text/plain": "a table" }));
    expect(changedOutputs(drawn(table("<td>1</td>")), table("<td>2</td>"))).toHaveLength(1);
  });

  it("are reported if a picture has not been drawn", () => {
    const executed = ran(diagram("Kurla"));
    expect(changedOutputs(withResults(lesson, executed), executed)).toHaveLength(1);
  });
});
