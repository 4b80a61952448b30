/** The slides that have only text. */
import { highlightCode, type Attachments } from "../../../kernel/ipynb/browser.ts";
import { letterOf, type Content } from "../../shared/deck/slide.ts";
import { tallyText } from "../../shared/room-links.ts";
import { renderLine, renderProse } from "../lesson/prose.ts";
import { canvas, Fit } from "./canvas.tsx";
import { useBeats, type Clicker } from "./clicker.ts";
import { Poll, roomPoll } from "./poll.tsx";

type Props<Kind> = Extract<Content, { readonly kind: Kind }> & {
  readonly clicker: Clicker;
  readonly attachments: Attachments | undefined;
};

export const Line = ({ text }: { readonly text: string }) => (
  <span dangerouslySetInnerHTML={{ __html: renderLine(text) }} />
);

interface ProseProps {
  readonly text: string | null;
  readonly class?: string;
  readonly attachments?: Attachments | undefined;
}

export const Prose = ({ text, class: kind, attachments }: ProseProps) =>
  text ? <div class={kind} dangerouslySetInnerHTML={{ __html: renderProse(text, [], attachments) }} /> : null;

export const Title = ({ title, question }: { readonly title: string; readonly question: string | null }) => (
  <Fit max={24} class="title">
    <h1>
      <Line text={title} />
    </h1>
    <Prose text={question} />
  </Fit>
);

export const Text = ({ text, attachments }: Props<"text">) => (
  <Fit max={21}>
    <Prose {...{ text, attachments }} />
  </Fit>
);

/** The room for a line of code, and the width of a character as a share of the font's size. */
const [lineWidth, advance] = [canvas.width - 72, 0.6];

/** The solution of a task takes the place of its statement. */
export function Listing({ lead, code, solution, clicker }: Props<"listing">) {
  const [beat] = useBeats(clicker, solution ? 1 : 0, { onPaper: 0 });
  const longest = Math.max(
    ...`${code}\n${solution?.startsWith("```") ? solution : ""}`.split("\n").map(({ length }) => length),
  );
  return (
    <Fit max={19} class="listing">
      <div style={{ "--unwrapped": `${lineWidth / (advance * longest)}px` }}>
        {beat === 0 && <Prose class="lead" text={lead} />}
        <pre>
          <code dangerouslySetInnerHTML={{ __html: highlightCode(code, "typescript") }} />
        </pre>
        {beat === 1 && <Prose class="worked" text={`**A solution**\n\n${solution}`} />}
      </div>
    </Fit>
  );
}

/** Without a room, a poll is a show of hands, followed by the answer. */
export function Question({ question: { text, choices, right }, clicker }: Props<"poll">) {
  const [beat] = useBeats(clicker, 1, { onPaper: 0 });
  return (
    <Poll
      question={<Line text={text} />}
      choices={choices.map((choice, index) => ({
        label: <Line text={choice} />,
        isRight: beat === 1 && index === right,
      }))}
    />
  );
}

/** The choices of a written slide's poll, with the room's votes if it is being asked. */
export function Choices({
  question,
  isAnswered,
}: Pick<Props<"poll">, "question"> & { readonly isAnswered: boolean }) {
  const votes = roomPoll.value?.choices;
  const total = votes?.reduce((sum, { count }) => sum + count, 0) || 1;
  return (
    <ol class="choices">
      {question.choices.map((choice, index) => {
        const vote = votes?.[index];
        const isRight = roomPoll.value ? vote?.isRight === true : isAnswered && index === question.right;
        return (
          <li
            key={index}
            data-right={isRight}
            style={{ "--share": `${(100 * (vote?.count ?? 0)) / total}%` }}
          >
            <b>{letterOf(index)}</b>
            <Line text={choice} />
            {vote && <b class="votes">{tallyText(vote.count, vote.before)}</b>}
            <strong>{isRight && "✓"}</strong>
          </li>
        );
      })}
    </ol>
  );
}
