import { milliseconds, seconds } from "../../protocols/core/index.ts";
import { leaderCrash } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { greaterThan, firstProblem, memoise, integerBetween } from "../sweeps/helpers.ts";

const [rate, crashAt, observedFor] = [400, seconds(2), milliseconds(1_200)];

/** In milliseconds: the length of the windows in which answers are counted. */
const step = 50;

const offsets = Array.from({ length: 24 }, (_, index) => (index - 4) * step);

/**
 * What clients see when a leader crashes: an outage, then a burst as the new leader answers all waiting clients, then
 * the normal rate.
 */
export default experiment({
  name: "availability",
  question: "How does the response rate change when the leader crashes?",
  parameters: {
    /** In milliseconds: the minimum election timeout; the maximum is twice as long. */
    patience: [100, 300],
    /** The start of a 50 ms window, in milliseconds after the crash. */
    since: offsets,
  },
  measures: { answers: { title: "answers", unit: "per second" } },
  seeds: 30,
  plot: {
    kind: "lines",
    title: "Responses before and after a leader crash",
    x: "since",
    y: ["answers"],
    words: {
      since: { title: "time since the crash", unit: "ms" },
      patience: { title: "election timeout", unit: "ms" },
    },
  },
  refuses: ({ patience: electionTimeout, since }) =>
    firstProblem(
      greaterThan(99, "ms (two heartbeat intervals)", { patience: electionTimeout }),
      integerBetween(-500, 1_150, { since }),
      since % step === 0 ? null : `since must be a multiple of ${step}; got ${since}.`,
    ),
  run({ patience: electionTimeout, since }, seed) {
    const answers = responsesPerWindow(electionTimeout, seed);
    if (answers === null) return { answers: null };
    const window = (crashAt + milliseconds(since)) / milliseconds(step);
    return { answers: (answers[window] ?? 0) * (1_000 / step) };
  },
});

/** The number of responses in each window; null if there was no leader to crash. */
const responsesPerWindow = memoise((electionTimeout: number, seed: number): readonly number[] | null => {
  const { victim, metrics, problem } = leaderCrash.run({
    seed,
    rate,
    crashAt,
    restartAt: null,
    patience: milliseconds(electionTimeout),
    spread: milliseconds(electionTimeout),
    endsAt: crashAt + observedFor + seconds(1),
    trace: "off",
  }).summary;
  if (problem !== null) throw new Error(problem);
  return victim === null ? null : metrics.answers.perWindow;
});
