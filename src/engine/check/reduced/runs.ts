// Turns a path through the clouds back into a run of single steps, on the network that never forgets a message.
import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import type { NumberedStep } from "../engine/space.ts";
import { crashStride, stepKind } from "../engine/step-kind.ts";
import { checkpoint } from "../interruption.ts";
import { violated, type CloudSpace, type CloudState, type Start } from "./cloud-space.ts";
import { crashesOf } from "./clouds.ts";
import type { Edge, Vertex } from "./node-graph.ts";

/** What a run is to reach: a step, or a combination of hosts of which `hosts` is an example. */
export type Goal =
  | { readonly isStep: (edge: Edge, monitor: number) => boolean }
  | { readonly isState: (hosts: Int32Array) => boolean; readonly hosts: Int32Array };

/** The steps by which one node reaches a vertex. */
interface Trail {
  readonly vertex: Vertex;
  readonly crashes: number;
  /** `time` orders the steps of different nodes. */
  readonly steps: readonly { readonly edge: Edge; readonly time: number }[];
}

const compareTrails = (a: Trail, b: Trail): number =>
  a.crashes - b.crashes || a.steps.length - b.steps.length;

/**
 * A run to a goal that can be reached in this state. Which member of its cloud a node must have been in shows only later, so this
 * follows all members along the path to the state, and picks one trail for each node at the end.
 */
export function runTo<V extends ProtocolTypes>(
  space: CloudSpace<V>,
  last: CloudState,
  goal: Goal,
): readonly Edge[] {
  const [{ clouds }, { start }] = [space, last];
  let time = 0;
  const extensions = (
    trail: Trail,
    state: CloudState,
    node: number,
    isWanted: (edge: Edge) => boolean,
  ): Trail[] =>
    space
      .enabledEdges(state, node, trail.vertex, trail.crashes)
      .filter(isWanted)
      .map((edge) => ({
        vertex: edge.to,
        crashes: trail.crashes + clouds.cost(edge),
        steps: [...trail.steps, { edge, time: time++ }],
      }));
  /** The best trail to each vertex of a cloud, from these trails onwards. */
  const spread = (queue: Trail[], state: CloudState, node: number): Trail[] => {
    const inCloud = new Set(state.clouds[node]!.members.map((member) => clouds.vertexOf(member)));
    const best = new Map<Vertex, Trail>();
    const keepsMonitor = ({ label }: Edge): boolean =>
      space.monitorAfter(state.monitor, label) === state.monitor;
    for (const trail of queue) {
      const rival = best.get(trail.vertex);
      if (!inCloud.has(trail.vertex) || (rival && compareTrails(rival, trail) <= 0)) continue;
      best.set(trail.vertex, trail);
      queue.push(...extensions(trail, state, node, keepsMonitor));
    }
    return [...best.values()].sort(compareTrails);
  };
  let trails = start.clouds.map(({ members }): Trail[] => [
    { vertex: clouds.vertexOf(members[0]!), crashes: crashesOf(members[0]!), steps: [] },
  ]);
  for (const state of pathTo(last)) {
    checkpoint();
    if (state.arrival !== null) {
      const { from, node, news, monitor } = state.arrival;
      const matches = ({ label, sent }: Edge): boolean =>
        space.monitorAfter(from.monitor, label) === monitor &&
        news.items.every((message) => sent.items.includes(message));
      trails[node] = trails[node]!.flatMap((trail) => extensions(trail, from, node, matches));
    }
    trails = trails.map((ofNode, node) => spread(ofNode, state, node));
  }
  if ("hosts" in goal)
    trails = trails.map((ofNode, node) => ofNode.filter(({ vertex }) => vertex.host === goal.hosts[node]));
  else {
    const endings = trails.map((ofNode, node) =>
      ofNode.flatMap((trail) => extensions(trail, last, node, (edge) => goal.isStep(edge, last.monitor))),
    );
    const node = endings.findIndex(({ length }) => length > 0);
    trails[node] = endings[node]!;
  }
  const steps = trails.flatMap(([trail]) => trail!.steps).sort((a, b) => a.time - b.time);
  return withoutNeedlessSteps(
    space,
    start,
    steps.map(({ edge }) => edge),
    goal,
  );
}

function pathTo(last: CloudState): readonly CloudState[] {
  const path = [last];
  for (let { arrival } = last; arrival !== null; { arrival } = arrival.from) path.push(arrival.from);
  return path.reverse();
}

/** A depth-first path has many needless steps, including repeated deliveries that the model's own network may not allow. */
function withoutNeedlessSteps<V extends ProtocolTypes>(
  space: CloudSpace<V>,
  start: Start,
  run: readonly Edge[],
  goal: Goal,
): readonly Edge[] {
  let shortest = run;
  for (let at = run.length - 1; at >= 0; at = Math.min(at, shortest.length) - 1) {
    checkpoint();
    shortest = retrace(space, start, shortest.toSpliced(at, 1), goal) ?? shortest;
  }
  return shortest;
}

/** Takes those of the steps that are enabled, up to the goal. Returns null if they do not reach it. */
function retrace<V extends ProtocolTypes>(
  space: CloudSpace<V>,
  start: Start,
  run: readonly Edge[],
  goal: Goal,
): readonly Edge[] | null {
  const { graph, clouds, tables } = space;
  const vertices = start.clouds.map(({ members }) => clouds.vertexOf(members[0]!));
  const sent = new Set(start.inboxes.flatMap(({ items }) => items));
  const taken: Edge[] = [];
  let { monitor } = start;
  for (const step of run) {
    if (isDelivery(step) && !sent.has(step.actionId)) continue;
    const node = tables.hosts.node[step.from.host]!;
    const from = vertices[node]!;
    const edges = isDelivery(step)
      ? graph.deliveries(from, step.actionId)
      : graph.edges(from, graph.messageSets.empty);
    const edge = edges.find(
      ({ actionCode, actionId }) => actionCode === step.actionCode && actionId === step.actionId,
    );
    if (edge === undefined) continue;
    taken.push(edge);
    vertices[node] = edge.to;
    for (const message of edge.sent.items) sent.add(message);
    if (
      "hosts" in goal
        ? goal.isState(Int32Array.from(vertices, ({ host }) => host))
        : goal.isStep(edge, monitor)
    )
      return taken;
    monitor = space.monitorAfter(monitor, edge.label);
    if (monitor === violated) break;
  }
  return null;
}

/** Turns up to `max` deliveries into duplicates, where the message is needed again before it is sent again. */
export function withDuplicates(run: readonly Edge[], max: number): readonly NumberedStep[] {
  let left = max;
  return run.map((step, at) => {
    const { actionCode, actionId } = step;
    const delivers = (other: Edge): boolean => isDelivery(other) && other.actionId === actionId;
    const next = run.slice(at + 1).find((other) => delivers(other) || other.sent.items.includes(actionId));
    const isDuplicated = isDelivery(step) && next !== undefined && delivers(next) && left-- > 0;
    return isDuplicated ? { actionCode: actionCode - stepKind.deliver + stepKind.duplicate, actionId } : step;
  });
}

const isDelivery = ({ actionCode }: NumberedStep): boolean => actionCode % crashStride === stepKind.deliver;
