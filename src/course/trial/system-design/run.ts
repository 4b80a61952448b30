import {
  milliseconds,
  seconds,
  type Duration,
  type NodeId,
  type Time,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { AlarmMonitor, distributionOf, Meter, quorumDistance } from "../../../engine/monitoring/index.ts";
import { Agenda, simulate, type Moment, type Network, type Scheduled } from "../../../engine/sim/index.ts";
import type { LogSystem } from "../../scenarios/comparison/systems.ts";
import {
  cases,
  cityOf,
  Customers,
  siteLatency,
  type Answer,
  type SiteFault,
  type Case,
  type CaseName,
  type Place,
} from "./cases.ts";
import { withReport, withSystem, type DesignOptions, type TrialRun, type ShownTrialRun } from "./design.ts";

const opensAt = seconds(2);
const closesAt = seconds(13);
const endsAt = seconds(14);

/** The time from an alarm until the crashed machine is repaired. */
const repairTime = seconds(2);

/**
 * Runs a design through the faults of a case. Every design faces the same faults, which always hit the current leader.
 * Which site leads at that moment is partly luck, so a design that passes is tested further: it is run once for every combination
 * of initial leader's site and site-wide fault. The first of those runs to miss a goal is returned instead.
 * @throws RangeError if the design is invalid.
 */
export function playNight(name: CaseName, design: DesignOptions): ShownTrialRun {
  const businessCase: Case = cases[name];
  const runWith = (faults: Case["blows"], places: readonly Place[]): TrialRun =>
    withSystem(design, (system, read) =>
      play({ ...businessCase, blows: faults }, { ...design, places }, system, read),
    );
  const first = withReport(businessCase, design, runWith(businessCase.blows, design.places));
  if (!first.isGood) return first;
  for (const place of new Set(design.places)) {
    const places = [place, ...design.places.toSpliced(design.places.indexOf(place), 1)];
    for (const fault of businessCase.blows.filter(({ what }) => what !== "the leader's machine dies")) {
      const result = runWith([fault], places);
      const log = [{ at: 0, what: `additional run, with the first leader in ${place}` }, ...result.log];
      const rerun = withReport(businessCase, design, {
        ...result,
        write: first.write,
        read: first.read,
        log,
      });
      if (!rerun.isGood) return rerun;
    }
  }
  return first;
}

function play<V extends ProtocolTypes>(
  businessCase: Case,
  design: DesignOptions,
  system: LogSystem<V>,
  read: (client: number) => V["request"],
): TrialRun {
  const { places, alarm = "none" } = design;
  const customers = new Customers(places, system, read);
  const meter = new Meter(system.lens);
  const alarms = new AlarmMonitor(
    system.lens,
    alarm === "none"
      ? []
      : [quorumDistance(system.lens.quorums, { atMost: alarm === "when nothing works" ? -1 : 0 })],
    { within: milliseconds(400) },
  );
  const log: Damage["log"] = [];
  const damage: Damage = { dead: [], burning: new Map(), log };
  const woken: Time[] = [];
  // When customers are in several cities, a fault takes out a whole city, whichever buildings the design
  // names.
  const sites = new Set(businessCase.customersIn.map(cityOf)).size > 1 ? places.map(cityOf) : places;
  const customerSite = (index: number): Place =>
    businessCase.customersIn[index % businessCase.customersIn.length]!;
  let messages = 0;
  const answerAlarm = onCall(alarms, damage, woken);

  const moments: Moment<V>[] = [
    ...every(seconds(1) / businessCase.writes, (at, index) =>
      customers.arrive("write", customerSite(index), at),
    ),
    ...every(seconds(1) / businessCase.reads, (at, index) => {
      if (design.reads !== "from any copy") return customers.arrive("read", customerSite(index), at);
      customers.readCopy(customerSite(index), at);
      return [];
    }),
    ...every(milliseconds(50), (at) => customers.retry(at), endsAt),
    ...every(milliseconds(100), answerAlarm, endsAt),
    ...businessCase.blows.flatMap((fault) => faultActions<V>(fault, sites, () => meter.leader ?? 0, damage)),
  ];
  simulate<V>({
    protocol: system.protocol,
    nodes: places.length,
    seed: seedWhereFirstLeads(system, places),
    network: networkOf(places),
    agenda: new Agenda(moments),
    trace: "off",
    decisions: "off",
    observer: (event) => {
      meter.observe(event);
      alarms.observe(event);
      customers.observe(event);
      if (event.kind === "send" && event.to !== event.node) messages++;
    },
    untilTime: endsAt,
    untilSteps: Infinity,
  });
  const lost = customers.answers.filter(
    ({ isWrite, node, askedAt }) => isWrite && askedAt >= (damage.burning.get(node) ?? Infinity),
  ).length;
  return reportOf(customers.answers, businessCase, { messages, woken, log, lost });
}

/**
 * Models the on-call engineer, who is paged by an alarm and then repairs the crashed machines.
 *
 * @param woken - Receives the time of each page.
 */
function onCall<V extends ProtocolTypes>(
  alarms: AlarmMonitor<V>,
  { dead, log }: Damage,
  woken: Time[],
): (at: Time) => Actions<V> {
  let isAwake = false;
  return (at) => {
    if ((woken.at(-1) ?? -Infinity) + repairTime > at) return [];
    if (isAwake) {
      isAwake = false;
      const repaired = dead.splice(0);
      const what =
        repaired.length === 0
          ? "the engineer finds nothing to repair"
          : "the engineer repairs the failed machine";
      log.push({ at, what });
      return repaired.map((node) => ({ kind: "restart", node }));
    }
    isAwake = alarms.report(at).alarms.some(({ clearedAt }) => clearedAt === null);
    if (isAwake) {
      woken.push(at);
      log.push({ at, what: "an alarm pages the engineer" });
    }
    return [];
  };
}

/** The effects of the faults so far. */
interface Damage {
  /** The machines that stay down until they are repaired. */
  readonly dead: NodeId[];
  /** For each machine at a burning site, when it lost contact with the other sites permanently. */
  readonly burning: Map<NodeId, Time>;
  readonly log: { at: Time; what: string }[];
}

type Actions<V extends ProtocolTypes> = readonly Scheduled<V>["action"][];

/** The actions that start and end a fault. */
function faultActions<V extends ProtocolTypes>(
  { at, what }: SiteFault,
  sites: readonly Place[],
  leaderNow: () => NodeId,
  { dead, burning, log }: Damage,
): readonly Moment<V>[] {
  const isFire = what === "the leader's place burns";
  let hit: readonly NodeId[] = [];
  const each = (kind: "crash" | "restart"): Actions<V> =>
    hit.filter((node) => !dead.includes(node)).map((node) => ({ kind, node }));
  const begin = (): Actions<V> => {
    const leader = leaderNow();
    if (what === "the leader's machine dies") {
      log.push({ at, what: `${what}, in ${sites[leader]}` });
      dead.push(leader);
      return [{ kind: "crash", node: leader }];
    }
    const site = sites[leader]!;
    hit = [...sites.keys()].filter((node) => sites[node] === site);
    log.push({ at, what: isFire ? `${site} burns down` : what.replace("the leader's place", site) });
    if (what === "the leader's place has no power") return each("crash");
    if (isFire) for (const node of hit) burning.set(node, at);
    const others = [...sites.keys()].filter((node) => !hit.includes(node));
    return [{ kind: "partition", label: "cable", groups: [hit, others] }];
  };
  const end = (): Actions<V> => {
    if (what === "the leader's place is cut off") return [{ kind: "heal", label: "cable" }];
    return each(isFire ? "crash" : "restart");
  };
  return [
    { at, actions: begin },
    { at: at + (isFire ? milliseconds(500) : seconds(2)), actions: end },
  ];
}

/** Finds a seed for which node 0 is the first leader, falling back to 1. */
function seedWhereFirstLeads<V extends ProtocolTypes>(
  { protocol, lens }: LogSystem<V>,
  places: readonly Place[],
): number {
  for (let seed = 1; seed < 100; seed++) {
    const meter = new Meter(lens);
    simulate<V>({
      protocol,
      nodes: places.length,
      seed,
      network: networkOf(places),
      trace: "off",
      observer: meter.observe,
      untilTime: opensAt,
    });
    if (meter.leader === 0) return seed;
  }
  return 1;
}

function every<V extends ProtocolTypes>(
  step: Duration,
  actions: (at: Time, index: number) => Actions<V>,
  until = closesAt,
): readonly Moment<V>[] {
  return Array.from({ length: Math.floor((until - opensAt) / step) }, (_, index) => ({
    at: opensAt + Math.floor(index * step),
    actions: (at: Time) => actions(at, index),
  }));
}

function networkOf(places: readonly Place[]): Network {
  return {
    latency: { kind: "constant", latency: milliseconds(1) },
    loss: 0,
    duplication: 0,
    ordering: "fifo",
    link: (from, to) => {
      const latency = siteLatency(places[from]!, places[to]!);
      return { latency: { kind: "uniform", min: latency, max: Math.round(latency * 1.2) } };
    },
  };
}

function reportOf(
  answers: readonly Answer[],
  { writes, reads, customersIn, blows: faults }: Case,
  rest: Pick<TrialRun, "messages" | "woken" | "log" | "lost">,
): TrialRun {
  const written = answers.filter(({ isWrite }) => isWrite);
  const median = (isWrite: boolean) =>
    Object.fromEntries(
      customersIn.map((place) => {
        const took = answers
          .filter(
            (answer) => answer.place === place && answer.isWrite === isWrite && answer.at < faults[0]!.at,
          )
          .map((answer) => answer.took);
        return [place, took.length === 0 ? Infinity : distributionOf(took).p50];
      }),
    );
  const moments = [opensAt, ...written.map(({ at }) => at).toSorted((a, b) => a - b), closesAt];
  const asked = ((closesAt - opensAt) / seconds(1)) * (writes + reads);
  return {
    ...rest,
    answers,
    doubled: written.length - new Set(written.map(({ result }) => result)).size,
    old: answers.filter(({ isOld }) => isOld).length,
    unanswered: Math.round(asked) - answers.length,
    silence: Math.max(...moments.slice(1).map((at, index) => Math.min(at, closesAt) - moments[index]!)),
    write: median(true),
    read: median(false),
  };
}
