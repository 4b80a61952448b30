import {
  milliseconds,
  type Duration,
  type NodeId,
  type Random,
  type Time,
} from "../../protocols/core/index.ts";

/** How messages travel between two nodes. */
export interface Link {
  readonly latency: Latency;
  /** Probability that a message is lost. */
  readonly loss: number;
  /** Probability that a message is delivered a second time, after another latency. */
  readonly duplication: number;
  /** `fifo` keeps the order in which messages were sent, as one TCP connection does; `any` does not. */
  readonly ordering: "any" | "fifo";
}

/** The distribution from which the delay of each message is drawn. */
export type Latency =
  | { readonly kind: "constant"; readonly latency: Duration }
  | { readonly kind: "uniform"; readonly min: Duration; readonly max: Duration }
  /** `min` plus an exponentially distributed delay of the given mean: queueing in the network. */
  | { readonly kind: "exponential"; readonly min: Duration; readonly mean: Duration }
  /**
   * A long tail: half of the messages are faster than `median`, and a few are much slower. Typical values of `sigma` are 0.3 to
   * 1.
   */
  | { readonly kind: "log-normal"; readonly median: Duration; readonly sigma: number };

/**
 * The simulated network: default latency, loss, duplication and ordering, with optional overrides for particular
 * links or periods.
 *
 * @example
 * const lossy: Network = { ...reliableNetwork, loss: 0.2 };
 */
export interface Network extends Link {
  /** Overrides the settings of the link from one node to another. */
  readonly link?: (from: NodeId, to: NodeId) => Partial<Link> | undefined;
  /** Periods during which the settings of every link are overridden. If two overlap, the first applies. */
  readonly spells?: readonly NetworkPeriod[];
}

/** A period in which links have other settings. */
export interface NetworkPeriod {
  readonly from: Time;
  readonly to: Time;
  readonly link: Partial<Link>;
}

/**
 * A local network with a latency of 1 to 5 ms, which may reorder messages but never loses or duplicates them. It is
 * the default.
 */
export const reliableNetwork: Network = {
  latency: { kind: "uniform", min: milliseconds(1), max: milliseconds(5) },
  loss: 0,
  duplication: 0,
  ordering: "any",
};

/** A network with long-tailed latency (median 10 ms) that loses 10% of the messages and duplicates 10%. */
export const unreliableNetwork: Network = {
  latency: { kind: "log-normal", median: milliseconds(10), sigma: 1 },
  loss: 0.1,
  duplication: 0.1,
  ordering: "any",
};

export function drawLatency(latency: Latency, random: Random): Duration {
  switch (latency.kind) {
    case "constant":
      return latency.latency;
    case "uniform":
      return random.integer(latency.min, latency.max);
    case "exponential":
      return Math.round(latency.min - latency.mean * ln(1 - random.unit()));
    case "log-normal":
      return Math.round(latency.median * exp(latency.sigma * standardNormal(random)));
  }
}

/** The minimum and approximate maximum latency. For an unbounded tail, about one message in a thousand is slower. */
export function latencyBounds(latency: Latency): { readonly min: Duration; readonly max: Duration } {
  switch (latency.kind) {
    case "constant":
      return { min: latency.latency, max: latency.latency };
    case "uniform":
      return { min: latency.min, max: latency.max };
    case "exponential":
      return { min: latency.min, max: Math.round(latency.min + 7 * latency.mean) };
    case "log-normal": {
      const factor = exp(3 * latency.sigma);
      return { min: Math.round(latency.median / factor), max: Math.round(latency.median * factor) };
    }
  }
}

/**
 * Marsaglia's polar method (1964). Discards the second value of each pair, so that no draw depends on an earlier one.
 */
function standardNormal(random: Random): number {
  for (;;) {
    const x = 2 * random.unit() - 1;
    const y = 2 * random.unit() - 1;
    const square = x * x + y * y;
    if (square > 0 && square < 1) return x * Math.sqrt((-2 * ln(square)) / square);
  }
}

/** @throws RangeError that names the invalid setting. */
export function validateNetwork(network: Network): void {
  validateLink(network);
  for (const { from, to, link } of network.spells ?? []) {
    validateLink(link);
    if (!(from < to))
      throw new RangeError(
        `A period in network.spells ends at ${to}, which is not after its start at ${from}.`,
      );
  }
}

/** @throws RangeError that names the invalid setting. */
export function validateLink(link: Partial<Link>): void {
  for (const setting of ["loss", "duplication"] as const) {
    const probability = link[setting] ?? 0;
    if (!(probability >= 0 && probability <= 1)) {
      throw new RangeError(`network.${setting} must be a probability from 0 to 1; got ${probability}.`);
    }
  }
  const { latency } = link;
  if (latency === undefined) return;
  for (const [setting, value] of Object.entries(latency)) {
    if (setting === "kind") continue;
    if (!Number.isFinite(value) || Number(value) < 0) {
      throw new RangeError(`network.latency.${setting} must not be negative; got ${value}.`);
    }
    if (setting !== "sigma" && !Number.isInteger(value)) {
      throw new RangeError(`network.latency.${setting} must be in whole microseconds; got ${value}.`);
    }
  }
  if (latency.kind === "uniform" && latency.min > latency.max) {
    throw new RangeError(`network.latency: min ${latency.min} is greater than max ${latency.max}.`);
  }
}

/**
 * Portable `exp` and `ln`. `Math.exp` and `Math.log` may round differently on another JavaScript engine or machine,
 * which would change the trace, whereas `+ - * /` and square roots are exactly specified.
 */

/** e to the power of `x`, by range reduction to less than ln 2 / 2 and Taylor's series. */
export function exp(x: number): number {
  const doublings = Math.round(x / Math.LN2);
  const rest = x - doublings * Math.LN2;
  let sum = 1;
  for (let term = 16; term > 0; term--) sum = 1 + (rest / term) * sum;
  return sum * powerOfTwo(doublings);
}

/** The natural logarithm of a positive `x`, from its binary exponent and the artanh series for the remainder. */
export function ln(x: number): number {
  let doublings = 0;
  let rest = x;
  for (; rest > 1.5; rest /= 2) doublings++;
  for (; rest < 0.75; rest *= 2) doublings--;
  const z = (rest - 1) / (rest + 1);
  const square = z * z;
  let sum = 0;
  for (let odd = 21; odd > 0; odd -= 2) sum = 1 / odd + square * sum;
  return doublings * Math.LN2 + 2 * z * sum;
}

function powerOfTwo(exponent: number): number {
  const factor = exponent < 0 ? 0.5 : 2;
  let power = 1;
  for (let left = Math.abs(exponent); left > 0; left--) power *= factor;
  return power;
}
