import { basename, join } from "node:path";
import { describe, expect, it } from "vitest";
import { prepareForLearners, readNotebook, readTranslation } from "../../../../src/kernel/ipynb/index.ts";
import { reviewableQuestions, reviewQuestions } from "../../../../src/lab/shared/recall.ts";
import { globIn } from "../../../support/glob.ts";

const root = join(import.meta.dirname, "../../../..");
const lessons = globIn(root, "notebooks/*.ipynb");

/** Words that point at something around the question, which is not there when it comes back. */
const pointing =
  /\b(?:above|below(?! zero)|figure|picture|diagram|next (?:cell|paragraph)|this (?:function|run|lesson|evening)|the same evening|as you saw|you will)\b/i;

describe.each(lessons.map((file) => [basename(file, ".ipynb"), file] as const))("%s", (slug, file) => {
  it("has review questions that make sense outside the lesson", async () => {
    const lasting = reviewableQuestions(prepareForLearners(await readNotebook(file)));
    const translation = await readTranslation(file, "hinglish");
    const old = reviewQuestions({ slug, title: slug, lasting }, translation);
    expect(old).toHaveLength(lasting.length);
    expect(old.length).toBeGreaterThan(0);
    for (const { cell, section, question, hinglish } of old) {
      expect(section, cell).not.toBe("");
      const { text, choices, explanation } = question;
      expect([text, ...choices, explanation].join("\n"), cell).not.toMatch(pointing);
      // A wording of its own would be there in English only.
      expect(hinglish !== undefined, cell).toBe(translation.size > 0);
    }
  });
});
