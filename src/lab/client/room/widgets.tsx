/** Components shared by the participant, instructor and projector pages: answers, the timer and form helpers. */
import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import type { CustomQuestion, QuestionSummary } from "../../host/room.ts";
import { tallyText } from "../../shared/room-links.ts";

type Render = (text: string) => string;

/** The Markdown renderer, which is large and therefore loaded on first use. */
const renderLine = signal<Render | null>(null);

/** Renders a line of course Markdown, with code and formulas. Never use it for participants' input. */
export function Marked({ text }: { readonly text: string }) {
  useEffect(() => {
    void import("../lesson/prose.ts").then((prose) => (renderLine.value = prose.renderLine));
  }, []);
  const render = renderLine.value;
  if (render === null) return <span>{text.replaceAll("`", "")}</span>;
  return <span class="marked" dangerouslySetInnerHTML={{ __html: render(text) }} />;
}

/** Displays an answer, adding the labels at the two ends of a rating scale. */
export function Choice({ own, choice }: { readonly own: CustomQuestion | null; readonly choice: string }) {
  if (own === null) return <Marked text={choice} />;
  const end = own.ends?.[[own.choices?.[0], own.choices?.at(-1)].indexOf(choice)];
  return <>{end === undefined ? choice : `${choice} (${end})`}</>;
}

interface ChartProps {
  readonly question: QuestionSummary;
  /** Renders extra content at the end of an answer's row. */
  readonly beside?: ((choice: string) => ComponentChildren) | undefined;
}

/** A bar chart of the answers to a question. */
export function Chart({ question: { choices, own, average }, beside }: ChartProps) {
  const maxCount = Math.max(1, ...(choices ?? []).map(({ count }) => count));
  return (
    <table class="chart">
      {average !== null && <caption>Average: {average.toFixed(1)}</caption>}
      <tbody>
        {choices?.map(({ choice, count, before, isRight }) => (
          <tr key={choice} data-right={isRight}>
            <th scope="row">
              <Choice own={own} choice={choice} /> {isRight && <strong>✓ correct</strong>}
            </th>
            <td>
              <i style={{ width: `${(100 * count) / maxCount}%` }} data-most={count === maxCount} />
            </td>
            <td class="count">{tallyText(count, before)}</td>
            {beside && <td class="beside">{beside(choice)}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/**
 * A countdown that ticks locally between updates.
 * @param left - The remaining milliseconds at the last update.
 */
export function TimeLeft({ left }: { readonly left: number | null }) {
  const [now, setNow] = useState(left);
  useEffect(() => {
    setNow(left);
    if (left === null) return undefined;
    const end = performance.now() + left;
    const timer = setInterval(() => setNow(Math.max(0, end - performance.now())), 250);
    return () => clearInterval(timer);
  }, [left]);
  if (now === null) return null;
  const seconds = Math.ceil(now / 1_000);
  const text = `${String(Math.floor(seconds / 60)).padStart(2, "0")}:${String(seconds % 60).padStart(2, "0")}`;
  return (
    <span class="room-time" role="timer" data-over={seconds === 0}>
      {text}
    </span>
  );
}

/** Shows the time at which a break ends, for those who leave the room and cannot see the countdown. */
export function ResumeTime({ left }: { readonly left: number | null }) {
  // `left` is only accurate at the moment when it arrives, so compute the end time once per value, not on every render.
  const at = useMemo(() => Date.now() + (left ?? 0), [left]);
  if (!left) return null;
  return <span> We resume at {new Date(at).toLocaleTimeString([], { timeStyle: "short" })}.</span>;
}

/** The values of a submitted form, by field name. */
export const formValues = <Name extends string>({
  currentTarget,
}: SubmitEvent): Readonly<Record<Name, string>> =>
  Object.fromEntries(new FormData(currentTarget as HTMLFormElement)) as Record<Name, string>;
