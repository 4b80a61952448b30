import type { Run, TraceEvent } from "../../../src/engine/sim/index.ts";
import type { ProtocolTypes } from "../../../src/protocols/core/index.ts";

/** What ought to happen now and then, by name. Storms that never bring it about test nothing of it. */
export type Sightings<V extends ProtocolTypes> = Readonly<Record<string, (run: Run<V>) => boolean>>;

/** In which run each thing was seen first. */
export class Logbook<V extends ProtocolTypes> {
  readonly #sightings: Sightings<V>;
  readonly #firstRun = new Map<string, number>();
  #runs = 0;

  constructor(sightings: Sightings<V>) {
    this.#sightings = sightings;
  }

  note(run: Run<V>): void {
    this.#runs++;
    for (const name of this.neverSeen) if (this.#sightings[name]!(run)) this.#firstRun.set(name, this.#runs);
  }

  get neverSeen(): readonly string[] {
    return Object.keys(this.#sightings).filter((name) => !this.#firstRun.has(name));
  }

  get report(): string {
    const where = (run?: number): string => (run === undefined ? "never" : `first in run ${run}`);
    return Object.keys(this.#sightings)
      .map((name) => `${name}: ${where(this.#firstRun.get(name))}`)
      .join("\n");
  }
}

type KindOf<T> = T extends { readonly kind: infer Kind } ? Kind : never;
type Of<T, Kind> = Extract<T, { readonly kind: Kind }>;

const isOf = <T, Kind>(data: T, kind: Kind): data is Of<T, Kind> => (data as { kind: unknown }).kind === kind;

export const eventsIn = <V extends ProtocolTypes, Kind extends TraceEvent["kind"]>(run: Run<V>, kind: Kind) =>
  run.trace.events.filter((event) => isOf(event, kind));

/** The messages of this kind, in the order in which they were sent. */
export const sentIn = <V extends ProtocolTypes, const Kind extends string & KindOf<V["message"]>>(
  run: Run<V>,
  kind: Kind,
) =>
  run.trace.events.flatMap((event): Of<V["message"], Kind>[] =>
    event.kind === "send" && isOf(event.message, kind) ? [event.message] : [],
  );

export const decidedIn = <V extends ProtocolTypes, const Kind extends string & KindOf<V["decision"]>>(
  run: Run<V>,
  kind: Kind,
) =>
  run.decisions.flatMap(({ decision }): Of<V["decision"], Kind>[] =>
    isOf(decision, kind) ? [decision] : [],
  );

export const sends =
  <V extends ProtocolTypes, const Kind extends string & KindOf<V["message"]>>(
    kind: Kind,
    isMeant: (message: Of<V["message"], Kind>) => boolean = () => true,
  ) =>
  (run: Run<V>): boolean =>
    sentIn(run, kind).some(isMeant);

export const decides =
  <V extends ProtocolTypes, const Kind extends string & KindOf<V["decision"]>>(
    kind: Kind,
    isMeant: (decision: Of<V["decision"], Kind>) => boolean = () => true,
  ) =>
  (run: Run<V>): boolean =>
    decidedIn(run, kind).some(isMeant);

export const restartsWith =
  <V extends ProtocolTypes>(isMeant: (disk: V["persisted"]) => boolean) =>
  (run: Run<V>): boolean =>
    run.trace.events.some(
      (event) => event.kind === "start" && event.persisted !== null && isMeant(event.persisted),
    );

/** Whether some item stands in this relation to the last one before it with the same key. */
export function someFollows<T>(
  items: readonly T[],
  keyOf: (item: T) => unknown,
  isMeant: (before: T, item: T) => boolean,
): boolean {
  const last = new Map<unknown, T>();
  return items.some((item) => {
    const before = last.get(keyOf(item));
    last.set(keyOf(item), item);
    return before !== undefined && isMeant(before, item);
  });
}

export const differ = <T>(items: readonly T[], valueOf: (item: T) => unknown): boolean =>
  new Set(items.map(valueOf)).size > 1;

/** For each crash, whether it struck between two effects of a step. */
const crashesInStep = ({ trace: { events } }: Run<ProtocolTypes>): readonly boolean[] =>
  events.flatMap((event, place) => {
    const before = events[place - 1];
    const isEffect = before?.kind === "send" || before?.kind === "persist" || before?.kind === "decide";
    return event.kind === "crash" ? [isEffect && before.at === event.at && before.node === event.node] : [];
  });

const drops = (reason: string) => (run: Run<ProtocolTypes>) =>
  eventsIn(run, "drop").some(({ why }) => why === reason);

/** What the world does to nodes and messages, whatever the protocol. */
export const troubles: Sightings<ProtocolTypes> = {
  "a node crashes": (run) => crashesInStep(run).includes(false),
  "a node dies in the middle of a step": (run) => crashesInStep(run).includes(true),
  "a node restarts": (run) => eventsIn(run, "start").length > run.states.length,
  "a node is paused": (run) => eventsIn(run, "pause").length > 0,
  "a message is lost": drops("loss"),
  "a message is delivered twice": (run) =>
    someFollows(
      eventsIn(run, "deliver"),
      ({ id }) => id,
      () => true,
    ),
  "a message overtakes another": (run) =>
    someFollows(
      eventsIn(run, "deliver"),
      ({ from, node }) => `${from} ${node}`,
      (a, b) => a.id > b.id,
    ),
  "a partition or a cut stops a message": drops("partition"),
  "a message finds its receiver down": drops("crashed"),
};
