import { signal } from "@preact/signals";
import { h, type ComponentChild } from "preact";
import { loadString, storeString } from "../model/browser-store.ts";

/** The language in which lessons are shown. Text without a translation stays in English. */
export type ReadingLanguage = "english" | "hinglish";

/** The language tag for Hinglish: Hindi in Latin script. */
export const hinglish = "hi-Latn";

const key = "paxoslab:reading-language";

export const readingLanguage = signal<ReadingLanguage>(
  loadString(key) === "hinglish" ? "hinglish" : "english",
);

export function setReadingLanguage(language: ReadingLanguage): void {
  readingLanguage.value = language;
  // If storage is unavailable, the choice lasts only for this visit.
  storeString(key, language);
}

const inHinglish = {
  "Run all": "Sab chalaaiye",
  Interrupt: "Rokiye",
  Contents: "Vishay",
  Lessons: "Saare paath",
  Previous: "Pichhla",
  Next: "Agla",
  "Commit to this answer": "Yahi jawaab pakka kijiye",
  "Run the next cell": "Agla cell chalaaiye",
  "The output shows whether you are right.": "Isse dikhega ki aap sahi hain ya nahin.",
  Skip: "Chhodiye",
  "Skipped. You can still answer.": "Chhod diya. Aap ab bhi jawaab de sakte hain.",
  "Answer or skip the question above to read on.":
    "Aage padhne ke liye upar ke sawaal ka jawaab dijiye, ya use chhodiye.",
  "Play the game above to read on.": "Aage padhne ke liye upar ka game kheliye.",
  "Skip the game": "Game chhodiye",
  "Full contract": "Poora contract",
};

/** Translates a UI string into the reading language. */
export const translate = (text: keyof typeof inHinglish): ComponentChild =>
  readingLanguage.value === "hinglish" ? h("span", { lang: hinglish }, inHinglish[text]) : text;
