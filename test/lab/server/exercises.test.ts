import { readFile, writeFile } from "node:fs/promises";
import { describe, expect, test } from "vitest";
import type { Attempt, Exercise, Solution } from "../../../src/lab/host/exercises.ts";
import { parseTask } from "../../../src/lab/server/exercises/task.ts";
import { serverOfSuite } from "./server-for-tests.ts";

describe("the lab's exercises API", () => {
  const server = serverOfSuite();

  const ask = async (method: "GET" | "PUT" | "POST", path: string, payload?: object) =>
    server.ask(method, `exercises/${path}`, payload);
  const file = (): string => server.path("exercises/ballots/ballots.ts");

  test("returns the stub without creating a file", async () => {
    const exercise = (await ask("GET", "ballots")).json<Exercise>();
    expect(exercise).toMatchObject({ title: "Ballots", lesson: "00-welcome", solution: { revision: null } });
    expect(exercise.solution.text).toBe(exercise.stub);
    await expect(readFile(file())).rejects.toThrow("ENOENT");
  });

  const importable = async (slug: string): Promise<readonly string[]> =>
    ((await ask("GET", slug)).json<Exercise>().importable ?? []).map(
      ({ name, module, isType }) => `${isType ? "type " : ""}${name} ${module.split("/").at(-1)}`,
    );

  test("lists the helpers that the grader allows as importable", async () => {
    const names = await importable("leader");
    expect(names).toEqual(
      expect.arrayContaining([
        "compareBallots core",
        "andThen core",
        "type Service core",
        "type SlotProposal multi-paxos",
      ]),
    );
    expect(names.filter((name) => /^\w+ multi-paxos/.test(name))).toEqual([
      "commandsIn multi-paxos",
      "noOp multi-paxos",
    ]);
    expect(
      names.filter((name) => /\b(inWords|Vocabulary|compareData|LogAccess|ClientCommand) /.test(name)),
    ).toEqual(["type ClientCommand core"]);
  });

  test("lists no importable helper that solves the exercise, and only the types of other modules of the stub", async () => {
    const ballots = await importable("ballots");
    expect(ballots).toContain("formatBallot core");
    expect(ballots).not.toContain("compareBallots core");
    const ofProtocol = (await importable("acceptor")).filter((name) => name.endsWith(" single-decree"));
    expect(ofProtocol).toContain("type AcceptorState single-decree");
    expect(ofProtocol.filter((name) => !name.startsWith("type "))).toEqual([]);
  });

  test("a save makes the file, and is refused once another program has written it", async () => {
    const first = await ask("PUT", "ballots/solution", { text: "// mine\n", revision: null });
    expect(first.json()).toMatchObject({ kind: "saved", solution: { text: "// mine\n" } });
    const { revision } = first.json<{ readonly solution: Solution }>().solution;
    await writeFile(file(), "// theirs\n");
    const second = await ask("PUT", "ballots/solution", { text: "// mine again\n", revision });
    expect(second.statusCode).toBe(409);
    expect(second.json()).toMatchObject({ kind: "conflict", current: { text: "// theirs\n" } });
    expect(await readFile(file(), "utf8")).toBe("// theirs\n");
  });

  test("backs up the text that was overwritten, each distinct attempt once, and never the stub", async () => {
    const { stub } = (await ask("GET", "ballots")).json<Exercise>();
    for (const text of ["// one\n", "// one\n", stub]) await ask("POST", "ballots/attempts", { text });
    const kept = await ask("POST", "ballots/attempts", { text: "// two\n" });
    const texts = kept
      .json<readonly Attempt[]>()
      .map(async ({ name }) => (await ask("GET", `ballots/attempts/${name}`)).json());
    expect(await Promise.all(texts)).toEqual(["// two\n", "// one\n", "// mine\n"].map((text) => ({ text })));
  });

  test.each([
    "ballots.ts",
    "../quorum/quorum.ts",
    "ballots.attempt-9.ts",
    "ballots.attempt-/../ballots.attempt-1.ts",
  ])("returns 404 for the attempt %s", async (name) => {
    expect((await ask("GET", `ballots/attempts/${encodeURIComponent(name)}`)).statusCode).toBe(404);
  });

  test("returns 404 for an unknown exercise", async () => {
    expect((await ask("GET", "nonsense")).statusCode).toBe(404);
  });
});

test("parseTask keeps a README's commands, but drops its title and hints", () => {
  const readme =
    "# Title\n\nWrite it.\n\n```sh\nnpx paxoslab learn a\n```\n\n## The contract\n\nIt holds.\n\n## Hints\n\nSecret.";
  expect(parseTask(readme)).toEqual({
    introduction: "Write it.\n\n```sh\nnpx paxoslab learn a\n```",
    contract: "## The contract\n\nIt holds.",
    hints: [],
  });
});
