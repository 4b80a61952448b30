import { afterAll, describe, expect, it } from "vitest";
import { Graders, SandboxError, type Isolation } from "../../src/grader/index.ts";
import { isPass } from "../../src/judge/core/index.ts";
import { confinedProcesses } from "./hostile/processes.ts";
import { right, stub } from "./hostile/harness.ts";
import { whyNoBubblewrap } from "./bubblewrap.ts";
import { needs } from "../support/needs.ts";

const isolations: readonly Isolation[] = [{ kind: "bubblewrap" }, { kind: "quickjs" }];

const whyNot = whyNoBubblewrap();

for (const isolation of isolations)
  describe(
    `Graders with ${isolation.kind} isolation`,
    needs(isolation.kind === "bubblewrap" ? whyNot : undefined),
    () => {
      const graders = new Graders({ isolation });
      afterAll(() => graders.close());

      const grade = (text: string): ReturnType<Graders["grade"]> =>
        graders.grade({ exercise: "acceptor", text, seed: 7 });

      it("gives the reference solution full marks", async () => {
        const graded = await grade(right);
        expect(graded).toMatchObject({ isolation, verdict: { disqualified: null, seed: 7 } });
        expect(isPass(graded.verdict)).toBe(true);
      });

      it("gives the stub no points", async () => {
        const { verdict } = await grade(stub);
        expect(verdict.points).toBe(0);
      });

      it("still runs the checks of onPrepare if onAccept has an infinite loop", async () => {
        const endless = right.replace("const { promised } = state;", "for (;;);");
        const { verdict } = await grade(endless);
        expect(verdict.cases[0]!.outcome).toEqual({ kind: "passed" });
        expect(JSON.stringify(verdict)).toContain(
          "onAccept never ends, or takes far too long: no answer within 10 million loop iterations and calls",
        );
      });
    },
  );

describe("Graders with a sandbox that is killed from outside", needs(whyNot), () => {
  it("throws SandboxError instead of returning a verdict", async () => {
    const graders = new Graders({ isolation: { kind: "bubblewrap" } });
    const grading = graders.grade({ exercise: "acceptor", text: "for (;;);", seed: 1 });
    const interrupt = setInterval(() => {
      const processes = confinedProcesses();
      // While it starts, a sandbox does not end with its outer process.
      if (!processes.some(({ command }) => command.startsWith("/node"))) return;
      for (const { id, command } of processes) if (command.startsWith("bwrap")) process.kill(id, "SIGINT");
    }, 100);
    await expect(grading).rejects.toThrow(SandboxError);
    clearInterval(interrupt);
    await graders.close();
  });
});
