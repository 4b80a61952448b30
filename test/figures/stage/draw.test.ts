import { expect, test } from "vitest";
import { faceOf, nodePictureOf, withPicture } from "../../../src/figures/playback/pictures.ts";
import { drawFrame, layOutStage, placeItems, type Frame } from "../../../src/figures/stage/index.ts";
import { majority, nodes, type Glyph } from "../../../src/protocols/core/index.ts";
import { singleDecree, singleDecreePhrases } from "../../../src/protocols/single-decree/index.ts";

test("names, labels and values stay text in every part of the drawing", () => {
  const text = '"><b>';
  const glyphs: Glyph[] = [
    text,
    { badge: text },
    { token: text, at: text },
    { tally: [{ name: text, value: text }] },
    { log: [{ term: text, value: text, status: text as never }], firstIndex: 1 },
  ];
  const picture = { role: text, disk: glyphs.map((glyph) => [text, glyph] as const), memory: [] };
  const frame: Frame = {
    lanes: [text],
    values: [text],
    rows: [{ lane: 0, picture, before: picture, isUp: true, isYou: false, note: { tone: "fault", text } }],
    items: [
      { key: "", group: "", kind: "message", lane: 0, face: { word: text, glyphs }, text, status: "waiting" },
    ],
  };
  const layout = layOutStage(
    [{ lane: 0, pictures: [picture], lines: 1, itemWidth: 0 }],
    { width: 800, height: 0 },
    frame,
  );
  const [row] = drawFrame(frame, layout, placeItems(frame.items, layout, new Map())).rows;
  for (const svg of [row!.svg, row!.items[0]!.svg]) {
    expect(svg).toContain("&#60;b&#62;");
    expect(svg).not.toContain("<b>");
  }
});

test("a protocol without a description gets glyphs from the shape of its data", () => {
  const disk = { currentTerm: 3, accepted: { ballot: { round: 1, node: 0 }, value: "drains" } };
  expect(
    nodePictureOf({ isUp: true, disk, state: { ...disk, role: "leader", count: 2 } }, 0, {}, String),
  ).toEqual({
    role: "leader",
    disk: [
      ["current term", { badge: "3" }],
      ["accepted", { token: "drains", at: "1:0" }],
    ],
    memory: [["count", "2"]],
  });
  expect(faceOf({ kind: "offer", term: 3, value: "drains" }, {}, String)).toEqual({
    word: "offer",
    glyphs: [{ badge: "3" }, { token: "drains" }],
  });
});

test("a phrasebook with its own card keeps it, whereas any other gets the protocol's picture", () => {
  const protocol = singleDecree({ quorums: majority(nodes(3)) });
  const { picture } = withPicture(singleDecreePhrases, protocol);
  expect.assert(picture);
  const card = { disk: () => ({}), memory: () => ({ mood: "calm" }) };
  expect(withPicture({ card, picture }, protocol)).toEqual({ card });
});

test("undescribed messages that differ get different faces", () => {
  const messages = ["x", "y", 3, null, { kind: "ack", seq: 1 }, { kind: "ack", seq: 2 }, { granted: false }];
  expect(new Set(messages.map((message) => faceOf(message, {}, String).word)).size).toBe(messages.length);
});

test.each([0, { token: undefined }, { badge: 3 }])(
  "a picture that returns %j for a glyph is not used",
  (glyph) => {
    const picture = {
      disk: () => ({}),
      memory: () => ({ fact: glyph as never }),
      face: () => ({ word: "", glyphs: [glyph as never] }),
    };
    expect(nodePictureOf({ isUp: true, disk: null, state: 1 }, 0, { picture }, String)).toBeUndefined();
    expect(faceOf("ping", { picture }, String)).toEqual({ word: "ping", glyphs: [] });
  },
);
