import {
  formatData,
  type NodeId,
  type Observation,
  type Property,
  type ProtocolTypes,
  namesOf,
  type Model,
} from "../../protocols/core/index.ts";
import { judgesCalls, requestsAndDecisions, type ClientLens } from "../../protocols/properties/index.ts";
import { formatCount, pluralise } from "../../text/index.ts";

/** The progress of a model's clients, summed over all randomised fault runs. */
export interface ActivityCounts {
  /** The number of requests in the model, times the number of runs. */
  readonly requests: number;
  readonly submitted: number;
  /** Null if the model does not say what counts as an answer. */
  readonly answered: number | null;
  /** The number of runs in which almost nothing happened. */
  readonly idleStorms: number;
}

/** A run does not count as evidence if its clients got stuck before completing this fraction of their requests. */
const minShare = 1 / 4;

/** Counts the requests and answers in randomised fault runs, to tell whether the runs exercised the protocol. */
export class StormActivity<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  /** Recognises invocations and responses among the events; null if the model does not say what counts as an answer. */
  readonly #lens: ClientLens<V, unknown, unknown> | null;
  /**
   * Whether clients wait for each answer and a property checks those answers. If so, only answered requests count as progress.
   */
  readonly #needsAnswers: boolean;
  /** The id of each client's open call in the current run. */
  readonly #open = new Map<number, unknown>();
  #submitted: number[];
  #answered: number[];
  /** For each node, the largest number of requests that it completed in one run. */
  #furthest: readonly number[];
  readonly #total = { storms: 0, submitted: 0, answered: 0, idleStorms: 0 };

  constructor(model: Model<V>) {
    this.#model = model;
    const lens = model.properties?.find(judgesCalls)?.judges?.lens ?? null;
    const waits = model.requestOrder === "one at a time";
    this.#lens = waits ? requestsAndDecisions : lens;
    this.#needsAnswers = waits && lens === requestsAndDecisions;
    this.#furthest = this.#zeros();
    this.#submitted = this.#zeros();
    this.#answered = this.#zeros();
  }

  /** A pseudo-property that observes a run and is never violated. */
  get property(): Property<V, null> {
    return {
      name: "activity",
      initial: null,
      observe: (_, node, event) => {
        this.#observe(node, event);
        return null;
      },
      violation: () => null,
    };
  }

  #observe(node: NodeId, event: Observation<V>): void {
    if (event.kind === "request") this.#submitted[node]!++;
    const seen = this.#lens?.(node, event) ?? null;
    if (seen === null) return;
    if (seen.kind === "invoke") this.#open.set(seen.client, seen.call);
    else if (this.#open.get(seen.client) === seen.call && this.#open.delete(seen.client))
      this.#answered[node]!++;
  }

  /** Ends the current randomised fault run ("storm") and adds its counts to the totals. */
  endStorm(): void {
    const { requests = [] } = this.#model;
    const [submitted, answered] = [sum(this.#submitted), sum(this.#answered)];
    const completed = this.#lens === null ? submitted : answered;
    // A run is stuck only if some requests were never submitted. A call may block by design, as on a lock that is never released,
    // so missing answers alone do not make a run stuck.
    const isStuck = submitted < requests.length && completed < minShare * requests.length;
    this.#total.storms++;
    this.#total.submitted += submitted;
    this.#total.answered += answered;
    if (requests.length > 0 && (completed === 0 || isStuck)) this.#total.idleStorms++;
    const reached = this.#needsAnswers ? this.#answered : this.#submitted;
    this.#furthest = this.#furthest.map((max, node) => Math.max(max, reached[node]!));
    this.#submitted = this.#zeros();
    this.#answered = this.#zeros();
    this.#open.clear();
  }

  get counts(): ActivityCounts {
    const { storms, submitted, answered, idleStorms } = this.#total;
    const requests = storms * (this.#model.requests?.length ?? 0);
    return { requests, submitted, answered: this.#lens === null ? null : answered, idleStorms };
  }

  /** The counts in words; nothing for a model without requests. */
  get summary(): readonly string[] {
    const { requests, submitted, answered, idleStorms } = this.counts;
    if (requests === 0) return [];
    const number = (value: number): string => value.toLocaleString("en");
    const answers =
      answered === null ? "" : `, and ${number(answered)} ${pluralise(answered, "was", "were")} answered`;
    return [
      `Clients made ${number(submitted)} of ${formatCount(requests, answered === null ? "request" : "call")}${answers}.`,
      ...(idleStorms === 0
        ? []
        : [`Not counted as evidence: ${formatCount(idleStorms, "run")} in which almost nothing happened.`]),
    ];
  }

  /** The reasons why the runs as a whole are weak evidence, one sentence each. */
  get gaps(): readonly string[] {
    const { requests = [], requestOrder = "any" } = this.#model;
    const { storms, idleStorms } = this.#total;
    const outcome = this.#needsAnswers ? "answered" : "made";
    const unreached = namesOf(this.#model).flatMap((name, node) => {
      const own = requests.filter((request) => request.node === node);
      const index = this.#furthest[node]!;
      if (requestOrder === "any" || index >= own.length) return [];
      return [
        `Request ${index + 1} of ${own.length} at ${name} was not ${outcome} in any run: ${formatData(own[index]!.request)}.`,
      ];
    });
    if (unreached.length > 0 || idleStorms < storms) return unreached;
    return [
      `Almost nothing happened in any run: hardly any request was ${this.#lens === null ? "made" : "answered"}.`,
    ];
  }

  #zeros(): number[] {
    return namesOf(this.#model).map(() => 0);
  }
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
