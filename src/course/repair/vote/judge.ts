/**
 * The checker's side of the game. It blames one rule at a time, by searching with the learner's rules so far and the correct ones
 * for later rounds. Those only remove runs, so a counterexample is also a run of the learner's unfinished protocol, on which it is
 * replayed before it is shown.
 */
import { sameData, type Model, type Script, type ScriptAction } from "../../../protocols/core/index.ts";
import { runOf, type BoardRun } from "../../../tools/board/index.ts";
import type { Attack, Verdict } from "../repair.ts";
import type { Table } from "../rule.ts";
import { asTaps, isViolated, replayed, turningPoint, withReplies } from "../runs.ts";
import { trialOf, type Attempts } from "./model.ts";
import { proposers, voters, type FundVote, type Proposer, type Voter } from "./protocol.ts";
import { attemptNumbers, rulesFrom } from "./rules.ts";
import { findFlaw, playQuietly, type Finding, type QuietAttempt, type States } from "./searches.ts";

type Flawed = Exclude<Finding, { readonly kind: "holds" }>;

/** Judges the last of the learner's rules. */
export function judgeVote(tables: readonly Table[]): Verdict {
  const round = tables.length;
  const found = findFlaw(round, rulesFrom(tables, round < 3 ? "missing" : "correct"));
  return found.kind === "holds" ? found : staged(found, tables);
}

function staged(found: Flawed, tables: readonly Table[]): Attack {
  const round = tables.length;
  const setting = attemptsIn(found);
  const trial = trialOf(tables, setting);
  const model = trial.modelWith(trial.line);
  const script = round < 5 ? newerVotesFirst(found.script) : found.script;
  const start = found.kind === "stuck" ? leadUp(model, script) : wholeRun(model, script, found.kind);
  const end = found.kind === "stuck" ? lastAttempt(runOf(model, start.flat()), found.quiet, round) : [];
  const taps = [...start, ...end];
  const turn = turningPoint(trial, taps, found.kind === "stuck" ? start.length : 0);
  return { kind: found.kind, setting, taps, turn };
}

/** Each proposer has at least one attempt, because the plans take their colours from the requests. */
function attemptsIn(found: Flawed): Attempts {
  const begun = found.script.flatMap((action) =>
    action.kind === "request" ? { node: action.node, ...action.request } : [],
  );
  const all = found.kind === "stuck" ? [...begun, found.quiet] : begun;
  return proposers.map((proposer) => {
    const own = all.filter(({ node }) => node === proposer).map(({ attempt }) => attempt);
    return own.length > 0 ? own : [attemptNumbers.at(-1)!];
  });
}

/** Until the last round, the first answer counts. Delivering the newer vote first gives the run that the correct rule would. */
function newerVotesFirst(script: Script<FundVote>): Script<FundVote> {
  const answerIn = (action: ScriptAction<FundVote>) =>
    action.kind === "deliver" && action.message.kind === "answer" ? action.message : undefined;
  return script.reduce((result, second) => {
    const answer = answerIn(second);
    const first = answer && result.find((action) => answerIn(action)?.attempt === answer.attempt);
    const older = first && answerIn(first)!.vote;
    if (!older || older.attempt >= (answer.vote?.attempt ?? 0)) return result;
    return result
      .filter((action) => action !== first)
      .flatMap((action) => (action === second ? [second, first] : action));
  }, script);
}

const statesOf = ({ state }: BoardRun<FundVote>): States => state.nodes.map((node) => node.state!);
const votersIn = (run: BoardRun<FundVote>): States => voters.map((node) => statesOf(run)[node]!);
const hasSigned = ({ steps }: BoardRun<FundVote>): boolean =>
  steps.some(({ outcome }) => outcome.seen.some(({ event }) => event.kind === "decide"));

/** A search does not deliver the votes to the proposers, so they are added here. */
function wholeRun(model: Model<FundVote>, script: Script<FundVote>, kind: "unsafe" | "rigged") {
  const votes = runOf(model, script).state.inFlight.flatMap(({ from, to, message }) =>
    message.kind === "vote" ? ({ kind: "deliver", from, to, message } as const) : [],
  );
  return asTaps(model, [...script, ...votes], kind === "unsafe" ? isViolated : hasSigned);
}

/** The taps that leave the voters as the script does, without any signature. */
function leadUp(model: Model<FundVote>, script: Script<FundVote>) {
  const wanted = votersIn(runOf(model, script));
  const unheard = script.filter((action) => action.kind !== "deliver" || action.message.kind !== "vote");
  return asTaps(model, unheard, (run) => !hasSigned(run) && sameData(votersIn(run), wanted));
}

/** The crashes that leave a proposer alone with two voters, and its attempt. Nobody crashes without need. */
function lastAttempt(
  run: BoardRun<FundVote>,
  quiet: QuietAttempt,
  round: number,
): readonly Script<FundVote>[] {
  const states = statesOf(run);
  const play = (changes: Partial<QuietAttempt>, from = states) =>
    playQuietly(run.model.protocol, from, { ...quiet, ...changes });
  const isHopeless = voters.every(
    (_, at) => play({ reached: [...voters.slice(at), ...voters.slice(0, at)] }).signed === null,
  );
  const lastVote = (node: number): number => (states[node] as Voter).vote?.attempt ?? 0;
  const pair = round < 5 ? quiet.reached.toSorted((a, b) => lastVote(b) - lastVote(a)) : quiet.reached;
  const reached = isHopeless ? voters : pair;
  const { script, states: after, signed } = play({ reached });
  const rival = proposers.find((node) => node !== quiet.node)!;
  const own = script.filter((action) => action.kind !== "deliver" || action.from === quiet.node);
  const inFlight = run.state.inFlight.flatMap(({ from, to, message }) =>
    from === rival && reached.includes(to) ? ({ kind: "deliver", from, to, message } as const) : [],
  );
  // The rival could finish its last attempt, or begin another.
  const couldHelp =
    (states[rival] as Proposer).attempt > 0 &&
    (hasSigned(replayed(run, withReplies(run, [...own, ...inFlight]).flat())!) ||
      play({ node: rival, attempt: quiet.attempt + 1, reached }, after).signed !== null);
  const crashed = [...voters.filter((node) => !reached.includes(node)), ...(couldHelp ? [rival] : [])];
  const actions = [...crashed.map((node) => ({ kind: "crash", node }) as const), ...own];
  const taps = withReplies(run, actions);
  const end = replayed(run, taps.flat());
  if (signed !== null || end === null || hasSigned(end))
    throw new Error(`The stuck run does not replay: ${JSON.stringify(actions)}`);
  return taps;
}
