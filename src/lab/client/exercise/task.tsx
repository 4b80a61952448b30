import type { Exercise, Task } from "../../host/exercises.ts";
import { LanguageSwitch } from "../ui/header.tsx";
import { useHost } from "../ui/loading.tsx";
import { hinglish, readingLanguage, translate } from "../ui/reading-language.ts";
import { Button } from "../ui/controls.tsx";
import { useMemo } from "preact/hooks";
import { createMarkdown } from "../../../kernel/ipynb/browser.ts";
import { safeHtml } from "../outputs/sanitize.ts";
import type { ExerciseProps } from "../model/exercise.ts";

/** The exercise's description and contract. */
export function TaskText({ model, isWide }: ExerciseProps & { readonly isWide: boolean }) {
  const { exercise } = model;
  const task = taskToRead(exercise);
  const lang = task === exercise ? undefined : hinglish;
  const isFile = useHost().keepsWorkIn === "files";
  return (
    <section class="task" aria-label="The task">
      <h1>{exercise.title}</h1>
      {exercise.hinglish && (
        <LanguageSwitch corrections={`notebooks/hinglish/exercises/${exercise.slug}.md`} />
      )}
      <Markdown text={task.introduction} lang={lang} />
      {task.contract !== "" && (
        <details class="contract" open={isWide}>
          <summary>{translate("Full contract")}</summary>
          <Markdown text={task.contract} lang={lang} />
        </details>
      )}
      {isFile && model.solution.saver.base.value.revision !== null && (
        <p class="soft">
          Your solution is the file <code>{exercise.solution.place}</code>. You can also edit it in your own
          editor, and this page will pick up the changes.
        </p>
      )}
    </section>
  );
}

/** The task in the reading language, falling back to English. */
const taskToRead = (exercise: Exercise): Task =>
  (readingLanguage.value === "hinglish" ? exercise.hinglish : undefined) ?? exercise;

/** The hints opened so far, and a button for the next one, which is chosen to fit the failing checks. */
export function Hints({ model }: ExerciseProps) {
  const { hints } = taskToRead(model.exercise);
  const opened = model.progress.value.hints.filter((index) => index < hints.length);
  const next = model.nextHint.value;
  if (hints.length === 0) return null;
  return (
    <div class="hints">
      <div aria-live="polite">
        {opened
          .toSorted((a, b) => a - b)
          .map((index) => (
            <details key={index} open={index === model.openHint.value}>
              <summary>{hints[index]!.title}</summary>
              <Markdown text={hints[index]!.text} />
            </details>
          ))}
      </div>
      {next !== null && (
        <Button onClick={() => model.showHint(next)}>
          Show a hint{opened.length > 0 && ` (${hints.length - opened.length} left)`}
        </Button>
      )}
    </div>
  );
}

function Markdown({ text, lang }: { readonly text: string; readonly lang?: string | undefined }) {
  const html = useMemo(() => createMarkdown(safeHtml).render(text).html, [text]);
  return <div class="prose" lang={lang} dangerouslySetInnerHTML={{ __html: html }} />;
}

/** Renders a message, formatting the parts between backticks as code. */
export function Sentence({ text }: { readonly text: string }) {
  return (
    <>{text.split("`").map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))}</>
  );
}
