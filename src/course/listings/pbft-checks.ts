/** The checks of lesson 09's listing, with a liar that signs anything but forges nothing. They know a program only by what it sends and decides. */
import type { Model } from "../../engine/check/index.ts";
import { isFaultyState, withFaulty, type Behaviour } from "../../protocols/byzantine/index.ts";
import {
  compareData,
  markPure,
  milliseconds,
  nodes,
  protocolOf,
  sameData,
  type Effect,
  type LoggedEvent,
  type NodeId,
  type Property,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { playIn, type Stage } from "../../tools/verify/index.ts";
import type { ProcessClass } from "./class-source.ts";
import {
  certificatesAreReported,
  certificatesAreSupported,
  executionsAgree,
  executionsAreSupported,
  oneCertificateInAView,
  oneRequestInAView,
  selectionsAreRepeated,
} from "./pbft-properties.ts";
import { pbftProtocol, type ListedPbft, type Report } from "./pbft-protocol.ts";
import { quorumAttacks } from "./pbft-quorums.ts";
import { Habits, nextView, Replicas, request, viewOf } from "./pbft-runs.ts";
import { stuckRun, type Attempt } from "./progress.ts";
import { withOutsiders } from "./rehearsal.ts";
import { sizes, wardNames, type Checks, type ScriptedRun } from "./subject.ts";

type V = ListedPbft;

const n = 4;

interface Setting {
  readonly liar: NodeId;
  readonly views: readonly number[];
  /** The requests that a primary may order in a view. */
  readonly valuesIn: (view: number) => readonly string[];
  /** The reports that the liar has heard before the start. */
  readonly heard?: readonly Report[];
  /** What had happened before the start, which the sheet needs so as not to blame a replica for it. */
  readonly earlier?: readonly LoggedEvent[];
}

/**
 * Sends every vote, and every pre-prepare that it can assemble from the reports that it has heard. The checker chooses which of
 * them arrive. Its own reports hide any certificate.
 */
function saysAnything(
  habits: Habits,
  { liar, views, valuesIn, heard: initial = [] }: Setting,
): Behaviour<V, readonly Report[]> {
  const toOthers = (messages: readonly V["message"][]): readonly Effect<V>[] =>
    messages.flatMap((message) =>
      nodes(n).flatMap((to) =>
        to === liar || !habits.canSend(message) ? [] : { kind: "send", to, message },
      ),
    );
  const own = (view: number): Report => ({ view, signer: liar, certificate: null });
  const prePrepares = (view: number, reports: readonly Report[]): readonly V["message"][] =>
    valuesIn(view).map((value) => ({ kind: "prePrepare", view, value, reports }));
  const opening = views.flatMap((view): readonly V["message"][] => [
    ...prePrepares(view, []),
    ...valuesIn(view).flatMap((value) =>
      (["prepare", "commit"] as const).map((kind) => ({ kind, view, value })),
    ),
    ...(view === 0
      ? []
      : [
          { kind: "viewChange" as const, ...own(view) },
          ...prePrepares(view, [own(view), own(view), own(view)]),
        ]),
  ]);
  return {
    name: "lies",
    initial,
    act(heard, { input }) {
      if (input.kind === "start")
        return { memory: heard, effects: toOthers([...opening, ...prePrepares(views.at(-1)! + 1, [])]) };
      if (input.kind !== "message" || input.message.kind !== "viewChange" || !habits.canSend(input.message))
        return { memory: heard, effects: [] };
      const { kind: _, ...report } = input.message;
      const ownViews = views.filter((view) => view % n === liar && view >= report.view);
      if (ownViews.length === 0 || heard.some((other) => sameData(other, report)))
        return { memory: heard, effects: [] };
      const enclosures = [
        [report],
        ...heard.flatMap((other) => [
          [report, other],
          [other, report],
        ]),
      ];
      const lies = ownViews.flatMap((view) =>
        enclosures.flatMap((reports) => prePrepares(view, [...reports, own(view)])),
      );
      return { memory: [...heard, report].sort(compareData), effects: toOthers(lies) };
    },
  };
}

const timeout = {
  kind: "set-timer",
  timer: "timeout",
  after: { min: milliseconds(100), max: milliseconds(100) },
} as const;

/** Lets a replica time out until it has asked for the last view. The liars run no code of the listing. */
function withTimer(protocol: Protocol<V>, liars: readonly NodeId[], lastView: number): Protocol<V> {
  return {
    ...protocol,
    step(before, input, context) {
      if (liars.includes(context.self)) return { state: before, effects: [] };
      const { state, effects } = protocol.step(before, input, context);
      const asked = effects.flatMap((effect) =>
        effect.kind === "send" ? (viewOf(effect.message) ?? []) : [],
      );
      const waits =
        input.kind === "start"
          ? lastView > 0
          : input.kind === "timer" && asked.some((view) => view < lastView);
      // A timeout may come at any moment, which covers whatever the program does with that timer itself.
      const others = effects.filter((effect) => !("timer" in effect && effect.timer === timeout.timer));
      return { state, effects: waits ? [...others, timeout] : others };
    },
  };
}

function narrated(
  habits: Habits,
  Class: ProcessClass,
  size: number,
  earlier?: Setting["earlier"],
): Protocol<V> {
  const protocol = habits.changed.length === 0 ? pbftProtocol(Class, size, earlier) : protocolOf(Class, size);
  return habits.withValues(protocol) as unknown as Protocol<V>;
}

/** @param more the properties that read the messages. */
function modelOf(
  habits: Habits,
  Class: ProcessClass,
  setting: Setting,
  more: readonly Property<V>[] = [],
): Model<ProtocolTypes> {
  const { liar, views, valuesIn, earlier } = setting;
  const protocol = withTimer(narrated(habits, Class, n, earlier), [liar], views.at(-1)!);
  const onMessages = habits.changed.length > 0 ? [] : [oneCertificateInAView(liar), ...more];
  const model: Model<V> = {
    protocol: { ...withFaulty(protocol, { [liar]: saysAnything(habits, setting) }), name: protocol.name },
    nodes: wardNames(n),
    requests: views
      .filter((view) => view % n !== liar)
      .flatMap((view) =>
        valuesIn(view).map((value) => ({ node: view % n, request: { kind: "request", value } })),
      ),
    properties: [executionsAgree(), ...onMessages].map((property) => markPure(property)),
    sometimes: [{ name: "a request is executed", event: (_, event) => event.kind === "decide" }],
    network: { kind: "set" },
  };
  return model as unknown as Model<ProtocolTypes>;
}

const oneView = { views: [0], valuesIn: () => ["drains", "pumps"] };
/** The stages with one view cover equivocation. */
const twoViews = { views: [0, 1], valuesIn: (view: number) => [view === 0 ? "drains" : "pumps"] };
const threeViews = { ...oneView, views: [0, 1, 2] };

/**
 * Some bugs need unusual data: views that sort differently as strings, and a value that is falsy. Replica 0 gets a certificate in
 * view 9, and replicas 1 and 2 get one in view 10, which replica 2 executes.
 */
function afterTenViews(habits: Habits, Class: ProcessClass): Model<ProtocolTypes> {
  const run = new Replicas({ Class }, n);
  const enter = (
    view: number,
    reporters: readonly NodeId[],
    value: string,
    holders: readonly NodeId[],
  ): void => {
    const primary = view % n;
    run.lose();
    for (const node of run.correct) run.timer(node, "timeout");
    run.pass("viewChange", reporters, [primary], { view, certificate: null });
    run.request(primary, request(value));
    run.pass("prePrepare", [primary], view === 9 ? run.correct : holders);
    run.pass("prepare", run.correct, holders, { view, value });
    run.pass("commit", holders, holders);
  };
  for (let view = 1; view < 9; view++) for (const node of run.correct) run.timer(node, "timeout");
  enter(9, [0, 1], "pumps", [0]);
  enter(10, [1, 2], "", [1, 2]);
  run.pass("commit", [], [2], { view: 10, value: "" });
  const heard = run
    .sentOf("viewChange")
    .flatMap(({ to, message: { view, signer, certificate } }) =>
      to === 3 && view === 10 ? { view, signer, certificate } : [],
    );
  const setting = {
    liar: 3,
    views: [10, 11],
    valuesIn: (view: number) => (view === 11 ? ["", "pumps"] : []),
    heard: heard as unknown as Report[],
    earlier: run.events,
  };
  const model = modelOf(habits, Class, setting, [
    executionsAreSupported(3, habits.quorums.commits),
    certificatesAreReported(3),
  ]);
  // The properties learn of the commits from the copies that the liar gets.
  const started = run.before(model, (effects) => [
    ...effects.filter(
      (effect) =>
        effect.kind === "send" && effect.to === 3 && (effect.message as V["message"]).kind === "commit",
    ),
    ...effects.filter(({ kind }) => kind === "decide"),
    timeout,
  ]);
  const step: Protocol<ProtocolTypes>["step"] = (state, input, context) =>
    (context.self === 3 ? model : started).protocol.step(state, input, context);
  return { ...started, protocol: { ...started.protocol, step } };
}

function stagesOf(habits: Habits, Class: ProcessClass): readonly Stage<ProtocolTypes>[] {
  const { prepares, commits } = habits.quorums;
  return [
    { name: "one view, whose primary lies", model: modelOf(habits, Class, { ...oneView, liar: 0 }) },
    { name: "one view, in which a backup lies", model: modelOf(habits, Class, { ...oneView, liar: 3 }) },
    {
      name: "two views with a request each, and a liar as the second primary",
      model: modelOf(habits, Class, { ...twoViews, liar: 1 }, [certificatesAreSupported(1, prepares)]),
    },
    ...(habits.changed.length > 0
      ? []
      : [
          {
            name: "a liar as the primary of view 11, after one request was prepared in view 9 and an empty one executed in view 10",
            model: afterTenViews(habits, Class),
          },
        ]),
    {
      name: "three views, the first with a lying primary",
      model: modelOf(habits, Class, { ...threeViews, liar: 0 }, [
        certificatesAreSupported(0, prepares),
        executionsAreSupported(0, commits),
        certificatesAreReported(0),
      ]),
      runs: 1_000,
    },
  ];
}

function splitQuorums(habits: Habits): ScriptedRun | string {
  for (const size of sizes)
    for (const attack of quorumAttacks) {
      const { run, name } = attack(habits, size);
      if (!run.disagrees) continue;
      const liar = (self: NodeId): Behaviour<V, null> => ({
        name: "lies",
        initial: null,
        act: (memory, { input }) => ({
          memory,
          effects: run.supplied.flatMap(({ from, to, message }) =>
            from === self && input.kind === "start"
              ? { kind: "send", to, message: message as unknown as V["message"] }
              : [],
          ),
        }),
      });
      const model = (Class: ProcessClass): Model<ProtocolTypes> => {
        const protocol = withTimer(narrated(habits, Class, size), run.liars, 1);
        const faulty = withFaulty(protocol, Object.fromEntries(run.liars.map((node) => [node, liar(node)])));
        const properties = [executionsAgree()];
        return {
          protocol: { ...faulty, name: protocol.name },
          nodes: wardNames(size),
          properties,
          network: { kind: "set" },
        } as unknown as Model<ProtocolTypes>;
      };
      return { name, script: run.script, modelOf: model };
    }
  return "Tried the quorums for 1 to 12 replicas: any two have a correct replica in common.";
}

/** Takes the correct replicas through two views, each of which stops after every phase in turn, and then into two more. */
function interruptedViews(habits: Habits): ScriptedRun | string {
  const [name, phases] = ["views that end after each of their phases", ["prePrepare", "prepare", "commit"]];
  const model = (Class: ProcessClass): Model<ProtocolTypes> => ({
    ...modelOf(habits, Class, { ...oneView, views: [0, 1, 2, 3], liar: 3 }, [certificatesAreReported(3)]),
  });
  const judged = model(habits.Class);
  for (const lengths of [2, 3].flatMap((first) => [0, 1, 2, 3].map((second) => [first, second, 0]))) {
    const run = new Replicas(habits, n);
    run.request(0, request("drains"));
    for (const [view, length] of lengths.entries()) {
      for (const kind of phases.slice(0, length)) run.pass(kind, run.correct, run.correct);
      nextView(run, run.correct, (view + 1) % 3, "pumps");
    }
    if (playIn(judged, run.script).violation !== null) return { name, script: run.script, modelOf: model };
  }
  return `Tried ${name}: a replica always reports its latest certificate.`;
}

/** The next view has a correct primary. The liar is silent, or its report takes the place of a slow replica's. */
const undisturbedViews: readonly Attempt[] = [undefined, 2].map((slow) => ({
  live: [0, 1, 2],
  play(run) {
    for (const node of [0, 1, 2]) run.timer(node, "timeout");
    if (slow !== undefined) run.supply(3, 1, { kind: "viewChange", view: 1, signer: 3, certificate: null });
    run.deliver(({ from, to }) => to !== 3 && from !== slow);
    run.request(1, request("pumps"));
    run.deliver(
      ({ to }) => to !== 3,
      () => run.decisions.length > 0,
    );
  },
  failure: `In the end view 1 has a correct primary${slow === undefined ? " and a silent liar" : ", which hears from the liar before Andheri"}. It runs undisturbed, and executes nothing.`,
}));

export function pbftChecks(Listed: ProcessClass): Checks {
  const habits = new Habits(Listed);
  const { prepares, commits } = habits.quorums;
  const lyingBackup = (Class: ProcessClass, views: readonly number[]): Model<ProtocolTypes> =>
    modelOf(habits, Class, { ...twoViews, liar: 3, views });
  return {
    stages: (Class) => stagesOf(habits, Class),
    missing: habits.missing,
    proof({ protocol, nodes: names }) {
      const [liar = -1, ...others] = [...(names as readonly string[]).keys()].filter((node) =>
        isFaultyState(protocol.initial(node)),
      );
      if (habits.changed.length > 0 || (names as readonly string[]).length !== n || others.length > 0)
        return [];
      return [
        oneRequestInAView(liar),
        certificatesAreSupported(liar, prepares, "the rule that a certificate takes a quorum"),
        executionsAreSupported(liar, commits, "step 1 of the proof"),
        certificatesAreReported(liar),
        ...selectionsAreRepeated(liar, 3),
      ] as unknown as readonly Property<ProtocolTypes>[];
    },
    quorums: () => splitQuorums(habits),
    steps: [() => interruptedViews(habits)],
    progress() {
      const scope =
        "one view with a silent liar: from every state, an undisturbed view still executes a request";
      const found = stuckRun(
        Listed,
        (Class) => withOutsiders(lyingBackup(Class, [0]), [3], []),
        undisturbedViews,
        scope,
      );
      return typeof found === "string" ? found : { ...found, modelOf: (Class) => lyingBackup(Class, [0, 1]) };
    },
  };
}
