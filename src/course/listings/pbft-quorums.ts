/** The two attacks that work if PBFT's quorums need not have a correct replica in common. */
import { nodes, type NodeId } from "../../protocols/core/index.ts";
import { formatCount } from "../../text/index.ts";
import { Replicas, request, type Habits } from "./pbft-runs.ts";

/** Each attack returns its run, with the words that follow "Found with". */
type Attack = (habits: Habits, n: number) => { readonly run: Replicas; readonly name: string };

const clusterIn = ({ correct, liars }: Replicas): string =>
  `${formatCount(correct.length + liars.length, "replica")} and ${formatCount(liars.length, "liar")}`;

/** A lying primary gives each half of the correct replicas its own request. */
const equivocation: Attack = (habits, n) => {
  const run = new Replicas(habits, n, nodes(n).slice(0, Math.floor((n - 1) / 3)));
  const half = Math.floor(run.correct.length / 2);
  const sides = { drains: run.correct.slice(0, half), pumps: run.correct.slice(half) };
  for (const [value, side] of run.liars.length === 0 || habits.changed.includes("prePrepare")
    ? []
    : Object.entries(sides)) {
    for (const to of side) run.supply(0, to, { kind: "prePrepare", view: 0, value, reports: [] });
    for (const kind of ["prepare", "commit"]) run.pass(kind, side, side, { view: 0, value });
  }
  return {
    run,
    name: `${clusterIn(run)}, where two quorums of prepares need not have a correct replica in common`,
  };
};

/** As few replicas as possible get a certificate, one of them executes, and the next primary hears only from the others. */
const forgetting: Attack = (habits, n) => {
  const run = new Replicas(habits, n);
  const { correct } = run;
  const [executor, primary] = [correct.at(-1)!, 1 % n];
  const holders: NodeId[] = [];
  run.request(0, request("drains"));
  run.pass("prePrepare", [0], correct);
  for (const holder of new Set([...correct.toReversed().filter((node) => node !== primary), primary])) {
    if (run.decisions.length > 0) break;
    holders.push(holder);
    run.pass("prepare", correct, [holder], { view: 0, value: "drains" });
    run.pass("commit", holders, [executor], holder === executor ? { view: 0, value: "drains" } : undefined);
  }
  run.lose();
  for (const node of correct) run.timer(node, "timeout");
  const others = correct.filter((node) => !holders.includes(node));
  run.pass("viewChange", others, [primary], { view: 1, certificate: null });
  run.request(primary, request("pumps"));
  run.pass("prePrepare", [primary], correct);
  for (const kind of ["prepare", "commit"]) run.pass(kind, correct, correct, { view: 1, value: "pumps" });
  return {
    run,
    name: `${clusterIn(run)}, where a quorum of commits and one of view-changes need not have a correct replica in common`,
  };
};

export const quorumAttacks = [equivocation, forgetting];
