import { useState, useEffect, useRef } from "preact/hooks";
import { Button, download } from "../ui/controls.tsx";
import { string } from "valibot";
import { handInFile } from "../../../grader/intake/hand-in.ts";
import { storeJson, loadJson } from "../model/browser-store.ts";
import type { ExerciseProps } from "../model/exercise.ts";

const nameKey = "paxoslab:hand-in-name";

/** Downloads the solution as a file to submit to a learning platform. It asks for the student's name only once. */
export function HandIn({ model }: ExerciseProps) {
  const [student, setStudent] = useState(() => loadJson(nameKey, string()) ?? "");
  /** The form's status message, or null while the form is closed. */
  const [status, setStatus] = useState<string | null>(null);
  const [saved, setSaved] = useState<string | null>(null);
  const isStale = saved !== null && saved !== model.solution.text.value;
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => void (status === "" && input.current?.focus()), [status]);
  const save = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (student.trim() === "") return setStatus("");
    storeJson(nameKey, student);
    setSaved(null);
    setStatus("Checking your solution …");
    if (model.answer.peek()?.text !== model.solution.text.peek()) await model.judge();
    // Download the file even if judging failed, so that a broken judge makes nobody miss a deadline.
    const [text, answer] = [model.solution.text.peek(), model.answer.peek()];
    const points = answer?.text === text && answer.report.kind === "judged" ? answer.report : null;
    const file = handInFile({ slug: model.exercise.slug, text, student }, points);
    download(new Blob([file.text], { type: "application/octet-stream" }), file.name);
    setSaved(text);
    const next =
      text === model.exercise.stub
        ? "It contains only the starter code, because you have not edited the solution here."
        : "It has not been submitted yet: upload it to your course’s platform.";
    setStatus(`“${file.name}” has been downloaded: ${file.points}. ${next}`);
  };
  return (
    <>
      <Button class="quiet" onClick={(event) => void save(event)}>
        File to hand in
      </Button>
      {status !== null && (
        <form class="hand-in" aria-label="File to hand in" onSubmit={(event) => void save(event)}>
          <label>
            Your full name
            <input
              ref={input}
              value={student}
              required
              maxLength={60}
              autocomplete="name"
              onInput={({ currentTarget }) => setStudent(currentTarget.value)}
            />
          </label>
          <Button type="submit">Save the file</Button> <Button onClick={() => setStatus(null)}>Close</Button>
          <p role="status">
            {isStale ? "You have edited your solution since then. Save the file again." : status}
          </p>
        </form>
      )}
    </>
  );
}
