import { formatCount } from "../../../text/index.ts";
import { ladderOf, rungSigns, type Rung } from "../../../judge/study/ladder.ts";
import type { CheckResult, JudgedCase } from "../../host/exercises.ts";
import type { ExerciseProps } from "../model/exercise.ts";

/** The checks of a report, followed by its bonus stage. */
function withBonus(report: CheckResult | undefined): readonly JudgedCase[] {
  return report?.kind === "judged" ? [...report.cases, ...(report.bonus ? [report.bonus] : [])] : [];
}

/** The stages of a project, with the progress of the running check or else the results of the latest one. */
export function Ladder({ model }: ExerciseProps) {
  const { stages } = model.exercise;
  if (stages === undefined) return null;
  const check = model.check.value;
  const rungs =
    check.kind === "running"
      ? ladderOf(stages, check.cases, check.progress)
      : ladderOf(stages, withBonus(model.answer.value?.report), null);
  return (
    <ol class="ladder" aria-label="Stages">
      {rungs.map((rung) => (
        <li key={rung.name} data-state={rung.state} class={rung.isBonus ? "bonus" : undefined}>
          <span class="sign" role="img" aria-label={`${rung.state}:`}>
            {rungSigns[rung.state]}
          </span>
          <span>
            {rung.name} <span class="soft">{remarkOn(rung)}</span>
          </span>
          {rung.state === "running" && (
            <progress value={rung.share} aria-label={`Progress of “${rung.name}”`} />
          )}
        </li>
      ))}
    </ol>
  );
}

const remarkOn = ({ points, isBonus, note }: Rung): string =>
  `${isBonus ? "bonus" : points === 0 ? "required" : formatCount(points, "point")}${note === null ? "" : ` · ${note}`}`;
