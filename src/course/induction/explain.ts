/** Puts a judgement into words, and its state into a table of ballots. */
import { formatCount, formatList } from "../../text/index.ts";
import type { Judgement } from "./judge.ts";
import { values, type State, type StateSpace } from "./states.ts";
import { applyStep, type Step } from "./steps.ts";

/** The parts of a verdict, in the order in which they are shown. */
export interface Explanation {
  readonly title: string;
  readonly lead: string;
  readonly run?: readonly string[];
  readonly table?: BallotTable;
  readonly conclusion?: string;
}

/** The first cell of each row is its heading. */
export interface BallotTable {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly TableCell[])[];
}

export interface TableCell {
  readonly text: string;
  /** What the next step writes here, if it changes the cell. */
  readonly next?: string;
}

export function explain(space: StateSpace, judgement: Judgement): Explanation {
  switch (judgement.kind) {
    case "inductive":
      return {
        title: "The invariant is inductive",
        lead: "Your clauses and agreement hold in the initial state, and every step preserves them.",
        conclusion: `This covers ${describeBounds(space)}. It proves nothing about larger systems.`,
      };
    case "not inductive":
      return {
        title: "True, but not inductive",
        lead: "All clauses hold in this state, until the step marked with → is taken:",
        table: ballotTable(space, judgement.state, applyStep(judgement.state, judgement.step)),
        conclusion:
          `${describeStep(space, judgement.step)}, which breaks “${judgement.clause}”. ` +
          "No run reaches the state before this step, so strengthen the invariant to exclude it.",
      };
    case "false": {
      const title = `The clause “${judgement.clause}” is false`;
      const conclusion =
        "An invariant must hold in every reachable state, so weaken the clause to allow this one.";
      if (judgement.run.length === 0)
        return {
          title,
          lead: "It fails in the initial state, before any promise, proposal or vote.",
          conclusion,
        };
      const run = judgement.run.map((step) => `${describeStep(space, step)}.`);
      const table = ballotTable(space, judgement.state);
      return { title, lead: "It fails after this run of correct Paxos:", run, table, conclusion };
    }
    case "invalid":
      return { title: "The invariant cannot be checked", lead: judgement.problem };
    case "not decided":
      return {
        title: "Not decided: too many states to try",
        lead:
          "The clauses are evaluated in order, and the search branches on everything that they read. " +
          "Put the clauses that exclude the most states first, and let each one return as soon as its result is known.",
      };
  }
}

function describeBounds({ maxima, acceptors, ballots }: StateSpace): string {
  const states = maxima.reduce((product, max) => product * (max + 1), 1);
  return `all ${formatCount(states, "state")} of ${acceptors.length} acceptors, ${ballots.length} ballots and ${values.length} values, with majority quorums`;
}

function describeStep({ names }: StateSpace, step: Step): string {
  switch (step.kind) {
    case "promise":
      return `${names[step.acceptor]} promises ballot ${step.ballot}`;
    case "propose":
      return `The proposer of ballot ${step.ballot} hears from ${formatList(step.quorum.map((one) => names[one]!))}, and proposes ${values[step.value]}`;
    case "vote":
      return `${names[step.acceptor]} votes for ${values[step.value]} at ballot ${step.ballot}`;
  }
}

function ballotTable(space: StateSpace, state: State, after = state): BallotTable {
  const nextRows = rowsOf(space, after);
  return {
    columns: ["ballot", ...space.ballots.map(String), "promised"],
    rows: rowsOf(space, state).map((texts, row) =>
      texts.map((text, column) => {
        const next = nextRows[row]![column]!;
        return next === text ? { text } : { text, next };
      }),
    ),
  };
}

function rowsOf(space: StateSpace, state: State): readonly (readonly string[])[] {
  const proposals = space.ballots.map((ballot) =>
    values.filter((_, value) => state[space.proposalField(ballot, value)] === 1).join(", "),
  );
  return [
    ["proposed", ...proposals, ""],
    ...space.names.map((name, acceptor) => [
      name,
      ...space.ballots.map((ballot) => values[state[space.voteField(acceptor, ballot)]! - 1] ?? ""),
      String(state[space.promiseField(acceptor)]),
    ]),
  ];
}
