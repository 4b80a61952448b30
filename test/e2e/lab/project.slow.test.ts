import { test } from "vitest";
import { debugProject } from "../project-page.ts";
import { describeLab } from "./suite.ts";

describeLab("a project in the lab", (visit) => {
  test(
    "shows its stages and the failing run, and replays that run after an edit",
    { timeout: 300_000 },
    async () => {
      await debugProject(await visit.open("/exercises/kv-server"));
    },
  );
});
