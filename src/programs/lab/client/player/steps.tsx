/** The controls for stepping through a run, which the player and the repairs share. */

interface StepsProps {
  readonly step: number;
  readonly last: number;
  readonly go: (step: number) => void;
}

export function Steps({ step, last, go }: StepsProps) {
  return (
    <>
      <button type="button" aria-label="Step back" aria-disabled={step === 0} onClick={() => go(step - 1)}>
        ◀
      </button>
      <button
        type="button"
        aria-label="Step forward"
        aria-disabled={step === last}
        onClick={() => go(step + 1)}
      >
        ▶
      </button>
      <input
        type="range"
        min={0}
        max={last}
        value={step}
        aria-label="Step of the run"
        aria-valuetext={`Step ${step} of ${last}`}
        onInput={(event) => go(Number(event.currentTarget.value))}
      />
    </>
  );
}

/** Steps with the arrow keys, Home and End. Returns whether the key was one of those. */
export function stepByKey(event: KeyboardEvent, { step, last, go }: StepsProps): boolean {
  const to = { ArrowRight: step + 1, ArrowLeft: step - 1, Home: 0, End: last }[event.key];
  if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return false;
  // The slider handles these keys itself and reports them through its input event.
  if ((event.target as Element).localName !== "input") {
    event.preventDefault();
    go(to);
  }
  event.stopPropagation();
  return true;
}
