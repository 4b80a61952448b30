/** Turns a run that breaks a listing into data for the player, with the lines that ran in each step. */
import { muted, type Model } from "../../engine/check/index.ts";
import { originOf, describeViolation, describeTrace, type StepTaken } from "../../engine/sim/index.ts";
import { isFaultyState } from "../../protocols/byzantine/index.ts";
import {
  sameData,
  withEffects,
  type Property,
  type ProtocolTypes,
  type Script,
} from "../../protocols/core/index.ts";
import { capitalise, formatList } from "../../text/index.ts";
import {
  type Move,
  type Playback,
  type CodeLine,
  type Handling,
  type Listing,
  type StoredSheets,
  kindOf,
  pictureIn,
} from "../../figures/index.ts";
import { counterexamplePlaybackOf } from "../../figures/player/index.ts";
import { distinct } from "../../figures/sheet/index.ts";
import { playIn } from "../../tools/verify/index.ts";
import { logSheetsOf, pbftSheetsOf, sheetsOf } from "./attack-sheets.ts";
import type { ClassSource, ProcessClass } from "./class-source.ts";

type V = ProtocolTypes;

type Step = StepTaken<V> & { readonly isCutShort: boolean };

export interface Attack {
  readonly source: ClassSource;
  /** The line that is struck out, if any. */
  readonly without?: CodeLine | undefined;
  /** The model of the attack, for the listing or a copy of it. */
  readonly modelOf: (Class: ProcessClass) => Model<V>;
  readonly script: Script<V>;
  /** The steps of the proof, of which the first to fail is named. */
  readonly proof: (model: Model<V>) => readonly Property<V>[];
  /** For a run that violates nothing, what it shows. */
  readonly title?: string | undefined;
}

/** Returns null if the script is impossible, or has no title and violates nothing. */
export function playbackOfAttack(attack: Attack): Playback | null {
  const { source, without, modelOf, script } = attack;
  const model = withoutUnusedLies(modelOf(without ? source.copy({ without }) : source.Class), script);
  const run = muted(() => playIn(model, script));
  if (run.violation === null && (attack.title === undefined || run.impossible !== null)) return null;
  const { trace } = run;
  const liars = [...trace.names.keys()].filter((node) => isFaultyState(model.protocol.initial(node)));
  const problem = describeViolation(run)!;
  const title =
    attack.title ??
    capitalise(
      liars.length === 0
        ? `${problem}.`
        : `${formatList(liars.map((node) => trace.names[node]!))} lied, and ${problem}.`,
    );
  // The first starts happen at time 0, and only set the scene.
  const playback = counterexamplePlaybackOf(trace, { title, from: 1 });
  const spans = describeTrace(trace, undefined, "full").filter(
    ({ at, from }) => at > 0 && from < trace.events.length,
  );
  const taken = new Map<number, StepTaken<V>>();
  muted(() => originOf(trace)!.repeat({ onStep: (step) => taken.set(step.event, step) }));
  const steps = listingOf(
    attack,
    spans.map(({ from, to }) => {
      const step = taken.get(from);
      return (
        step && {
          ...step,
          isCutShort: trace.events[to]?.kind === "crash" && to - from <= step.transition.effects.length,
        }
      );
    }),
  );
  const proven = muted(() => playIn({ ...model, properties: attack.proof(model) }, script));
  const how = describeViolation(proven) === problem ? "" : `: ${describeViolation(proven)}`;
  const proofStep = proven.violation && `${capitalise(proven.violation.property)} fails${how}.`;
  const listing = { ...steps, ...(proofStep !== null && { proofStep }) };
  const { sheet, logSheet, pbftSheet } = pictureIn(model.protocol.phrases ?? {}) ?? {};
  const onSheets = (sheets: StoredSheets, values: readonly string[]): Playback => ({
    ...withoutStage(playback),
    values,
    listing: { ...listing, sheets },
  });
  if (sheet) return onSheets(sheetsOf(trace, spans, sheet), playback.values);
  if (logSheet) {
    const { sheets, values } = logSheetsOf(trace, spans, logSheet);
    return onSheets(sheets, values);
  }
  if (pbftSheet === undefined) return { ...withoutIdleMessages(playback), listing };
  const sheets = pbftSheetsOf({ ...trace, liars }, spans, pbftSheet);
  return onSheets(sheets, distinct(sheets.columns.flatMap(({ proposed }) => proposed)));
}

/** A liar sends everything that it can, and the narration should mention only what arrives. */
function withoutUnusedLies(model: Model<V>, script: Script<V>): Model<V> {
  const protocol = withEffects(model.protocol, (effect, from, state) =>
    !isFaultyState(state) || script.some((action) => sameData(action, { ...effect, kind: "deliver", from }))
      ? [effect]
      : [],
  );
  return { ...model, protocol };
}

/** The title already says how the run ends. */
const withMoves = (playback: Playback, change: (move: Move) => Move): Playback => ({
  ...playback,
  situations: playback.situations.map(({ moves }) => ({ moves: moves.map(change) })),
});

/** The messages that never arrive would crowd the others off the stage. */
function withoutIdleMessages(playback: Playback): Playback {
  const moves = playback.situations.flatMap((situation) => situation.moves);
  const arrives = (from: number | null, to: number | null, letter: number): boolean =>
    moves.some(({ lane, hears }) => lane === to && hears?.from === from && hears.letter === letter);
  return withMoves(playback, ({ sends = [], toSelf = [], ...move }) => ({
    ...move,
    sends: sends.filter(({ to, letter }) => arrives(move.lane, to, letter)),
    toSelf: toSelf.filter((letter) => arrives(move.lane, move.lane, letter)),
  }));
}

const withoutStage = (playback: Playback): Playback => ({
  ...withMoves(playback, ({ to, text, lane, kind }) => ({ to, text, lane, kind })),
  cards: [],
  letters: [],
  beginning: [],
  inFlight: [],
});

/** @param steps undefined for a fault, in which no code runs. */
function listingOf({ source, without, modelOf }: Attack, steps: readonly (Step | undefined)[]): Listing {
  let reached = new Map<string, number[]>();
  const onLine = (method: string, line: number): void =>
    void reached.set(method, [...(reached.get(method) ?? []), line]);
  const [traced, whole] = [source.copy({ without, onLine }), source.Class].map(
    (one) => modelOf(one).protocol,
  );
  const repeat = (protocol: Model<V>["protocol"], { before, input, node }: StepTaken<V>) =>
    muted(() => protocol.step(before, input, { self: node, now: 0 }));
  const handlings = steps.map((step): Handling => {
    reached = new Map();
    if (step !== undefined) repeat(traced!, step);
    const remark = remarkOn(step, source);
    return { ran: [...reached], ...(remark !== undefined && { remark }) };
  });
  const differs = (step: StepTaken<V> | undefined): boolean =>
    step !== undefined && !sameData(repeat(whole!, step), repeat(traced!, step));
  const turn = steps.findIndex(differs) + 1;
  return {
    methods: source.methods
      .filter(({ name }) => handlings.some(({ ran }) => ran.some(([method]) => method === name)))
      .map(({ lines, ...method }) => ({
        ...method,
        lines: lines.map(({ text, depth, letter }) => ({
          text,
          depth,
          ...(letter !== undefined && { letter }),
        })),
      })),
    steps: handlings,
    ...(without?.letter !== undefined && { struck: without.letter }),
    ...(turn > 0 && { turn }),
  };
}

function remarkOn(step: Step | undefined, { methods }: ClassSource): string | undefined {
  if (step === undefined) return "No handler runs.";
  const { input, before, isCutShort } = step;
  if (isCutShort) return "The node crashes before all of this has taken effect.";
  if (isFaultyState(before)) return "The liar runs whatever code it likes.";
  if (input.kind === "start") return "The node starts again, with nothing but what it has saved.";
  const kind =
    input.kind === "timer" ? input.timer : kindOf("message" in input ? input.message : input.request);
  const handler = `on${capitalise(kind)}`;
  return methods.some(({ name }) => name === handler) ? undefined : `${handler} is inherited, unchanged.`;
}
