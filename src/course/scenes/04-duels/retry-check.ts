/** The check of the learner's rule for who may retry after a nack. */
import type { Model } from "../../../engine/check/index.ts";
import type { Trace } from "../../../engine/sim/index.ts";
import { show, voteSheet } from "../../../figures/index.ts";
import type { NodeId } from "../../../protocols/core/index.ts";
import { duelModel, type SingleDecree } from "../../../protocols/single-decree/index.ts";
import { playIn, verify, type Counterexample, type VerificationResult } from "../../../tools/verify/index.ts";
import { bandra, kurla } from "../../scenarios/wards.ts";
import { print } from "../output.ts";

type Paxos = SingleDecree<string>;
type RetryRule = (self: NodeId, alive: readonly NodeId[]) => boolean;

/** A situation in which the rule must lead to a decision. */
interface Day {
  readonly name: string;
  readonly crashing: readonly NodeId[];
  /** Whether the acceptor starts with a promise to a third proposer. */
  readonly isPreempted?: true;
}

const days: readonly Day[] = [
  { name: "Both stay up", crashing: [] },
  { name: "Kurla crashes", crashing: [kurla] },
  { name: "Bandra crashes", crashing: [bandra] },
  { name: "A third proposer has pre-empted both and crashed", crashing: [], isPreempted: true },
];

const acceptor = 2;
const aliveOn = ({ crashing }: Day): readonly NodeId[] =>
  [bandra, kurla].filter((node) => !crashing.includes(node));

/**
 * Runs the model checker on the rule, and explains the first run that never decides.
 *
 * @returns the endless duel that it has drawn, if any.
 */
export async function checkRetryRule(mayRetry: RetryRule): Promise<Trace<Paxos> | null> {
  for (const day of days) {
    const model = duelOn(day, mayRetry);
    const result = await verify(model);
    if (result.outcome.kind !== "held") return explainFailure(day, model, result);
  }
  print("Every run decides.");
  return null;
}

function duelOn(day: Day, mayRetry: RetryRule): Model<Paxos> {
  // With "too short", a timer may fire at any moment, even while messages are in flight.
  const twoProposers = duelModel({ timeouts: "too short", rounds: 3 });
  const { protocol } = twoProposers;
  const { crashing, isPreempted } = day;
  const alive = aliveOn(day);
  // The node that crashes starts with the higher ballot, so that it can pre-empt the other first.
  const initial: typeof protocol.initial = (node) => {
    const state = protocol.initial(node);
    if (isPreempted && node === acceptor)
      return { ...state, acceptor: { ...state.acceptor, promised: { round: 1, node: 3 } } };
    return crashing.includes(node)
      ? { ...state, proposer: { ...state.proposer, highest: { round: 1, node } } }
      : state;
  };
  // A proposer sets its retry timer only after a nack, and only if `mayRetry` allows it to.
  const step: typeof protocol.step = (state, input, context) => {
    const next = protocol.step(state, input, context);
    const isNack = input.kind === "message" && input.message.kind === "nack";
    if (isNack && alive.includes(context.self) && mayRetry(context.self, alive)) return next;
    return { ...next, effects: next.effects.filter(({ kind }) => kind !== "set-timer") };
  };
  return {
    ...twoProposers,
    protocol: { ...protocol, initial, step },
    ...(crashing.length > 0 && { crashes: { most: 1, nodes: crashing } }),
  };
}

function explainFailure(
  day: Day,
  model: Model<Paxos>,
  result: VerificationResult<Paxos>,
): Trace<Paxos> | null {
  const { counterexample } = result;
  if (counterexample === null) {
    show(result);
    return null;
  }
  print(`${day.name}, and this run never decides.`);
  if (counterexample.loop === undefined) {
    const refused = aliveOn(day)
      .map((node) => counterexample.run.trace.names[node])
      .join(" or ");
    print(`Your rule does not let ${refused} retry after a nack, so nobody is left to propose.`);
    return null;
  }
  print("Your rule lets both retry, so each pre-empts the other, and the same two refusals repeat forever.");
  const trace = withMorePasses(model, counterexample);
  show(voteSheet(trace, { title: "How the endless duel begins, with a single acceptor" }));
  return trace;
}

/** Replays a run that ends in a cycle, and then three more passes, each with higher rounds. */
function withMorePasses(model: Model<Paxos>, { script, loop }: Counterexample<Paxos>): Trace<Paxos> {
  const cycle = JSON.stringify(script.slice(loop!.from));
  const passes = [1, 2, 3].flatMap((pass): typeof script =>
    JSON.parse(cycle, (key, value) => (key === "round" ? value + pass * loop!.rise! : value)),
  );
  const { trace, impossible } = playIn(model, [...script, ...passes]);
  if (impossible !== null) throw new Error(impossible);
  return trace;
}
