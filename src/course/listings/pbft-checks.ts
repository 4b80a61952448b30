/** The models in which lesson 09's listing is checked, with a liar that signs anything but forges nothing. */
import type { Model } from "../../engine/check/index.ts";
import { withFaulty, type Behaviour } from "../../protocols/byzantine/index.ts";
import {
  committee,
  compareData,
  milliseconds,
  nodes,
  sameData,
  type Effect,
  type NodeId,
  type Property,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { Stage } from "../../tools/verify/index.ts";
import type { ProcessClass } from "./class-source.ts";
import {
  certificatesAreSupported,
  executionsAgree,
  executionsAreSupported,
  oneCertificateInAView,
} from "./pbft-properties.ts";
import { pbftProtocol, type ListedPbft, type Report, type Vote } from "./pbft-protocol.ts";

type V = ListedPbft;

const n = 4;

interface Setting {
  readonly liar: NodeId;
  readonly views: readonly number[];
  /** The requests that a primary may order in a view. */
  readonly valuesIn: (view: number) => readonly string[];
  /** The certificate of each replica at the start, if the first of the views is already over. The highest has been executed. */
  readonly certificates?: readonly Vote[];
}

/**
 * Sends every vote, and every pre-prepare that it can assemble from the reports that it has heard. The checker chooses which of
 * them arrive. Its own reports hide any certificate.
 */
function saysAnything({
  liar,
  views,
  valuesIn,
  certificates = [],
}: Setting): Behaviour<V, readonly Report[]> {
  const toOthers = (messages: readonly V["message"][]): readonly Effect<V>[] =>
    messages.flatMap((message) =>
      nodes(n).flatMap((to) => (to === liar ? [] : { kind: "send", to, message })),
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
    initial: certificates.map((_, signer) => ({ view: views[0]!, signer, certificate: null })),
    act(heard, { input }) {
      if (input.kind === "start")
        return { memory: heard, effects: toOthers([...opening, ...prePrepares(views.at(-1)! + 1, [])]) };
      if (input.kind !== "message" || input.message.kind !== "viewChange")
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

/** Supplies the first state and the timer. The liar runs no code of the listing. */
function inSetting(protocol: Protocol<V>, { liar, views, certificates = [] }: Setting): Protocol<V> {
  const after = { min: milliseconds(100), max: milliseconds(100) };
  return {
    ...protocol,
    initial: (node) => ({
      ...protocol.initial(node),
      ...(certificates[node] && {
        view: views[0]!,
        certificate: certificates[node],
        // A commit for that certificate, which must not count for the next one.
        commits: [(node + 1) % certificates.length],
      }),
    }),
    step(before, input, context) {
      if (context.self === liar) return { state: before, effects: [] };
      const { state, effects } = protocol.step(before, input, context);
      const waits = (input.kind === "start" || input.kind === "timer") && state.view < views.at(-1)!;
      const timer: readonly Effect<V>[] = waits ? [{ kind: "set-timer", timer: "timeout", after }] : [];
      const hasExecuted = input.kind === "start" && context.self === certificates.length - 1;
      const decision: readonly Effect<V>[] = hasExecuted
        ? [{ kind: "decide", decision: certificates.at(-1)! }]
        : [];
      return { state, effects: [...effects, ...decision, ...timer] };
    },
  };
}

function modelOf(
  Class: ProcessClass,
  setting: Setting,
  more: readonly Property<V>[] = [],
): Model<ProtocolTypes> {
  const { liar, views, valuesIn } = setting;
  const protocol = inSetting(pbftProtocol(Class, n), setting);
  const model: Model<V> = {
    protocol: { ...withFaulty(protocol, { [liar]: saysAnything(setting) }), name: protocol.name },
    nodes: committee.slice(0, n),
    requests: views
      .filter((view) => view % n !== liar)
      .flatMap((view) =>
        valuesIn(view).map((value) => ({ node: view % n, request: { kind: "request", value } })),
      ),
    properties: [executionsAgree(), oneCertificateInAView(liar), ...more],
    sometimes: views.map((view) => ({
      name: `a request is executed in view ${view}`,
      event: (_, event) => event.kind === "decide" && event.decision.view === view,
    })),
    network: { kind: "set" },
  };
  return model as unknown as Model<ProtocolTypes>;
}

const oneView = { views: [0], valuesIn: () => ["drains", "pumps"] };
/** The stages with one view cover equivocation. */
const twoViews = { views: [0, 1], valuesIn: (view: number) => [view === 0 ? "drains" : "pumps"] };
/** Some bugs need unusual data: views that sort differently as strings, and a value that is falsy. */
const thirdView = {
  views: [10, 11],
  valuesIn: (view: number) => (view === 11 ? ["", "pumps"] : []),
  certificates: [
    { view: 9, value: "pumps" },
    { view: 10, value: "" },
    { view: 10, value: "" },
  ],
};
const threeViews = { ...oneView, views: [0, 1, 2] };

export const pbftStages = (Class: ProcessClass): readonly Stage<ProtocolTypes>[] => [
  { name: "one view, whose primary lies", model: modelOf(Class, { ...oneView, liar: 0 }) },
  { name: "one view, in which a backup lies", model: modelOf(Class, { ...oneView, liar: 3 }) },
  {
    name: "two views with a request each, and a liar as the second primary",
    model: modelOf(Class, { ...twoViews, liar: 1 }, [certificatesAreSupported(1, 3)]),
  },
  {
    name: "a liar as the primary of view 11, after one request was prepared in view 9 and an empty one executed in view 10",
    model: modelOf(Class, { ...thirdView, liar: 3 }, [executionsAreSupported(3, 3, 11)]),
  },
  {
    name: "three views, the first with a lying primary",
    model: modelOf(Class, { ...threeViews, liar: 0 }, [certificatesAreSupported(0, 3)]),
    runs: 1_000,
  },
];
