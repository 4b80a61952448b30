import { type Explanation, type Cause } from "../trace.ts";
import type { Participation, NodeId } from "../../../protocols/core/index.ts";
import type { Obstacle, Reachability, Shortage } from "./reachability.ts";
import { isTooSlow, type TrialTimings } from "./trial-run.ts";
import { pluralise } from "../../../text/index.ts";

export function explainShortage(
  { need, left, because }: Shortage,
  reachability: Reachability,
  names: readonly string[],
  hasDecided: boolean,
): Explanation {
  const describe = because === "absent" ? describeAbsence : describeSeparation;
  return {
    text: `Nothing ${hasDecided ? "more " : ""}can be decided: ${describe(need, left, reachability, names)}.`,
    cause: because === "absent" ? "nodes" : "network",
    left,
    needed: need.count ?? null,
  };
}

export interface Repetition {
  /** The timeouts and latencies of the trial run; null if the run ended because no events were left. */
  readonly pace: TrialTimings | null;
  readonly hasDecided: boolean;
  /** Whether a request came after the last decision. */
  readonly isAsked: boolean;
}

/** Explains a run in which enough nodes are up and connected, but nothing is decided (a livelock). */
export function explainRepetition(
  reachability: Reachability,
  names: readonly string[],
  { pace, hasDecided, isAsked }: Repetition,
): Explanation {
  const left = names.flatMap((_, node) => (reachability.absent.has(node) ? [] : [node]));
  const about = (cause: Cause, text: string): Explanation => ({ text, cause, left, needed: null });
  if (!isAsked) return about("idle", "No requests are left: the nodes only exchange background messages.");
  const nothing = `Nothing ${hasDecided ? "more " : ""}can be decided`;
  if (pace !== null && isTooSlow(pace)) {
    return about("latency", `${nothing}: messages take longer than the nodes' timeouts.`);
  }
  const alive = `${left.length} of ${names.length} nodes ${isOrAre(left.length)} alive`;
  const rest = pace === null ? "no node retries" : "they repeat the same steps forever";
  if (left.length < names.length) return about("nodes", `${nothing}: ${alive}, and ${rest}.`);
  const obstacles = obstaclesAmong(left, reachability);
  if (obstacles.length > 0)
    return about("network", `${nothing}: ${describeObstacles(obstacles)}, and ${rest}.`);
  const advice = " Add a randomised backoff before they retry.";
  return about("repetition", `${nothing}: all nodes are alive, but ${rest}.${hasDecided ? "" : advice}`);
}

export function explainStepLimit(steps: number): Explanation {
  return {
    text:
      `The run was stopped after ${steps.toLocaleString("en")} steps, with events still pending. ` +
      `Set untilTime to end it earlier, or untilSteps to see more of it.`,
    cause: "step limit",
    left: [],
    needed: null,
  };
}

function describeAbsence(
  need: Participation,
  left: readonly NodeId[],
  { absent }: Reachability,
  names: readonly string[],
): string {
  const { of, role } = need;
  const missing = of.filter((node) => absent.has(node));
  const [first] = missing;
  const paused = missing.filter((node) => absent.get(node) === "paused").length;
  if (of.length === 1 && first !== undefined) {
    const fate = paused > 0 ? "is paused permanently" : "has crashed permanently";
    return `${names[first]}${role === undefined ? "" : `, the ${role},`} ${fate}`;
  }
  const state = paused === 0 ? "alive" : paused === missing.length ? "running" : "alive and running";
  return `${share(left, of)} ${isOrAre(left.length)} ${state}, ${describeNeed(need, left, names)}`;
}

function describeSeparation(
  need: Participation,
  left: readonly NodeId[],
  reachability: Reachability,
  names: readonly string[],
): string {
  const { of, role } = need;
  const obstacles = obstaclesAmong([...new Set([...left, ...of])], reachability);
  const cause = describeObstacles(obstacles);
  const [only] = of;
  if (of.length === 1 && only !== undefined) {
    return `no node can reach ${names[only]}${role === undefined ? "" : `, the ${role}`}: ${cause}`;
  }
  const isolated = left.length === 1 ? `none of the ${of.length} nodes can reach another` : null;
  const together = `at most ${share(left, of)} can reach each other`;
  return `${isolated ?? together}, ${describeNeed(need, left, names)} (${cause})`;
}

function obstaclesAmong(nodes: readonly NodeId[], { absent, obstacle }: Reachability): readonly Obstacle[] {
  const present = nodes.filter((node) => !absent.has(node));
  const [centre] = present;
  if (centre === undefined) return [];
  return present
    .flatMap((node) => [obstacle(centre, node), obstacle(node, centre)])
    .filter((one) => one !== null);
}

function describeObstacles(obstacles: readonly Obstacle[]): string {
  const labels = new Set(obstacles.flatMap((one) => (one.kind === "partition" ? [one.label] : [])));
  const loses = obstacles.some(({ kind }) => kind === "loss");
  const split =
    labels.size === 0
      ? []
      : [`“${[...labels].join("”, “")}” never ${pluralise(labels.size, "heals", "heal")}`];
  return [...split, ...(loses ? ["the network loses every message"] : [])].join(", and ");
}

function describeNeed(
  { of, count, role }: Participation,
  left: readonly NodeId[],
  names: readonly string[],
): string {
  const purpose = role?.startsWith("phase") ? ` in ${role}` : role === undefined ? "" : ` as ${role}`;
  if (count === undefined) {
    const who = left.length === 0 ? "" : ` (${left.map((node) => names[node]).join(", ")})`;
    return `which is not a quorum${purpose}${who}`;
  }
  if (count === of.length && count > 2) return `but all ${count} are needed${purpose}`;
  return `but ${count} ${isOrAre(count)} needed${purpose}`;
}

const share = (left: readonly NodeId[], of: readonly NodeId[]): string =>
  `${left.length} of ${of.length} nodes`;

const isOrAre = (count: number): string => pluralise(count, "is", "are");
