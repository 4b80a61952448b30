import { milliseconds, seconds } from "../../../protocols/core/index.ts";
import { leaderCrash } from "../../scenarios/index.ts";
import { experiment } from "../experiment.ts";
import { above, firstOf, remembered, wholeBetween } from "../helpers.ts";

const [rate, crashAt, watched] = [400, seconds(2), milliseconds(1_200)];

/** In milliseconds: the length of the windows in which answers are counted. */
const step = 50;

const moments = Array.from({ length: 24 }, (_, nth) => (nth - 4) * step);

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
    since: moments,
  },
  measures: { answers: { title: "responses", unit: "per second" } },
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
  refuses: ({ patience, since }) =>
    firstOf(
      above(99, "ms (two heartbeat intervals)", { patience }),
      wholeBetween(-500, 1_150, { since }),
      since % step === 0 ? null : `since must be a multiple of ${step}; got ${since}.`,
    ),
  run({ patience, since }, seed) {
    const answers = answersIn(patience, seed);
    if (answers === null) return { answers: null };
    const window = (crashAt + milliseconds(since)) / milliseconds(step);
    return { answers: (answers[window] ?? 0) * (1_000 / step) };
  },
});

/** The number of responses in each window; null if there was no leader to crash. */
const answersIn = remembered((patience: number, seed: number): readonly number[] | null => {
  const { victim, metrics, problem } = leaderCrash.run({
    seed,
    rate,
    crashAt,
    restartAt: null,
    patience: milliseconds(patience),
    spread: milliseconds(patience),
    endsAt: crashAt + watched + seconds(1),
    trace: "off",
  }).summary;
  if (problem !== null) throw new Error(problem);
  return victim === null ? null : metrics.answers.perWindow;
});
