import { expect, test } from "vitest";
import { lessonsOfCourse } from "../../../workshop/course.ts";
import { describeDecks, flawsInDeck, screens } from "./suite.ts";

const lessons = await lessonsOfCourse("*.ipynb");

describeDecks("the back row", ({ open }) => {
  test.each(lessons.flatMap(({ slug }) => screens.map((screen) => ({ slug, ...screen, screen }))))(
    "can read every slide of $slug at $width × $height",
    async ({ slug, screen }) => {
      expect(await flawsInDeck(await open(`/lessons/${slug}?present`, screen))).toEqual([]);
    },
  );
});
