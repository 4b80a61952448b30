// The models of levels 3 to 7 in release 509acf58, in which learners have saved their games.
import { withEffects } from "../../src/protocols/core/index.ts";
import {
  acceptorRole,
  proposerRole,
  singleDecreeModel,
  type Roles,
  type SingleDecree,
} from "../../src/protocols/single-decree/index.ts";
import { afterOpening, type OpeningMove, type Puzzle } from "../../src/course/levels/puzzle.ts";

type V = SingleDecree<string>;

interface Setting {
  readonly proposers?: number;
  readonly ballots?: number;
  readonly crashes?: number;
  readonly opening?: readonly OpeningMove[];
}

/** As in the lesson, an acceptor refuses by staying silent. */
function modelOf(setting: Setting, roles?: Partial<Roles<string>>): Puzzle["model"] {
  const { proposers = 2, ballots = 2, crashes = 0, opening } = setting;
  const model = singleDecreeModel({ nodes: 3, proposers, ballots, clerk: true }, roles);
  const values = ["drains", "pumps", "roads"].slice(0, proposers);
  return afterOpening<V>(
    {
      ...model,
      protocol: withEffects(model.protocol, (effect) =>
        effect.kind === "send" && effect.message.kind === "nack" ? [] : [effect],
      ),
      nodes: ["Bandra", "Kurla", "Andheri", "the learner"],
      requests: values.map((value, node) => ({ node, request: { kind: "propose", value } })),
      properties: model.properties!.filter(({ name }) => name === "at most one value is chosen"),
      crashes: { most: crashes, strikes: "between steps", nodes: [0, 1, 2] },
    },
    opening,
  );
}

const [bandra, kurla, andheri] = [0, 1, 2];

export function ignoredReports() {
  const setting: Setting = {
    opening: [
      [bandra, "request"],
      [bandra, "prepare", [bandra, kurla]],
    ],
  };
  const correct = proposerRole<string>();
  const onPromise: typeof correct.onPromise = (state, from, promise, context) =>
    correct.onPromise(state, from, { ...promise, accepted: null }, context);
  return modelOf(setting, { proposer: { ...correct, onPromise } });
}

export function brokenPromise() {
  const correct = acceptorRole<string>();
  const onAccept: typeof correct.onAccept = (state, ...input) =>
    correct.onAccept({ ...state, promised: null }, ...input);
  return modelOf({}, { acceptor: { ...correct, onAccept } });
}

export function forgottenPromise() {
  const setting: Setting = { crashes: 1 };
  const correct = acceptorRole<string>();
  const onPrepare: typeof correct.onPrepare = (...input) => {
    const { state, effects } = correct.onPrepare(...input);
    return { state, effects: effects.filter(({ kind }) => kind !== "persist") };
  };
  return modelOf(setting, { acceptor: { ...correct, onPrepare } });
}

export function oldPromises() {
  const setting: Setting = { ballots: 3 };
  const correct = proposerRole<string>();
  const onPromise: typeof correct.onPromise = (state, from, promise, context) => {
    const { ballot } = state.phase.kind === "idle" ? promise : state.phase;
    return correct.onPromise(state, from, { ...promise, ballot }, context);
  };
  return modelOf(setting, { proposer: { ...correct, onPromise } });
}

export function voteWithoutPromise() {
  const opening = [bandra, kurla].flatMap((node): OpeningMove[] => [
    [node, "request"],
    [node, "prepare", [node, andheri]],
  ]);
  const setting: Setting = { proposers: 3, ballots: 3, opening };
  const correct = acceptorRole<string>();
  const onAccept: typeof correct.onAccept = (before, ...input) => {
    const step = correct.onAccept(before, ...input);
    const state = { ...step.state, promised: before.promised };
    return {
      state,
      effects: step.effects.map((effect) =>
        effect.kind === "persist" ? { ...effect, value: state } : effect,
      ),
    };
  };
  return modelOf(setting, { acceptor: { ...correct, onAccept } });
}
