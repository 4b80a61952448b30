import {
  milliseconds,
  sameBallot,
  type Ballot,
  type Duration,
  type NodeId,
  type Time,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { Trace, TraceEvent } from "../sim/index.ts";
import { reachedAt, type MonitoringLens } from "./lens.ts";
import { Leaders, Proposals, type LeaderMetrics, type ProposalMetrics } from "./trackers.ts";

/** The metrics of a whole run as plain data, covering proposals, leaders, messages and responses. */
export interface Metrics {
  readonly until: Time;
  readonly proposals: ProposalMetrics;
  readonly leaders: LeaderMetrics;
  readonly messages: MessageMetrics;
  readonly answers: AnswerMetrics;
}

/** Options for computing the metrics of a run. */
export interface MeterOptions {
  /** The window length for {@link AnswerMetrics}. The default is 50 ms. */
  readonly window?: Duration;
}

/**
 * Computes the metrics of a run from its trace.
 *
 * @example
 * const { messages, proposals } = measure(run.trace, singleDecreeMonitoring<string>(majority(nodes(3))));
 */
export function measure<V extends ProtocolTypes>(
  { events }: Trace<V>,
  lens: MonitoringLens<V>,
  options: MeterOptions = {},
): Metrics {
  const meter = new Meter(lens, options);
  for (const event of events) meter.observe(event);
  return meter.metrics();
}

/**
 * Computes the metrics of a run incrementally, in constant time per event. For a run whose trace is not kept, pass
 * `observe` to the simulator as its observer.
 */
export class Meter<V extends ProtocolTypes> {
  readonly #lens: MonitoringLens<V>;
  readonly #proposals = new Proposals();
  readonly #leaders = new Leaders();
  readonly #messages = new Messages();
  readonly #answers: Answers;
  readonly #campaigns = new Map<NodeId, Ballot>();
  #now: Time = 0;
  /** The timer that triggered the current step, if any. */
  #cause: V["timer"] | null = null;

  constructor(lens: MonitoringLens<V>, { window = milliseconds(50) }: MeterOptions = {}) {
    if (!(window >= 1)) throw new RangeError(`window must be a duration of at least 1 µs; got ${window}.`);
    this.#lens = lens;
    this.#answers = new Answers(window);
  }

  readonly observe = (event: TraceEvent<V>): void => {
    const lens = this.#lens;
    this.#now = event.at;
    switch (event.kind) {
      case "send":
        return this.#send(event.node, event.message);
      case "deliver":
        this.#cause = null;
        return this.#messages.count(lens.kind(event.message), "delivered");
      case "drop":
        return this.#messages.count(lens.kind(event.message), "dropped");
      case "request": {
        this.#cause = null;
        const proposal = lens.asked(event.request, event.node);
        if (proposal !== null) this.#proposals.ask(proposal, reachedAt(event));
        return;
      }
      case "decide": {
        const outcome = lens.settled(event.decision, event.node);
        if (outcome === null) return;
        if (this.#proposals.settle(outcome, event.at).change === "succeeded") this.#answers.answer(event.at);
        return;
      }
      case "timer":
        this.#cause = event.timer;
        return;
      case "set-timer":
        if (lens.isFollowersTimer(event.timer)) this.#leaders.resign(event.node, "stepped down", event.at);
        return;
      case "crash":
        this.#leaders.resign(event.node, "crashed", event.at);
        return;
      case "start":
        this.#cause = null;
        return;
      default:
        return;
    }
  };

  /** The current leader, as far as any node knows. */
  get leader(): NodeId | null {
    return this.#leaders.current?.node ?? null;
  }

  /**
   * The metrics so far.
   * @param until the end of the run, if that is later than the last event.
   */
  metrics(until: Time = this.#now): Metrics {
    return {
      until,
      proposals: this.#proposals.metrics(),
      leaders: this.#leaders.metrics(until),
      messages: this.#messages.metrics(),
      answers: this.#answers.metrics(),
    };
  }

  #send(node: NodeId, message: V["message"]): void {
    const lens = this.#lens;
    const messages = this.#messages;
    messages.count(lens.kind(message), "sent");
    if (this.#cause !== null && lens.isRepeat(message, this.#cause)) messages.repeated++;
    const ballot = lens.leads(message);
    if (ballot !== null) this.#leaders.lead(node, ballot, this.#now);
    const campaign = lens.campaign(message);
    if (campaign === null) return;
    const known = this.#campaigns.get(node);
    if (known !== undefined && sameBallot(known, campaign)) return;
    this.#campaigns.set(node, campaign);
    messages.campaigns++;
  }
}

/** Answers to clients over time: the availability that clients see. */
export interface AnswerMetrics {
  /** The length of a window. */
  readonly window: Duration;
  /** How many proposals succeeded in each window, from time 0 to the last that had one. */
  readonly perWindow: readonly number[];
  /** The longest gap between two answers; null if there were fewer than two. */
  readonly longestSilence: Silence | null;
}

/** A period in which no client received an answer. */
export interface Silence {
  /** The time of the answer before the gap. */
  readonly from: Time;
  /** The time of the answer after the gap. */
  readonly to: Time;
}

class Answers {
  readonly #window: Duration;
  readonly #perWindow: number[] = [];
  #last: Time | null = null;
  #silence: Silence | null = null;

  constructor(window: Duration) {
    this.#window = window;
  }

  answer(at: Time): void {
    const index = Math.floor(at / this.#window);
    while (this.#perWindow.length <= index) this.#perWindow.push(0);
    this.#perWindow[index]!++;
    const from = this.#last;
    this.#last = at;
    if (from === null) return;
    if (this.#silence === null || at - from > this.#silence.to - this.#silence.from) {
      this.#silence = { from, to: at };
    }
  }

  metrics(): AnswerMetrics {
    return { window: this.#window, perWindow: [...this.#perWindow], longestSilence: this.#silence };
  }
}

/** The network traffic of a run. */
export interface MessageMetrics {
  /** By kind. */
  readonly kinds: Readonly<Record<string, MessageCounts>>;
  /** The number of retransmissions. */
  readonly repeated: number;
  /** The number of ballots for which a node started phase 1. */
  readonly campaigns: number;
}

/** What became of the messages of one kind. */
export interface MessageCounts {
  readonly sent: number;
  /** A duplicated message counts twice. */
  readonly delivered: number;
  readonly dropped: number;
}

type Fate = keyof MessageCounts;

/** Counts the messages sent, delivered and dropped, by kind. */
class Messages {
  readonly #kinds = new Map<string, Record<Fate, number>>();
  repeated = 0;
  campaigns = 0;

  count(kind: string, fate: Fate): void {
    let counts = this.#kinds.get(kind);
    if (counts === undefined) {
      counts = { sent: 0, delivered: 0, dropped: 0 };
      this.#kinds.set(kind, counts);
    }
    counts[fate]++;
  }

  metrics(): MessageMetrics {
    const kinds = Object.fromEntries([...this.#kinds].map(([kind, counts]) => [kind, { ...counts }]));
    return { kinds, repeated: this.repeated, campaigns: this.campaigns };
  }
}
