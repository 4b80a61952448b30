import { expect, test } from "vitest";
import { describeLab } from "./suite.ts";

describeLab("the lab in a browser", (visit) => {
  test("runs an edited cell in its kernel and saves the result", async () => {
    const lesson = await visit.openLesson("00-first-steps");
    await lesson.type("sum", "6 * 111");
    await lesson.run("sum");
    await lesson.isSaved();
    expect(await lesson.output("sum").textContent()).toBe("666");
  });
});
