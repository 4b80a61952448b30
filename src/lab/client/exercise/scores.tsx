import type { CheckResult } from "../../host/exercises.ts";
import { PlotlyFigure } from "../outputs/plotly-figure.tsx";
import { Sentence } from "./task.tsx";

/** What a project shows once every stage has passed: the command for the finale, and its scores if it has any. */
export function ScoresAndFinale({ report }: { readonly report: CheckResult & { readonly kind: "judged" } }) {
  const { scores, finale } = report;
  return (
    <>
      {finale !== undefined && (
        <p class="finale">
          <Sentence text={finale} />
        </p>
      )}
      {scores !== undefined && (
        <section class="scores" aria-label="Scores">
          <div role="img" aria-label={scores.alt}>
            <PlotlyFigure figure={scores} />
          </div>
          <p class="soft">
            Multi-Paxos and Raft are the course’s own, measured in the same simulated runs. Scores do not
            affect your points.
          </p>
        </section>
      )}
    </>
  );
}
