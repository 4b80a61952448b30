import type { ComponentChildren } from "preact";
import { useCallback, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Move } from "../../../figures/index.ts";
import type { JudgedCase } from "../../host/exercises.ts";
import type { ExerciseModel, Finding, ExerciseProps } from "../model/exercise.ts";
import { mountPlayer } from "../player/mount.tsx";
import type { PlayerProps } from "../player/player.tsx";
import { Hints, Sentence } from "./task.tsx";

interface Props extends ExerciseProps {
  readonly findings: readonly Finding[];
}

/** Lists the failures by cause. Only the first is expanded, since fixing it may fix the others. */
export function Findings({ model, findings }: Props) {
  const [first, ...others] = findings;
  if (first === undefined) return null;
  const harmful = findings
    .flatMap(({ cause, related }) => [cause, ...related])
    .find((check) => check.showsHarm);
  const isHarmShown = harmful === first.cause || (harmful === runOf(first).check && harmful.run !== null);
  return (
    <>
      <section class="cause" aria-labelledby="lab:cause">
        <h2 id="lab:cause">
          <FailureIcon /> <Sentence text={first.cause.name} />
        </h2>
        {/* The run comes before the calls, so that its marked step is in view on a laptop. */}
        <FailureDetails check={first.cause}>
          <Run model={model} {...runOf(first)} />
        </FailureDetails>
        <Hints model={model} />
        <RelatedChecks model={model} cases={first.related} />
      </section>
      {harmful !== undefined && !isHarmShown && (
        <section aria-labelledby="lab:harm">
          <h3 id="lab:harm">The run that violates safety</h3>
          <CollapsedCheck check={harmful}>
            <Run model={model} check={harmful} isOther={false} />
          </CollapsedCheck>
        </section>
      )}
      {others.length > 0 && (
        <section aria-labelledby="lab:others">
          <h3 id="lab:others">
            {others.length === 1 ? "One more mistake" : `${others.length} more mistakes`}
          </h3>
          {others.map(({ cause, related }) => (
            <CollapsedCheck key={cause.name} check={cause}>
              <Run model={model} {...runOf({ cause, related })} />
              <RelatedChecks model={model} cases={related} />
            </CollapsedCheck>
          ))}
        </section>
      )}
    </>
  );
}

/** A bonus stage that has not been earned. Its run is there for those who attempt it. */
export function BonusOffer({ model, check }: ExerciseProps & CheckProps) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <details class="case" onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
      <summary>Try the bonus: a server that {check.name}</summary>
      <FailureDetails check={check} />
      <Hints model={model} />
      {isOpen && <Run model={model} check={check} isOther={false} />}
    </details>
  );
}

/** Picks a check with a run to show: the cause if it has one, or else a related check. */
function runOf({ cause, related }: Finding): Pick<RunProps, "check" | "isOther"> {
  const check = [cause, ...related].find(({ run }) => run !== null) ?? cause;
  return { check, isOther: check !== cause };
}

function RelatedChecks({
  model,
  cases,
}: {
  readonly model: ExerciseModel;
  readonly cases: readonly JudgedCase[];
}) {
  if (cases.length === 0) return null;
  return (
    <details class="alike">
      <summary>Probably the same mistake ({cases.length})</summary>
      {cases.map((check) => (
        <CollapsedCheck key={check.name} check={check}>
          <Run model={model} check={check} isOther={false} />
        </CollapsedCheck>
      ))}
    </details>
  );
}

interface CheckProps {
  readonly check: JudgedCase;
  readonly children?: ComponentChildren;
}

/** A collapsed check, whose contents are only rendered when it is expanded. */
function CollapsedCheck({ check, children }: CheckProps) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <details class="case" onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
      <summary>
        <FailureIcon /> <Sentence text={check.name} />
        {check.run !== null && <span class="soft"> · with a run</span>}
      </summary>
      {isOpen && (
        <>
          <FailureDetails check={check} />
          {children}
        </>
      )}
    </details>
  );
}

const FailureIcon = () => (
  <span class="sign bad" role="img" aria-label="Failed:">
    ✗
  </span>
);

/** What is wrong, why it matters, and how to reproduce it. */
function FailureDetails({ check: { sentence, why, calls, summary }, children }: CheckProps) {
  return (
    <>
      <p>
        <Sentence text={sentence ?? ""} />
      </p>
      {children}
      {why !== "" && (
        <p class="soft">
          Why it matters: <Sentence text={why} />
        </p>
      )}
      {summary !== undefined && (
        <details class="outside">
          <summary>The run as seen from outside</summary>
          <ol>
            {summary.map((line, index) => (
              <li key={index}>{line}</li>
            ))}
          </ol>
        </details>
      )}
      {calls !== undefined && (
        <>
          <p>To reproduce it, paste this at the end of your solution and check again:</p>
          <pre class="calls" tabIndex={0} role="group" aria-label="Calls that reproduce the failure">
            {calls.join("\n")}
          </pre>
        </>
      )}
    </>
  );
}

interface RunProps extends ExerciseProps {
  readonly check: JudgedCase;
  /** Whether the run belongs to a different check than the one described above it. */
  readonly isOther: boolean;
}

/** A failing run to step through. The editor highlights the line that sent each message. */
function Run({ model, check: { run }, isOther }: RunProps) {
  const follow = useCallback(
    (move: Move | null, step: number) => {
      model.viewedStep.value = { step, line: move?.line ?? null };
    },
    [model],
  );
  if (run === null) return null;
  return (
    <div class="run">
      <PlayerView playback={run} onStep={follow} isTold={!isOther} />
    </div>
  );
}

const titles = { "not run": "Not run", passed: "Checks passed" } as const;

/** Lists the checks that passed, or those that were not run, with the reason. */
export function OtherCases({
  cases,
  outcome,
}: {
  readonly cases: readonly JudgedCase[];
  readonly outcome: keyof typeof titles;
}) {
  const shown = cases.filter((check) => check.outcome === outcome);
  if (shown.length === 0) return null;
  return (
    <details class="others">
      <summary>
        {titles[outcome]} ({shown.length})
      </summary>
      <ul class="cases">
        {shown.map(({ name, sentence }) => (
          <li key={name}>
            <span class={outcome === "passed" ? "good" : ""} aria-hidden="true">
              {outcome === "passed" ? "✓" : "–"}
            </span>{" "}
            <Sentence text={name} />
            {sentence !== null && (
              <span class="soft">
                <Sentence text={` (${sentence})`} />
              </span>
            )}
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Mounts the step-by-step player. */
function PlayerView(props: PlayerProps) {
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => mountPlayer(host.current!, props), [props.playback, props.onStep]);
  return <div class="player-place" ref={host} />;
}
