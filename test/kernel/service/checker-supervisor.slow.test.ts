import { expect, it } from "vitest";
import { CheckerSession } from "../../../src/kernel/service/checker-session.ts";
import { Notebook } from "../../../src/kernel/service/notebook.ts";
import { Project } from "../../../src/kernel/service/project.ts";
import {
  CheckerUnavailableError,
  CheckerSupervisor,
} from "../../../src/kernel/service/checker-supervisor.ts";

it("CheckerSupervisor reports each failed start, and gives up after three", async () => {
  let starts = 0;
  const keeper = new CheckerSupervisor(
    async () => {
      starts += 1;
      throw new Error("It is not installed.");
    },
    () => undefined,
  );
  const use = async (): Promise<unknown> => keeper.use(() => 1);
  for (let time = 0; time < 3; time += 1) {
    await expect(use()).rejects.toThrow(
      new CheckerUnavailableError("The type checker cannot be started: It is not installed."),
    );
  }
  await expect(use()).rejects.toThrow(
    new CheckerUnavailableError("The type checker is unavailable, so cells run unchecked."),
  );
  expect(starts).toBe(3);
});

it("CheckerSupervisor reports a checker that dies mid-request, and restarts it for the next", async () => {
  const project = new Project("/");
  const problems: unknown[] = [];
  const keeper = new CheckerSupervisor(
    async () => CheckerSession.start(project, new Notebook(project, [])),
    (problem) => problems.push(problem),
  );
  let first: CheckerSession | undefined;
  const ended = keeper.use(async (session) => {
    first = session;
    session.stop();
    return session.request("workspace/symbol", { query: "" });
  });
  await expect(ended).rejects.toThrow(
    new CheckerUnavailableError("The type checker has stopped: it was terminated by SIGKILL."),
  );
  expect(await keeper.use((session) => session !== first)).toBe(true);
  expect(problems).toEqual(["The type checker has stopped: it was terminated by SIGKILL."]);
  keeper.stop();
});

it("CheckerSupervisor.sleep stops the checker, and the next request starts a new one", async () => {
  const project = new Project("/");
  const problems: unknown[] = [];
  let starts = 0;
  const keeper = new CheckerSupervisor(
    async () => {
      starts += 1;
      return CheckerSession.start(project, new Notebook(project, []));
    },
    (problem) => problems.push(problem),
  );
  const first = await keeper.use((session) => session);
  keeper.sleep();
  expect(await first.whenExited).toBe("it was terminated by SIGKILL");
  expect(starts).toBe(1);
  expect(await keeper.use((session) => session !== first)).toBe(true);
  expect([starts, problems]).toEqual([2, []]);
  keeper.stop();
});
