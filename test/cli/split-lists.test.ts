import { expect, it, onTestFinished, vi } from "vitest";
import { main } from "../../src/cli/main.ts";

async function errorOf(args: readonly string[]): Promise<string> {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => {
    write.mockRestore();
    process.exitCode = undefined;
  });
  await main(args);
  return write.mock.calls.map(([text]) => String(text)).join("");
}

const lists = [
  ["experiment leader-crash --set", "patience=100,800"],
  ["experiment leader-crash --compare", "heartbeat=25,50"],
  ["cluster run --nemesis", "kill,fill"],
  ["cluster run --nemesis", "kill,cut,fill"],
  ["exam --papers 1 --questions", "chosen,adopt"],
] as const;

it.each(lists)("paxoslab %s %s advises quotes if the commas have become spaces", async (command, list) => {
  expect(await errorOf([...command.split(" "), list.replaceAll(",", " ")])).toContain("Put a list in quotes");
});

it.each(lists)("paxoslab %s %s advises quotes if the items have become arguments", async (command, list) => {
  expect(await errorOf([...command.split(" "), ...list.split(",")])).toContain("Put a list in quotes");
});

it.each([
  "experiment leader-crash --set patience=long",
  "cluster run --nemesis flood",
  "cluster run none.ts",
])("paxoslab %s does not blame the shell", async (command) => {
  const error = await errorOf(command.split(" "));
  expect(error).toMatch(/long|flood|none\.ts/);
  expect(error).not.toContain("quotes");
});
