/** The figures of a run without failures. Like the lesson's other runs, it simulates the program that the lesson lists. */
import { show } from "../../../figures/index.ts";
import { player } from "../../../figures/player/index.ts";
import { milliseconds } from "../../../protocols/core/index.ts";
import { propose } from "../../../protocols/single-decree/index.ts";
import { paxosRun } from "../../listings/index.ts";
import { chosenIn } from "../../scenarios/index.ts";
import { bandra } from "../../scenarios/wards.ts";
import { showSpaceTime } from "../output.ts";

const faultFreeRun = (): ReturnType<typeof paxosRun> =>
  paxosRun(3, { schedule: [propose(bandra, "drains")] });

/** Draws the run, and lets the reader step through it. */
export function paxosWithoutFailures(): ReturnType<typeof paxosRun> {
  const run = faultFreeRun();
  showSpaceTime(run.trace, {
    title: "Bandra wants the drains, and nothing goes wrong",
    colourBy: "value",
    filter: ({ from, to }) => from !== to,
  });
  show(player(run, { title: "Step through the same run, and watch what each node records" }));
  return run;
}

/** Marks when the value is accepted, chosen and learned. */
export function threeMoments(): void {
  const { trace, decisions } = faultFreeRun();
  showSpaceTime(trace, {
    title: "Three moments of phase 2",
    from: milliseconds(17),
    to: milliseconds(47),
    colourBy: "value",
    filter: ({ kind, from, to }) => from !== to && kind.startsWith("accept"),
    milestones: [
      { at: milliseconds(20), words: "accepted" },
      { at: chosenIn(trace)[0]!.at, words: "chosen" },
      { at: decisions[0]!.at, words: "learned" },
    ],
  });
}
