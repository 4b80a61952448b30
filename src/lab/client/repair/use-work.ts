import { useEffect, useRef, useState } from "preact/hooks";

export interface Work {
  readonly isBusy: boolean;
  /** Why the latest job failed, or null. */
  readonly problem: string | null;
  readonly start: (job: (signal: AbortSignal) => Promise<void>) => void;
  readonly stop: () => void;
}

/** Runs one job of the checker at a time. A job ends when it is stopped, when another starts, or when the component goes. */
export function useWork(): Work {
  const current = useRef<AbortController | null>(null);
  const [state, setState] = useState({ isBusy: false, problem: null as string | null });
  useEffect(() => () => current.current?.abort(), []);
  const stop = (): void => {
    current.current?.abort();
    setState({ isBusy: false, problem: null });
  };
  const start: Work["start"] = (job) => {
    current.current?.abort();
    const { signal } = (current.current = new AbortController());
    const finish = (problem: string | null): void =>
      void (signal.aborted || setState({ isBusy: false, problem }));
    setState({ isBusy: true, problem: null });
    job(signal).then(
      () => finish(null),
      (error: unknown) => finish(`The checker failed. ${(error as Error).message}`),
    );
  };
  return { ...state, start, stop };
}
