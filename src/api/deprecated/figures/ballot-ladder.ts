import { formatBallot } from "../../../protocols/core/index.ts";
import type { TimelineFigure } from "../../../figures/figure.ts";
import { displayable } from "../../../figures/mime.ts";
import { drawHeading, drawPage } from "../../../figures/space-time/canvas.ts";
import { narrowWidth } from "../../../figures/space-time/layout.ts";
import { element, fitText, group, line, text, tip } from "../../../figures/space-time/svg.ts";
import { ladderStyle } from "../../../figures/styles.ts";
import { abbreviateList } from "../../../figures/words.ts";

/** One ballot of a ladder. Nodes are identified by name, and `by` is the proposer. */
export interface LadderBallot {
  readonly by: string;
  /** The value that the proposer would propose if it were free to choose. */
  readonly wants: string;
  /** The acceptors that promised this ballot, and so reported their earlier votes. */
  readonly answers: readonly string[];
  /** The acceptors that voted in this ballot. Default: none. */
  readonly votes?: readonly string[];
}

/** A ballot together with the value that its proposer had to propose. */
interface Rung extends Required<LadderBallot> {
  readonly name: string;
  readonly value: string;
  /** The highest-ballot vote reported in phase 1: its acceptor and the index of its ballot. Null if there is none. */
  readonly report: { readonly acceptor: string; readonly ballot: number } | null;
  readonly isChosen: boolean;
}

/**
 * Draws Paxos ballots as rows, oldest first, with a column for each acceptor. Each proposer adopts the value of the
 * highest-ballot vote reported to it, which shows why no other value can be chosen once one has been.
 *
 * @throws RangeError if a ballot refers to an unknown node, or was not promised by a majority.
 */
export function ballotLadder(
  acceptors: readonly string[],
  ballots: readonly LadderBallot[],
  { title = "Promises and votes in each ballot" }: { readonly title?: string } = {},
): TimelineFigure {
  const rungs = buildRungs(acceptors, ballots);
  const lines = rungs.map((rung) => `${rung.name}: ${describeRung(rung)}`);
  const alt = lines.join(" ");
  const draw = (shape: LadderLayout): string => drawLadder(title, alt, acceptors, rungs, shape);
  return displayable(
    { kind: "timeline", title, alt, svg: draw(wide), text: [title, ...lines].join("\n") },
    () => draw(narrow),
  );
}

function buildRungs(acceptors: readonly string[], ballots: readonly LadderBallot[]): readonly Rung[] {
  const rungs: Rung[] = [];
  for (const [index, { by, wants, answers, votes = [] }] of ballots.entries()) {
    const unknownNode = [by, ...answers, ...votes].find((acceptor) => !acceptors.includes(acceptor));
    if (unknownNode !== undefined)
      throw new RangeError(`Unknown node ${unknownNode}. The nodes are ${acceptors.join(", ")}.`);
    if (2 * new Set(answers).size <= acceptors.length) {
      throw new RangeError(`A ballot needs promises from a majority, but ${by}’s has ${answers.length}.`);
    }
    const ballot = rungs.findLastIndex((earlier) =>
      earlier.votes.some((acceptor) => answers.includes(acceptor)),
    );
    const acceptor = rungs[ballot]?.votes.find((voter) => answers.includes(voter));
    rungs.push({
      by,
      wants,
      answers,
      votes,
      name: formatBallot({ round: index + 1, node: acceptors.indexOf(by) }),
      value: rungs[ballot]?.value ?? wants,
      report: acceptor === undefined ? null : { acceptor, ballot },
      isChosen: 2 * new Set(votes).size > acceptors.length,
    });
  }
  return rungs;
}

function describeRung({ by, wants, value, answers, report, votes, isChosen }: Rung): string {
  const why =
    report === null
      ? `${by} proposes ${value}, because no acceptor reports a vote.`
      : `${by} wants ${wants} but must propose ${value}, which ${report.acceptor} reported.`;
  const voted =
    votes.length === 0 ? "" : ` ${abbreviateList(votes)} voted${isChosen ? `: ${value} chosen` : ""}.`;
  return `${abbreviateList(answers)} promised. ${why}${voted}`;
}

/** The margins beside the acceptors' columns and the height of a rung, in pixels. */
interface LadderLayout {
  readonly left: number;
  readonly right: number;
  readonly rowHeight: number;
  /** The total width of the columns. Default: 76 pixels each. */
  readonly middle?: number;
  /** Whether labels go above each rung because there is no room for them at its sides. */
  readonly isNarrow: boolean;
}

const wide: LadderLayout = { left: 118, right: 168, rowHeight: 54, isNarrow: false };
const narrow: LadderLayout = { left: 8, right: 8, rowHeight: 74, middle: narrowWidth - 16, isNarrow: true };

const dot = (className: string, cx: number, cy: number, r: number): string =>
  element("circle", { class: className, cx, cy, r });

const legend = [
  { sample: dot("asked", 15, 0, 10), words: "promises" },
  { sample: dot("vote key", 15, 0, 6), words: "votes" },
  { sample: line("report key", 0, 0, 30, 0), words: "highest reported vote" },
];

/** A frame around the rung in which a value is chosen. */
function drawFrame(y: number, width: number, isNarrow: boolean): string {
  const [above, height] = isNarrow ? [44, 66] : [24, 48];
  return element("rect", { class: "round", x: 8, y: y - above, width: width - 16, height, rx: 6 });
}

function drawLadder(
  title: string,
  alt: string,
  acceptors: readonly string[],
  rungs: readonly Rung[],
  { left, right, rowHeight, middle = 76 * acceptors.length, isNarrow }: LadderLayout,
): string {
  const width = left + middle + right;
  const columnWidth = middle / acceptors.length;
  const values = [...new Set(rungs.flatMap(({ wants }) => wants))];
  const colourOf = (value: string): string => `value${values.indexOf(value) % 4}`;

  const heading = drawHeading({ title, subtitle: undefined, legend }, width);
  const x = (acceptor: string): number => left + (acceptors.indexOf(acceptor) + 0.5) * columnWidth;
  const y = (row: number): number => heading.bottom + (isNarrow ? 82 : 62) + row * rowHeight;
  const names = acceptors.map((acceptor) => text("ward-name", x(acceptor), heading.bottom + 24, acceptor));
  const reports = rungs.flatMap(({ report, value }, row) =>
    report === null
      ? []
      : [line(`report ${colourOf(value)}`, x(report.acceptor), y(report.ballot), x(report.acceptor), y(row))],
  );
  const proposed = ({ isChosen, value }: Rung, x: number, y: number, maxWidth: number): string =>
    text(
      `proposed ${colourOf(value)}${isNarrow ? " halo" : ""}`,
      x,
      y,
      fitText(`${isChosen ? "chosen: " : "must propose "}${value}`, 12, maxWidth),
    );
  const wanted = ({ name, wants }: Rung, y: number): readonly string[] =>
    isNarrow
      ? [text("head-name halo", 16, y - 26, `${name} wants ${wants}`)]
      : [
          text("name", left - 14, y - 8, name),
          text("note", left - 14, y + 9, fitText(`wants ${wants}`, 11, left - 20)),
        ];
  const rows = rungs.map((rung, row) =>
    group("", [
      tip(describeRung(rung)),
      rung.isChosen ? drawFrame(y(row), width, isNarrow) : "",
      ...wanted(rung, y(row)),
      ...acceptors.map((acceptor) =>
        group(colourOf(rung.value), [
          dot("nobody", x(acceptor), y(row), 2),
          rung.answers.includes(acceptor) ? dot("asked", x(acceptor), y(row), 14) : "",
          rung.votes.includes(acceptor) ? dot("vote", x(acceptor), y(row), 8) : "",
        ]),
      ),
      isNarrow
        ? proposed(rung, width / 2, y(row) - 26, width / 2 - 12)
        : proposed(rung, width - right + 10, y(row) + 4, right - 20),
    ]),
  );
  return drawPage({
    title,
    alt,
    width,
    height: y(rungs.length - 1) + 40,
    style: ladderStyle,
    content: [heading.svg, ...names, ...reports, ...rows],
  });
}
