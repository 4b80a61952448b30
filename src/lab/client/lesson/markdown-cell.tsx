import { useMemo } from "preact/hooks";
import type { Heading, Question } from "../../../kernel/ipynb/browser.ts";
import { visibleHeadings, visibleText, type HiddenPart } from "../../shared/spoilers.ts";
import { exerciseSlugIn, lessonSlugIn } from "../address.ts";
import { useEditors } from "../editor/lazy.ts";
import { isLearnerCell, type ProseCellModel, isPending } from "../model/cell.ts";
import { followLink, Button } from "../ui/controls.tsx";
import { hinglish, translate } from "../ui/reading-language.ts";
import { renderProse } from "./prose.ts";
import { RestoreCellButton, CellActions, type CellProps } from "./cell-actions.tsx";
import { editCell } from "./commands.ts";
import { explainTerm, withTerms } from "./terms.ts";
import { QuestionForm } from "../question/question-form.tsx";
import { letterOf } from "../../shared/deck/slide.ts";
import { answerTo, commit, heldIn, settlingCells, type HeldQuestion } from "../question/settling.ts";

interface Props extends CellProps<ProseCellModel> {
  readonly headings: readonly Heading[];
  readonly hidden: HiddenPart | null;
}

/** A text cell, which is rendered unless the learner chooses to edit it. */
export function MarkdownCell({ cell, model, headings, hidden }: Props) {
  // The source of a question contains its answer.
  if (cell.isEditing.value && !heldIn(model, cell)) return <TextEditor cell={cell} model={model} />;
  return <RenderedText cell={cell} model={model} headings={headings} hidden={hidden} />;
}

function RenderedText({ cell, model, headings, hidden }: Props) {
  const text = visibleText(cell.shown.value, hidden);
  const html = useMemo(
    () => withTerms(renderProse(text, visibleHeadings(headings, hidden), cell.attachments)),
    [text, headings],
  );
  return (
    <section
      class="prose-cell"
      id={proseId(cell)}
      data-cell={cell.id}
      tabIndex={-1}
      aria-label="Text"
      onClick={followCourseLink}
      // A double click edits only the learner's own cells. In the lesson's text it selects a word.
      onDblClick={(event) => isLearnerCell(cell) && !isOnControl(event) && editCell(cell)}
    >
      {cell.question.value ? (
        <QuestionView cell={cell} question={cell.question.value} model={model} />
      ) : (
        <div
          class="prose"
          onPointerOver={(event) => event.pointerType === "mouse" && explainTerm(event)}
          onFocusIn={explainTerm}
          onClick={explainTerm}
          lang={cell.shown.value === cell.source.value ? undefined : hinglish}
          dangerouslySetInnerHTML={{ __html: html === "" ? placeholder : html }}
        />
      )}
      <span class="actions">
        <CellActions cell={cell} model={model} />
      </span>
    </section>
  );
}

/** The lab's own element ids contain a colon, so they cannot collide with ids from notebooks. */
const proseId = ({ id }: ProseCellModel): string => `lab:text-${id}`;

const placeholder = '<p class="empty">Empty text cell. Press Enter to edit it.</p>';

function TextEditor({ cell, model }: CellProps<ProseCellModel>) {
  const editors = useEditors(true);
  return (
    <section class="prose-cell writing" data-cell={cell.id} tabIndex={-1} aria-label="Text cell being edited">
      {editors && (
        <editors.Editor
          source={cell.source}
          label="Markdown source"
          edit={(text) => model.edit(cell, text)}
          storageId={`${model.slug}/${cell.id}`}
          isTabStop={false}
        />
      )}
      <div class="below">
        <span>
          <kbd>Shift</kbd> <kbd>Enter</kbd> to render
        </span>
        <span class="actions">
          <RestoreCellButton cell={cell} model={model} />
        </span>
      </div>
    </section>
  );
}

function isOnControl({ target }: MouseEvent): boolean {
  return target instanceof Element && target.closest("a, button, summary, input, label") !== null;
}

/** Follows links to lessons and exercises without a page load, so that Back returns to the same position. */
function followCourseLink(event: MouseEvent): void {
  const page = (event.target as Element).closest("a")?.getAttribute("href")?.replace(/#.*/, "") ?? "";
  if (lessonSlugIn(page) !== null || exerciseSlugIn(page) !== null) followLink(event);
}

/** A question: the learner commits to a choice, sees the outputs that reveal the answer, and reads the explanation. */
function QuestionView({
  cell,
  question,
  model,
}: CellProps<ProseCellModel> & { readonly question: Question }) {
  const answer = answerTo(cell);
  const held = heldIn(model, cell);
  const isHeld = held !== undefined;
  const vote = held?.poll?.choose ?? null;
  const shown = cell.shownQuestion.value ?? question;
  const choices = question.choices.map(
    (choice, index) => `${isHeld ? `**${letterOf(index)}** ` : ""}${shown.choices[index] ?? choice}`,
  );
  return (
    <QuestionForm
      name={cell.id}
      lang={cell.shown.value === cell.source.value ? undefined : hinglish}
      question={{ ...shown, choices, right: question.right }}
      chosen={question.choices.indexOf(
        (isHeld ? held.poll?.vote : (answer?.choice ?? cell.choice.value)) ?? "",
      )}
      choose={(index) =>
        vote ? vote(question.choices[index]!) : model.choose(cell, question.choices[index]!)
      }
      isAnswered={isHeld ? vote === null : answer !== null}
      isSettled={answer?.isSettled === true && !isHeld}
      commit={isHeld ? null : () => commit(model, cell)}
      skip={() => model.reveal(cell)}
      isSkipped={cell.isRevealed.value}
    >
      {isHeld && (
        <p role="status" class="asked-in-room">
          {pollStatus(held)}
        </p>
      )}
      {answer?.isSettled === false && !isHeld && <RunNext cell={cell} model={model} />}
    </QuestionForm>
  );
}

function pollStatus({ poll }: HeldQuestion): string {
  if (poll === null) return "The instructor will put this question to the room.";
  if (poll.choose === null) return "The poll is closed. The instructor will reveal the answer.";
  return poll.vote === null
    ? "The poll is open. Click your answer."
    : "This is your answer. You can change it until the question is closed.";
}

function RunNext({ cell, model }: CellProps<ProseCellModel>) {
  const cells = settlingCells(model.cells.value, cell);
  const isRunning = cells.some(isPending);
  const run = () => cells.forEach((each) => model.run(each));
  return (
    <p class="do">
      <Button data-next aria-disabled={isRunning} onClick={run}>
        {cells.length === 1 ? translate("Run the next cell") : `Run the next ${cells.length} cells`}
      </Button>
      <span role="status">
        {isRunning ? "Running…" : translate("The output shows whether you are right.")}
      </span>
    </p>
  );
}
