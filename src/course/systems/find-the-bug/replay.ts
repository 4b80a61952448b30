import {
  formatBallot,
  inWords,
  type NodeId,
  type Script,
  type ScriptAction,
} from "../../../protocols/core/index.ts";
import type { Tallies } from "../../../protocols/properties/index.ts";
import { singleDecreePhrases } from "../../../protocols/single-decree/index.ts";
import { apply, initialOutcome, type SystemState } from "../../../engine/check/index.ts";
import { play, tell } from "../../../engine/sim/index.ts";
import { formatList } from "../../../text/index.ts";
import { quorums, suspects, type Suspect, type SuspectName, type V } from "./suspects.ts";

/** What came of a schedule. */
export interface Replay {
  readonly suspect: SuspectName;
  /** The steps that were taken. */
  readonly script: Script<V>;
  /** The property that the last step broke, and how; null if all is well. The steps after it do not count. */
  readonly broken: { readonly property: string; readonly problem: string } | null;
  /** Why the next line could not be played, in one sentence; null if all could. */
  readonly impossible: string | null;
  readonly state: SystemState<V>;
  /** The plans that a majority has accepted at one ballot, in the order of the ballots. */
  readonly chosen: readonly string[];
  /** What can happen next, as lines for a schedule. */
  readonly next: readonly string[];
}

/** A schedule with more steps is not played to its end. Twenty are enough for each suspect. */
const mostSteps = 500;

/** Plays a schedule on one of the suspects, as far as it is possible or until a property breaks. */
export function replay(name: SuspectName, schedule: string): Replay {
  const suspect = suspects[name];
  const { model } = suspect;
  let { state } = initialOutcome(model);
  const script: ScriptAction<V>[] = [];
  const result = (ending: Partial<Pick<Replay, "broken" | "impossible">>): Replay => {
    const possible = possibleIn(suspect, state);
    const next = possible.map((action) => formatStep(action, model.nodes, possible));
    const chosen = chosenIn(suspect, state);
    return { suspect: name, script, broken: null, impossible: null, state, chosen, next, ...ending };
  };
  for (const [index, line] of linesOf(schedule).entries()) {
    if (index === mostSteps) return result({ impossible: `The schedule has more than ${mostSteps} steps.` });
    try {
      const action = actionFor(parseStep(line, model.nodes), suspect, state);
      const outcome = apply(model, state, action);
      state = outcome.state;
      script.push(action);
      if (outcome.broken !== null) return result({ broken: outcome.broken });
    } catch (error) {
      if (!(error instanceof StepError)) throw error;
      return result({ impossible: `Step ${index + 1}, “${line}”: ${error.message}.` });
    }
  }
  return result({});
}

/** The property that no two plans are chosen has counted the votes. */
function chosenIn({ model }: Suspect, { memories }: SystemState<V>): readonly string[] {
  const votes = memories[model.properties!.findIndex(({ name }) => name === "at most one value is chosen")];
  const chosen = (votes as Tallies).filter(({ voters }) => quorums.isPhase2Quorum(voters));
  return chosen.map(({ value }) => value as string);
}

/** All that can happen, also what changes nothing. */
function possibleIn({ model }: Suspect, state: SystemState<V>): readonly ScriptAction<V>[] {
  const wards = state.nodes.flatMap(({ isUp, timers }, node): readonly ScriptAction<V>[] => {
    if (!isUp) return [{ kind: "restart", node, disk: "kept" }];
    const mayCrash =
      state.faultsLeft.crashes > 0 &&
      model.listeners?.includes(node) !== true &&
      model.crashes?.nodes?.includes(node) !== false;
    return [
      ...timers.map((timer) => ({ kind: "timer" as const, node, timer })),
      ...(mayCrash ? [{ kind: "crash" as const, node }] : []),
    ];
  });
  return [
    ...state.requestsLeft
      .filter(({ node }) => state.nodes[node]!.isUp)
      .map((request) => ({ kind: "request" as const, ...request })),
    ...state.inFlight
      .filter(({ to }) => state.nodes[to]!.isUp)
      .map((envelope) => ({ kind: "deliver" as const, ...envelope })),
    ...wards,
  ];
}

/** The action that a step means. @throws StepError if it is not possible, with the reason. */
function actionFor(step: Step, suspect: Suspect, state: SystemState<V>): ScriptAction<V> {
  const possible = possibleIn(suspect, state);
  const found = possible.filter((action) => isMeant(step, action));
  const [action, ...others] = found;
  if (action === undefined) throw new StepError(whyNot(step, suspect, state));
  if (others.length > 0) {
    const { nodes } = suspect.model;
    const lines = found.map((one) => `“${formatStep(one, nodes)}”`);
    throw new StepError(`there are several such messages: write ${lines.join(" or ")}`);
  }
  return action;
}

function isMeant(step: Step, action: ScriptAction<V>): boolean {
  if (step.kind !== "deliver") {
    const kind = step.kind === "ask" ? "request" : step.kind;
    return action.kind === kind && action.node === step.ward;
  }
  return (
    action.kind === "deliver" &&
    action.from === step.from &&
    action.to === step.to &&
    action.message.kind === step.message &&
    (step.ballot === null || formatBallot(action.message.ballot) === step.ballot)
  );
}

function whyNot(step: Step, { model }: Suspect, state: SystemState<V>): string {
  const name = (node: number): string => model.nodes[node]!;
  const isDown = (node: number): boolean => !state.nodes[node]!.isUp;
  if (step.kind === "deliver") {
    const { from, to } = step;
    if (isDown(to)) return `${name(to)} is down`;
    const coming = state.inFlight.filter((envelope) => envelope.from === from && envelope.to === to);
    const words = coming.map(({ message }) => `${message.kind} ${formatBallot(message.ballot)}`);
    return `no such message is on its way; from ${name(from)} to ${name(to)} there is ${words.join(", ") || "nothing"}`;
  }
  const ward = name(step.ward);
  if (step.kind === "restart") return `${ward} is not down`;
  if (isDown(step.ward)) return `${ward} is down`;
  if (model.listeners?.includes(step.ward) === true) return `${ward} only listens`;
  switch (step.kind) {
    case "ask":
      return `${ward} has been asked already`;
    case "timer":
      return `no timer runs at ${ward}`;
    case "crash": {
      const most = model.crashes?.most ?? 0;
      return most === 0 ? "nobody crashes in this run" : "only one ward may crash, and only once";
    }
  }
}

/** What happened, what each ward knows, and what can happen next. */
export function replayText(replay: Replay): string {
  const { suspect, script, broken, impossible, next } = replay;
  const { protocol, nodes } = suspects[suspect].model;
  const story = tell(play({ protocol, nodes, script }).trace, singleDecreePhrases);
  return [
    ...story.map(({ text }, index) => `${String(index + 1).padStart(3)}. ${text}`),
    ...(story.length === 0 ? ["Nothing has happened yet."] : []),
    "",
    ...(broken === null ? [] : [`Broken: ${broken.problem}.`]),
    ...(impossible === null ? [] : [impossible]),
    ...(broken === null
      ? [...wardsIn(replay), "", "What can happen next:", ...next.map((line) => `  ${line}`)]
      : []),
  ].join("\n");
}

function wardsIn({ suspect, state }: Replay): readonly string[] {
  const { nodes, listeners = [] } = suspects[suspect].model;
  return state.nodes.flatMap(({ isUp, state: known }, node) => {
    if (listeners.includes(node)) return [];
    if (!isUp || known === null) return [`${nodes[node]} is down`];
    const { promised, accepted } = known.acceptor;
    return [`${nodes[node]}: promised ${formatBallot(promised)}, accepted ${inWords(accepted)}`];
  });
}

type Verb = "ask" | "timer" | "crash" | "restart";

/** A step as a person types it. */
export type Step =
  | { readonly kind: Verb; readonly ward: NodeId }
  | {
      readonly kind: "deliver";
      readonly message: string;
      /** Null if only one such message is on its way. */
      readonly ballot: string | null;
      readonly from: NodeId;
      readonly to: NodeId;
    };

/** A line of a schedule that is no step. The message is a sentence. */
class StepError extends Error {
  override readonly name = "StepError";
}

const ofWard = /^(ask|timer|crash|restart)\s+(.+)$/i;
const ofMessage = /^deliver\s+([\w]+)(?:\s+(\d+[.:]\d+))?\s+from\s+(.+?)\s+to\s+(.+)$/i;

/** The names of messages, and those of *Paxos Made Simple*'s phases. */
const messages: Readonly<Record<string, string>> = {
  prepare: "prepare",
  promise: "promise",
  accept: "accept",
  accepted: "accepted",
  nack: "nack",
  "1a": "prepare",
  "1b": "promise",
  "2a": "accept",
  "2b": "accepted",
};

/** The lines that hold a step: without empty lines, comments, and numbers or dashes at the beginning. */
function linesOf(schedule: string): readonly string[] {
  return schedule
    .split(/\r?\n/)
    .map((line) =>
      line
        .replace(/(#|\/\/).*$/, "")
        .replace(/^\s*(\d+[.):]\s|[-*•]\s)/, "")
        .trim()
        .replace(/[.,;]$/, ""),
    )
    .filter((line) => line !== "");
}

/** @throws StepError if the line is no step. */
function parseStep(line: string, names: readonly string[]): Step {
  const [, verb, ward] = ofWard.exec(line) ?? [];
  if (verb !== undefined) return { kind: verb.toLowerCase() as Verb, ward: nodeNamed(ward!, names) };
  const [, word, ballot = null, from, to] = ofMessage.exec(line) ?? [];
  if (word === undefined) {
    throw new StepError(
      "a step is “ask WARD”, “timer WARD”, “crash WARD”, “restart WARD” or “deliver MESSAGE from WARD to WARD”",
    );
  }
  const message = messages[word.toLowerCase()];
  if (message === undefined) {
    throw new StepError(
      `there is no message “${word}”; there are prepare, promise, accept, accepted and nack`,
    );
  }
  // Earlier releases wrote a ballot as 2.0, and such schedules are stored.
  return {
    kind: "deliver",
    message,
    ballot: ballot?.replace(".", ":") ?? null,
    from: nodeNamed(from!, names),
    to: nodeNamed(to!, names),
  };
}

/** A node by its name or the beginning of it, with or without "the". */
function nodeNamed(text: string, names: readonly string[]): NodeId {
  const plain = (name: string): string => name.toLowerCase().replace(/^the\s+/, "");
  const node = names.findIndex((name) => plain(name).startsWith(plain(text)));
  if (node !== -1) return node;
  throw new StepError(`there is no “${text}”; there are ${formatList(names)}`);
}

/** An action as a line that can be typed. The ballot is left out if there is no other such message. */
export function formatStep(
  action: ScriptAction<V>,
  names: readonly string[],
  others: readonly ScriptAction<V>[] = [],
): string {
  switch (action.kind) {
    case "request":
      return `ask ${names[action.node]}`;
    case "timer":
    case "crash":
    case "restart":
      return `${action.kind} ${names[action.node]}`;
    case "deliver":
    case "duplicate":
    case "drop": {
      const { from, to, message } = action;
      const isAlone =
        others.filter(
          (other) =>
            other.kind === "deliver" &&
            other.from === from &&
            other.to === to &&
            other.message.kind === message.kind,
        ).length === 1;
      const ballot = isAlone ? "" : ` ${formatBallot(message.ballot)}`;
      return `deliver ${message.kind}${ballot} from ${names[from]} to ${names[to]}`;
    }
  }
}
