import {
  SimulatedCluster,
  type Environment,
  type StepTaken,
  type Incoming,
  type Sent,
} from "../../engine/sim/index.ts";
import {
  formatBallot,
  nodes,
  type Ballot,
  type NodeId,
  type Protocol,
  type Time,
  type Transition,
  majoritySize,
} from "../../protocols/core/index.ts";
import { wards as places } from "../scenarios/wards.ts";
import { gameProtocol, isRequest, type Paxos, type Pending } from "./answers.ts";

/** The votes cast for one value (`plan`) in one ballot. This is a global count, which no single node can observe. */
export interface Tally {
  readonly ballot: Ballot;
  readonly plan: string;
  readonly voters: Set<NodeId>;
  /** When the proposer sent its accept requests. */
  readonly askedAt: Time;
  /** When a majority had accepted the value; null until then. */
  chosenAt: Time | null;
}

/** The simulated nodes of a game and the network between them. The game decides which node steps next. */
export class GameCluster implements Environment<Paxos> {
  readonly names: readonly string[];
  readonly majority: number;
  readonly protocol: Protocol<Paxos>;
  readonly cluster: SimulatedCluster<Paxos>;
  readonly steps: StepTaken<Paxos>[] = [];
  readonly tallies = new Map<string, Tally>();
  /** The messages in flight. */
  readonly inFlight: Sent<Paxos>[] = [];
  /** The nodes whose disk has been wiped. */
  readonly lostDisks = new Set<NodeId>();
  /** The number of tallies that have reached a majority. */
  ballotsWon = 0;
  /** Whether the network is partitioned into two halves. */
  isFlooded = false;
  isLossy = false;
  #requestsWhileLossy = 0;
  /** A player's transition, which overrides the protocol's for the current step. */
  #override: Transition<Paxos> | undefined;

  constructor(count: number) {
    this.names = nodes(count).map((nodeId) => {
      const cycle = Math.floor(nodeId / places.length);
      return `${places[nodeId % places.length]}${cycle === 0 ? "" : ` ${cycle + 1}`}`;
    });
    this.majority = majoritySize(count);
    this.protocol = gameProtocol(count);
    this.cluster = new SimulatedCluster<Paxos>({
      protocol: { ...this.protocol, step: (...given) => this.#override ?? this.protocol.step(...given) },
      names: this.names,
      clockRates: [],
      // Check no properties, because a violation would stop the run and so give away the result.
      properties: [],
      keepsTrace: true,
      keepsDecisions: false,
      onStep: (step) => this.steps.push(step),
      environment: this,
    });
    for (const host of this.cluster.hosts) this.cluster.start(host);
  }

  /** Whether a node is on the minority ("north") side of the partition. */
  isNorth(nodeId: NodeId): boolean {
    return nodeId >= this.majority;
  }

  /** Previews the protocol's response to an input without taking the step. The node must be up. */
  pending(node: NodeId, input: Pending["input"]): Pending {
    const { state, context } = this.cluster.host(node);
    return { node, input, context, before: state!, transition: this.protocol.step(state!, input, context) };
  }

  step(nodeId: NodeId, incoming: Incoming<Paxos>, override?: Transition<Paxos>): void {
    this.cluster.now++;
    this.#override = override;
    this.cluster.handle(this.cluster.host(nodeId), incoming);
    this.#override = undefined;
  }

  /** Starts or heals the partition. */
  flood(isFlooded: boolean): void {
    if (isFlooded === this.isFlooded) return;
    this.isFlooded = isFlooded;
    const all = nodes(this.names.length);
    const groups = [all.slice(0, this.majority), all.slice(this.majority)];
    const event = { at: ++this.cluster.now, label: "flood" };
    this.cluster.record(isFlooded ? { ...event, kind: "partition", groups } : { ...event, kind: "heal" });
  }

  transmit(sent: Sent<Paxos>): void {
    const { node, to, message } = sent;
    this.#count(sent);
    if (this.isFlooded && this.isNorth(node) !== this.isNorth(to)) this.cluster.drop(sent, "partition");
    else if (!this.cluster.host(to).isUp) this.cluster.drop(sent, "crashed");
    else if (this.isLossy && node !== to && isRequest(message) && ++this.#requestsWhileLossy % 3 === 0)
      this.cluster.drop(sent, "loss");
    else this.inFlight.push(sent);
  }

  /** Counts a vote when it is cast, whether or not the proposer receives it. */
  #count({ node, message, at }: Sent<Paxos>): void {
    if (message.kind !== "accept" && message.kind !== "accepted") return;
    const { ballot, value: plan } = message;
    // A proposer that has lost its disk may reuse a ballot with a different value.
    const key = `${formatBallot(ballot)} ${plan}`;
    const tally = this.tallies.get(key) ?? { ballot, plan, voters: new Set(), askedAt: at, chosenAt: null };
    this.tallies.set(key, tally);
    if (message.kind === "accept" || tally.voters.add(node).size < this.majority || tally.chosenAt !== null)
      return;
    tally.chosenAt = at;
    this.ballotsWon++;
  }

  /** For each chosen value, the tally of the first ballot that chose it. */
  get chosen(): readonly Tally[] {
    const all = [...this.tallies.values()].filter(({ chosenAt }) => chosenAt !== null);
    return all
      .toSorted((a, b) => a.chosenAt! - b.chosenAt!)
      .filter((tally, _, inOrder) => inOrder.find(({ plan }) => plan === tally.plan) === tally);
  }

  /** Does nothing, because a timer in the game fires only when the instructor or the race makes a proposer retry. */
  setTimer(): number {
    return 0;
  }

  onDecision(): void {}

  crashesBefore(): boolean {
    return false;
  }
}

/** Picks a node by applying the preferences in order, skipping any that no remaining candidate satisfies. */
export function pickPreferred(
  candidates: readonly NodeId[],
  preferences: readonly ((nodeId: NodeId) => boolean)[],
): NodeId | undefined {
  return preferences.reduce(
    (left, preference) => (left.some(preference) ? left.filter(preference) : left),
    candidates,
  )[0];
}
