import { majority, nodes, type NodeId, type Random } from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";

/** What a student writes into the boxes below one table, in a normal form that can be compared as text. */
export type Answer = readonly string[];

/** The random choices of a run, which the climb records and changes. */
export interface Choices extends Pick<Random, "integer" | "chance" | "pick" | "shuffle"> {
  /** Starts a new group of choices, so that a change in one round of the run leaves those of later rounds alone. */
  nextRound(): void;
}

export interface Misconception<Table, Aim> {
  /** What a student who holds it answers. */
  readonly answer: (table: Table) => Answer;
  /** Whether some table with this aim defeats it. Default: true. */
  readonly canFail?: (aim: Aim) => boolean;
}

/** A kind of question. A question shows one or two tables, each taken from a run. */
export interface Kind<Table, Aim> {
  readonly title: string;
  readonly introduction: string;
  /** The sentences of `notation` that the question needs. A paper prints each of them once. */
  readonly notation: readonly string[];
  /** An upper bound on the printed height in millimetres, by which a paper is divided into pages. */
  readonly height: number;
  /** With two, the misconceptions are dealt between them. A table that had to defeat them all would give its answer away. */
  readonly tables: 1 | 2;
  /** Draws what a table's answer is to be like. Otherwise the climb would mostly end at the answer that is easiest to reach. */
  readonly aim: (random: Random) => Aim;
  readonly draw: (choices: Choices) => Table;
  /** The conditions that a table must meet, including its aim. The climb counts those that are false. */
  readonly goals: (table: Table, answer: Answer, aim: Aim) => readonly boolean[];
  /** The answer according to the course's implementation. */
  readonly key: (table: Table) => Answer;
  /** The answer according to a rule that shares no code with that implementation. */
  readonly rule: (table: Table) => Answer;
  /** For each box, one sentence of HTML that justifies its answer with facts from the table. */
  readonly reasons: (table: Table) => readonly string[];
  readonly misconceptions: Readonly<Record<string, Misconception<Table, Aim>>>;
  /** Equal for tables that differ only in the names of nodes and values and in the sizes of ballots. */
  readonly form: (table: Table) => string;
  readonly html: (table: Table) => string;
  /** What each box asks for. */
  readonly prompts: (table: Table) => readonly string[];
}

export const five = nodes(5);
export const quorums = majority(five);
export const nameOf = (node: NodeId): string => `S${node + 1}`;
export const namesOf = (members: readonly NodeId[]): string => formatList(members.map(nameOf));

/** Where the papers write things differently from the lessons. */
export const notation = {
  nodes: "S1 to S5 are the names of five nodes, any three of which are a quorum.",
  ballots:
    "A ballot is written as a plain number instead of <i>round</i>:<i>node</i>. A larger number is a higher ballot, and no two proposers use the same one.",
  values: "A single capital letter is a value or a command.",
};

/** A set of names or values, as it appears in an answer. */
export const setOf = (items: readonly (string | number)[]): string =>
  [...new Set(items.map(String))].sort().join(", ");

export function count<T>(items: readonly T[], test: (item: T, index: number) => boolean): number {
  let found = 0;
  for (let index = 0; index < items.length; index++) if (test(items[index]!, index)) found++;
  return found;
}

/** The first item with the highest score. */
export const maxBy = <T>(items: readonly T[], score: (item: T) => number): T =>
  items.reduce((best, item) => (score(item) > score(best) ? item : best));

/** Replaces each name by the position at which it first occurs. */
export const renamed = (names: readonly unknown[]): readonly number[] =>
  names.map((name) => names.indexOf(name));

/** The rank of a number among some others. */
export const rankIn = (numbers: readonly number[], number: number): number =>
  new Set(numbers.filter((other) => other < number)).size;

type Row = readonly [heading: string, ...cells: (string | number)[]];

/** An HTML table whose first row and first column are headings. Its contents are generated, and need no escaping. */
export function grid(head: Row, rows: readonly Row[]): string {
  const line = ([heading, ...cells]: Row, tag: string): string =>
    `<tr><th>${heading}</th>${cells.map((cell) => `<${tag}>${cell}</${tag}>`).join("")}</tr>`;
  return `<table>${line(head, "th")}${rows.map((row) => line(row, "td")).join("")}</table>`;
}
