/** Draws the rows and columns of PBFT's sheet, in which a box has one half for a prepare and one for a commit. */
import { formatCount } from "../../../text/index.ts";
import { element, round, textWidth } from "../../space-time/svg.ts";
import { drawNames, hueIn, writerIn, type Scene } from "../columns.ts";
import {
  bar,
  centred,
  hatching,
  hueClass,
  outlined,
  rect,
  stamp,
  token,
  wordPill,
  wordToken,
  written,
  type Frame,
} from "../marks.ts";
import { listenersHeight, noteTop } from "./layout.ts";
import { certificateLine, voteMark } from "./marks.ts";
import {
  hastyExecutionIn,
  mainRuleOf,
  nameOfPhase,
  phases,
  rowsWhere,
  type PbftBox,
  type PbftColumn,
  type PbftSheet,
} from "./sheet.ts";
import { namesWithin, ruleLabel } from "./words.ts";

interface PbftScene extends Scene {
  readonly sheet: PbftSheet;
}

interface Place {
  readonly row: number;
  readonly index: number;
  readonly column: PbftColumn;
  readonly scene: PbftScene;
}

export function drawPbft(scene: PbftScene): string {
  const { sheet, shown } = scene;
  const eachColumn = (draw: typeof drawFoot): string =>
    shown.map((index) => draw(sheet.columns[index]!, index, scene)).join("");
  const eachBox = (draw: typeof drawCell): string =>
    eachColumn((column, index) =>
      column.boxes
        .map((box, row) => draw(box, scene.frameOf(row, index), { row, index, column, scene }))
        .join(""),
    );
  // Each layer covers the previous one. A red outline would hide whether a bracket is hollow.
  return [
    drawMargins(scene),
    drawViews(scene),
    ...[drawFoot, drawHead].map(eachColumn),
    ...[drawCell, drawCertificate, drawVotes, drawOffer, drawBrokenRule].map(eachBox),
    drawRings(scene),
    eachBox(drawViewChange),
  ].join("");
}

/** The names, a band behind each liar's row, the size of a quorum, and the notes. */
function drawMargins(scene: PbftScene): string {
  const { sheet, shown, inset, boxWidth, boxHeight, notes = [], x, y } = scene;
  const feet = y(sheet.rows.length);
  const band = (row: number): Frame => ({
    x: inset - 2,
    y: y(row) - 4,
    width: x(shown.at(-1)!) + boxWidth + 9 - inset,
    height: boxHeight + listenersHeight + 8,
  });
  const who = sheet.isPlayed ? "(you)" : "(liar)";
  return [
    ...sheet.rows.map(({ isLiar }, row) =>
      isLiar
        ? rect("liar", band(row), 6) + written("", { x: inset, y: y(row) + boxHeight / 2 + 20 }, 12, who)
        : "",
    ),
    drawNames(scene),
    written("soft", { x: inset, y: feet + 12 }, 11, "quorum:"),
    written("soft", { x: inset, y: feet + 27 }, 11, `${sheet.quorum} of ${sheet.rows.length}`),
    ...notes.map((note, nth) => written("soft", { x: inset, y: noteTop(feet, nth) + 13 }, 12, note)),
  ].join("");
}

/** The columns of one view share a title. */
function drawViews({ sheet, shown, boxWidth, gap, x }: PbftScene): string {
  return [...Map.groupBy(shown, (index) => sheet.columns[index]!.view).values()]
    .map((twins) => {
      const { label, owner } = sheet.columns[twins[0]!]!;
      const [start, span] = [x(twins[0]!), x(twins.at(-1)!) + boxWidth - x(twins[0]!)];
      const title = `${label} · ${owner}`;
      const size = boxWidth < 140 ? 12 : 14;
      const d = `M${round(start + boxWidth / 2)} 23v-3h${round(span - boxWidth)}v3`;
      return (
        centred(
          "",
          { x: start + span / 2, y: 10 },
          size,
          textWidth(title, size) <= span + gap / 2 ? title : label,
        ) + (twins.length > 1 ? element("path", { class: "brace", d }) : "")
      );
    })
    .join("");
}

const middleOfHalf = ({ x, width }: Frame, nth: number): number => x + (width * (2 * nth + 1)) / 4;

function drawHead({ proposed: [value] }: PbftColumn, index: number, scene: PbftScene): string {
  const frame = scene.frameOf(null, index);
  const at = { x: frame.x + frame.width / 2, y: 35 };
  if (value === undefined) return centred("soft", at, 11, "no proposal");
  const words = phases.map((phase, nth) =>
    centred("soft", { x: middleOfHalf(frame, nth), y: 51 }, 11, nameOfPhase(phase, scene.sheet)),
  );
  return (
    (frame.width < 80 ? wordToken : token)("offer", value, hueIn(scene, value), at, frame.width) +
    (frame.width < 96 ? "" : words.join(""))
  );
}

/** Only an execution on a quorum of commits earns the stamp and the frame. */
function drawFoot(column: PbftColumn, index: number, scene: PbftScene): string {
  const { sheet, boxWidth, x, y } = scene;
  const [top, write] = [y(sheet.rows.length), writerIn(index, scene)];
  const executors = rowsWhere(column, ({ hasExecuted }) => hasExecuted);
  const by = (rows: readonly number[]): string => namesWithin(boxWidth, "by", rows, sheet);
  if (column.verdict.kind === "chosen") {
    const hue = hueIn(scene, column.proposed[0]!);
    const frame = { x: x(index) - 4, y: 24, width: boxWidth + 8, height: noteTop(top, 0) - 26 };
    return (
      rect(`won ${hueClass(hue)}`, frame, 12) +
      stamp("executed", hue, { x: x(index) + boxWidth / 2, y: top + 12 }, Math.min(11, boxWidth / 8.4)) +
      write("", top + 34, 11, by(executors.filter((row) => !hastyExecutionIn(column.boxes[row]!))))
    );
  }
  if (executors.length > 0) {
    const isRoomy = textWidth("on too few commits", 11) <= boxWidth;
    return ["executed", by(executors), isRoomy ? "on too few commits" : "too early"]
      .map((words, nth) => write("wrong", top + 7 + 14 * nth, 11, words))
      .join("");
  }
  return phases
    .map((phase, nth) => {
      const { length } = rowsWhere(column, (box) => box[phase].isSent);
      return length === 0 ? "" : write("soft", top + 9 + 16 * nth, 12, formatCount(length, phase));
    })
    .join("");
}

function drawCell({ prepare, commit, isNew }: PbftBox, frame: Frame, { column }: Place): string {
  const look = isNew ? " latest" : column.proposed.length === 0 ? " reserved" : "";
  const closed = prepare.isClosed
    ? frame
    : { ...frame, x: frame.x + frame.width / 2, width: frame.width / 2 };
  return (
    rect(`cell${prepare.isClosed ? " closed" : ""}${look}`, frame) + (commit.isClosed ? hatching(closed) : "")
  );
}

/** The height of a row's marks. */
const levelOf = ({ y }: Frame, { boxHeight }: Scene): number => y + boxHeight / 2 - 2;

function drawVotes(box: PbftBox, frame: Frame, { column: { proposed }, scene }: Place): string {
  const y = levelOf(frame, scene);
  return phases
    .map((phase, nth) => {
      const { isSent, listeners } = box[phase];
      if (!isSent) return "";
      const x = middleOfHalf(frame, nth);
      const mark = voteMark(phase, hueIn(scene, proposed[0]!), { x, y }, Math.min(8, scene.boxHeight / 4));
      if (listeners === undefined) return mark;
      const isToAll =
        listeners.length > 1 && listeners.length === scene.sheet.rows.filter(({ isLiar }) => !isLiar).length;
      const words = isToAll ? "to all" : namesWithin(frame.width / 2 - 2, "to", listeners, scene.sheet);
      return mark + centred("", { x, y: frame.y + frame.height - 11 }, 11, words);
    })
    .join("");
}

function drawOffer(
  { offer, prepare }: PbftBox,
  frame: Frame,
  { column: { proposed }, scene }: Place,
): string {
  if (offer === undefined) return "";
  const { step, refusedBy } = offer;
  const x = prepare.isSent ? middleOfHalf(frame, 1) : frame.x + frame.width / 2;
  const at = { x, y: frame.y + frame.height / 2 };
  if (refusedBy !== undefined)
    return ["refused", `by line ${refusedBy}`]
      .map((words, nth) => centred("wrong halo", { x, y: at.y - 7 + 14 * nth }, 12, words))
      .join("");
  if (step === "prePrepare") return token("sent", proposed[0]!, hueIn(scene, proposed[0]!), at, 90);
  return step === "timeout"
    ? wordPill("sent", "time out", at, 90)
    : wordPill("sent", nameOfPhase("commit", scene.sheet), at, Math.min(90, frame.width / 2 - 7));
}

/** Boxes whose rings have the same words share one ring. */
function drawRings({ sheet, shown, frameOf, width }: PbftScene): string {
  const boxes = shown.flatMap((column) =>
    sheet.columns[column]!.boxes.flatMap(({ ring }, row) =>
      ring ? { ...frameOf(row, column), ...ring } : [],
    ),
  );
  return [...Map.groupBy(boxes, ({ text }) => text)]
    .map(([text, frames]) => {
      const [{ x, y }, last] = [frames[0]!, frames.at(-1)!];
      const frame = { x, y, width: last.x + last.width - x, height: last.y + last.height + 4 - y };
      return outlined("ring", frame, text, width);
    })
    .join("");
}

function drawCertificate(
  { promise, certificate }: PbftBox,
  frame: Frame,
  { row, index, scene }: Place,
): string {
  const source = promise?.reports ?? -1;
  if (certificate === undefined || source >= index || !scene.shown.includes(source)) return "";
  const from = { x: middleOfHalf(scene.frameOf(row, source), 1), y: levelOf(frame, scene) };
  // The line must not seem to start at a vote that it only passes.
  const drop = scene.shown.some((other) => source < other && other < index) ? scene.boxHeight / 2 - 2 : 0;
  return certificateLine(
    certificate,
    hueIn(scene, scene.sheet.columns[source]!.proposed[0]!),
    from,
    frame.x - 5,
    drop,
  );
}

function drawBrokenRule(box: PbftBox, frame: Frame, { column, scene }: Place): string {
  const rule = mainRuleOf(box);
  return rule === undefined
    ? ""
    : outlined("breach", frame, scene.isTight ? "" : ruleLabel(rule, column), scene.width);
}

const drawViewChange = ({ promise }: PbftBox, frame: Frame, { scene }: Place): string =>
  promise === undefined
    ? ""
    : bar(promise.isCounted, { x: frame.x + 1, y: levelOf(frame, scene) }, scene.boxHeight - 12);
