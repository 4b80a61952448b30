import { signal } from "@preact/signals";
import { object, safeParse, string } from "valibot";
import type { Attempt, Exercise, Solution } from "../../host/exercises.ts";
import type { PageHost } from "../../host/host.ts";
import type { Drafts } from "./drafts.ts";
import { Saver, type Document, type Version } from "./saver.ts";

type SolutionHost = Pick<
  PageHost,
  "solution" | "saveSolution" | "keepAttempt" | "offerAttempt" | "settleSolution"
>;

/** The text of a solution's draft, or null if it is damaged. */
export function solutionIn(draft: unknown): string | null {
  const { success, output } = safeParse(object({ text: string() }), draft);
  return success ? output.text : null;
}

/** A solution on the page. Any text that gets replaced is first saved as an attempt. */
export class SolutionText {
  readonly text;
  /** Earlier versions of the solution, newest first. */
  readonly attempts;
  readonly saver: Saver<string>;

  constructor(
    host: SolutionHost,
    { slug, solution, attempts }: Pick<Exercise, "slug" | "solution" | "attempts">,
    drafts?: Drafts,
  ) {
    this.text = signal(solution.text);
    this.attempts = signal<readonly Attempt[]>(attempts);
    this.saver = new Saver(this.#document(host, slug), versionOf(solution), drafts);
  }

  edit(text: string): void {
    if (text === this.text.peek()) return;
    this.text.value = text;
    this.saver.textChanged();
  }

  /** Saves until the host has what the page shows. @returns false if a save failed or conflicts with another's. */
  async save(): Promise<boolean> {
    while (this.saver.isDirty) if (!(await this.saver.save())) return false;
    return true;
  }

  /** Replaces the text, after saving the current one as an attempt. */
  async replace(text: string): Promise<void> {
    await this.saver.keepOwn();
    this.edit(text);
    await this.save();
  }

  #document(host: SolutionHost, slug: string): Document<string> {
    const { text, attempts } = this;
    const show = (content: string): void => void (text.value = content);
    return {
      kind: "solution",
      slug,
      content: () => text.peek(),
      hasSameText: (one, other) => one === other,
      show,
      takeText: show,
      draft: () => ({ text: text.peek() }),
      withDraft: (_, draft) => solutionIn(draft),
      load: async () => versionOf(await host.solution(slug)),
      async save(content, revision) {
        const outcome = await host.saveSolution(slug, content, revision);
        return outcome.kind === "saved"
          ? { kind: "saved", revision: outcome.solution.revision }
          : { kind: "conflict", current: versionOf(outcome.current) };
      },
      async keep(content) {
        attempts.value = await host.keepAttempt(slug, content);
        return "Earlier attempts";
      },
      offer: async (content) => void (attempts.value = await host.offerAttempt(slug, content)),
      settle: async (id) => void (attempts.value = await host.settleSolution(slug, id)),
    };
  }
}

const versionOf = ({ revision, text, other }: Solution): Version<string> => ({
  revision,
  content: text,
  other: other ? { id: other.id, content: other.text } : null,
});
