/**
 * Judges a rule of Raft. A level's own model is too small for that: it passes a rule that ignores the length of a log, and every
 * rule that refuses too much. So progress is tested first, and the rule's table then chooses further models to search.
 */
import type { NodeId, ProtocolTypes, Script } from "../../../protocols/core/index.ts";
import { lastIndex, type Position, type ServerState } from "../../../protocols/raft/index.ts";
import { choicesIn, attempt, runOf, take, type BoardRun } from "../../../tools/board/index.ts";
import type { Attack, Verdict } from "../repair.ts";
import { boldInputs, lineOf, type Table } from "../rule.ts";
import { asTaps, isViolated, search, turningPoint, withReplies } from "../runs.ts";
import { electionRestriction, levelRepairs, logPairs, type RaftRepair, type RaftSetting } from "./repairs.ts";

type Run = BoardRun<ProtocolTypes>;

const [bandra, kurla, andheri] = [0, 1, 2];

interface Trials {
  /** Situations in which Bandra and Kurla must make progress without Andheri. */
  readonly quiet: readonly RaftSetting[];
  readonly hasProgressed: (server: ServerState) => boolean;
  /** The inputs whose models are always searched: the level's own, and a second one. */
  readonly always: readonly (readonly unknown[])[];
  /** A model in which granting this input can lose a committed entry; null if there is none. */
  trapFor(input: never): RaftSetting | null;
}

const repeated = (term: number, count: number): readonly number[] =>
  Array.from({ length: count }, () => term);
const logTo = ({ term, index }: Position): readonly number[] => repeated(term, index);

const elections: Trials = {
  quiet: logPairs.map(([one, other]) => ({
    logs: [logTo(one), logTo(other), []],
    term: other.term,
    candidates: [bandra, kurla],
  })),
  hasProgressed: ({ role }) => role.kind === "leader",
  always: [
    [
      { term: 1, index: 2 },
      { term: 2, index: 1 },
    ],
    [
      { term: 1, index: 1 },
      { term: 1, index: 2 },
    ],
  ],
  // Kurla is elected and commits the voter's last entry with Andheri. Bandra then stands with the candidate's log.
  trapFor([candidate, voter]: readonly [Position, Position]) {
    const isSameTerm = candidate.term === voter.term;
    const inherited = voter.term === 1 ? 0 : (isSameTerm ? candidate : voter).index - 1;
    const shared = repeated(isSameTerm || candidate.term === 0 ? voter.term - 1 : candidate.term, inherited);
    return {
      logs: [isSameTerm ? shared : logTo(candidate), shared, shared],
      term: voter.term - 1,
      candidates: [kurla, bandra],
      commands: voter.index - inherited - 1,
    };
  },
};

const commits: Trials = {
  quiet: [0, 1, 2].flatMap((commands) =>
    [0, 1, 2, 3, 4].map((term) => ({ logs: [[], [], []], term, candidates: [bandra], commands })),
  ),
  hasProgressed: ({ role, replica, log }) => role.kind === "leader" && replica.lastApplied === lastIndex(log),
  always: [
    [1, 3, 1],
    [2, 4, 2],
  ],
  // Figure 8 of the Raft paper. It needs a term between the entry's and the leader's, in which Kurla wrote a rival entry.
  trapFor([term, currentTerm, index]: readonly [number, number, number]) {
    if (currentTerm - term < 2) return null;
    const shared = repeated(term, index - 1);
    return {
      logs: [[...shared, term], [...shared, currentTerm - 1], shared],
      term: currentTerm - 1,
      candidates: [bandra, kurla],
    };
  },
};

function judge(repair: RaftRepair, trials: Trials, table: Table): Verdict {
  const { rule } = repair;
  const line = lineOf(rule, table);
  const attack = (kind: Attack["kind"], setting: RaftSetting, taps: Attack["taps"]): Attack => {
    const turn = turningPoint({ rule, line, modelWith: (one) => repair.modelWith(one, setting) }, taps);
    return { kind, setting, taps, turn };
  };
  for (const quiet of trials.quiet) {
    const setting = { ...quiet, crashes: 1 };
    const taps = stuckRun(runOf(repair.modelWith(line, setting)), quiet.candidates, trials);
    if (taps !== null) return attack("stuck", setting, taps);
  }
  let states = 0;
  for (const input of [...boldInputs(rule, line), ...trials.always]) {
    const setting = trials.trapFor(input as never);
    if (setting === null) continue;
    const model = repair.modelWith(line, setting);
    const { violation, states: seen } = search(model);
    if (violation !== null) return attack("unsafe", setting, asTaps(model, violation.script, isViolated));
    states += seen;
  }
  return { kind: "holds", states };
}

/** Crashes Andheri, and lets each candidate try undisturbed. Returns the taps if none of them makes progress. */
function stuckRun(
  start: Run,
  candidates: readonly NodeId[],
  { hasProgressed }: Trials,
): Attack["taps"] | null {
  const taps: Script<ProtocolTypes>[] = [];
  let run = start;
  const play = (script: Script<ProtocolTypes>): void => {
    for (const tap of withReplies(run, script)) {
      taps.push(tap);
      run = tap.reduce(take, run);
    }
  };
  play([{ kind: "crash", node: andheri }]);
  for (const node of candidates) {
    play([{ kind: "timer", node, timer: "election" }]);
    for (let next = nextEvent(run); next !== undefined; next = nextEvent(run)) play(next);
    if (hasProgressed(run.state.nodes[node]!.state as ServerState)) return null;
  }
  return taps;
}

/** The next message between live servers, or else the next command that a leader takes. */
function nextEvent(run: Run): Script<ProtocolTypes> | undefined {
  const deliveries = run.state.inFlight.map(
    ({ from, to, message }) => ({ kind: "deliver", from, to, message }) as const,
  );
  const delivery = deliveries.find((action) => action.to !== andheri && attempt(run, action) !== null);
  if (delivery) return [delivery];
  if (run.model.requests!.length === 0) return undefined;
  return choicesIn(run).atNodes.find(({ move }) => move[0]!.kind === "request")?.move;
}

export function judgeRaft(level: number, table: Table): Verdict {
  const repair = levelRepairs[level]!;
  return judge(repair, repair === electionRestriction ? elections : commits, table);
}
