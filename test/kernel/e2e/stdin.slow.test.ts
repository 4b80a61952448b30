import { describe, expect, it, onTestFinished } from "vitest";
import { Dealer } from "zeromq";
import { address } from "../../../src/kernel/messaging/connection.ts";
import { decode, encode, newMessage, type Message } from "../../../src/kernel/messaging/message.ts";
import { ofType, printed, sharedSession } from "./session.ts";
import { sharedWireKernel } from "./wire-client.ts";
import { newGate } from "../../support/gate.ts";

const session = sharedSession();
const { run, resultOf, errorOf } = session;
const wire = sharedWireKernel();

it("prompt and confirm ask the user, and the cell waits", async () => {
  const asked: (readonly [prompt: string, isPassword: boolean])[] = [];
  const answers = ["Skopje", "", "", "secret", "yes", "Y", "no", ""];
  const { result, messages } = await run(
    `console.log("before");
     [prompt("City?"), prompt("Age", "7"), prompt(), prompt("Key: ", { password: true }),
      confirm("Sure?"), confirm(), confirm("Really?"), confirm("?")]`,
    {
      onInput: (prompt, isPassword) => {
        asked.push([prompt, isPassword]);
        return answers[asked.length - 1] ?? null;
      },
    },
  );
  expect(result?.replaceAll(/\s+/g, " ")).toBe("[ 'Skopje', '7', '', 'secret', true, true, false, false ]");
  expect(asked).toEqual([
    ["City? ", false],
    ["Age [7] ", false],
    ["", false],
    ["Key: ", true],
    ["Sure? [y/N] ", false],
    ["[y/N] ", false],
    ["Really? [y/N] ", false],
    ["? [y/N] ", false],
  ]);
  expect(messages[1]?.content["text"]).toBe("before\n");
});

describe("reading stdin in a cell", () => {
  const readline = `const { createInterface } = await import("node:readline/promises");
    const typed = createInterface({ input: process.stdin, output: process.stdout });`;

  it.each([
    ["a question of readline's", `${readline} await typed.question("Ward? ")`, ["Ward? "], "'A'"],
    [
      "a question with a callback",
      `await new Promise((done) => require("readline").createInterface(process.stdin).question("Ward? ", done))`,
      ["Ward? "],
      "'A'",
    ],
    [
      "a loop over lines",
      `${readline} const all = []; for await (const line of typed) all.push(line); all`,
      ["", "", ""],
      "[ 'A', 'B' ]",
    ],
    [
      "a loop over the stream",
      `let text = ""; for await (const chunk of process.stdin) text += chunk; text`,
      ["", "", ""],
      "'A\\nB\\n'",
    ],
    ["a listener", `String(await new Promise((done) => process.stdin.once("data", done)))`, [""], "'A\\n'"],
    ["file 0", `require("fs").readFileSync(0, "utf8")`, ["", "", ""], "'A\\nB\\n'"],
  ])("prompts the user: %s", async (_, code, questions, result) => {
    const asked: string[] = [];
    const answers = ["A", "B"];
    const onInput = (prompt: string): string | null => {
      asked.push(prompt);
      return answers.shift() ?? null;
    };
    const ran = await run(`{ ${code.replace(/([^;]+)$/, "globalThis.result = $1")} }\nresult`, {
      onInput,
    });
    expect([ran.error, ran.result, asked]).toEqual([undefined, result, questions]);
  });

  it.each([
    `${readline} await typed.question("Ward? ")`,
    `for await (const chunk of process.stdin) chunk;`,
    `await new Promise((done) => process.stdin.once("data", done))`,
    `require("fs").readFileSync(0)`,
  ])("fails at once if the frontend does not support input: %s", async (code) => {
    expect(await errorOf(`{ ${code} }`)).toMatch(/^InputNotSupportedError: This frontend does not support/);
  });

  it("does not prompt for a line that no cell is waiting for", async () => {
    const asked: string[] = [];
    const onInput = (prompt: string): string => `${asked.push(prompt)}`;
    const code = `{ ${readline} await typed.question("?"); await new Promise((done) => setTimeout(done, 100)); }`;
    await run(code, { onInput });
    expect(asked).toEqual(["?"]);
  });
});

it("prompt returns null and confirm returns false when the user cancels", async () => {
  const { result } = await run("[prompt('?', 'default'), confirm('?')]", { onInput: () => null });
  expect(result).toBe("[ null, false ]");
});

it("a frontend without input causes a clear error", async () => {
  const { error } = await run("let kept = 1; prompt('Name?')");
  expect(error).toMatchInlineSnapshot(
    `"InputNotSupportedError: This frontend does not support input requests; run the cell in one that does."`,
  );
  expect(await resultOf("kept")).toBe("1");
});

it("a cell that waits for input can be interrupted, and a late reply is ignored", async () => {
  const { promise: late, resolve: answerLate } = Promise.withResolvers<string>();
  const { error } = await run("let kept = 'kept'; prompt('Name?')", {
    onInput: async () => session.kernel.interrupt().then(async () => late),
  });
  expect(error).toBe("Interrupted: The cell was interrupted.");
  answerLate("late");
  expect(await resultOf("prompt(kept)", { onInput: (prompt) => prompt })).toBe("'kept '");
});

it("an input_reply to another request is ignored, and one without a parent is accepted", async () => {
  const { kernel } = session;
  const heard = session.listen();
  const running = run("prompt('?')", { onInput: () => new Promise(() => undefined) });
  await expect.poll(() => ofType("input_request", heard)).toHaveLength(1);
  const session1 = String(ofType("input_request", heard)[0]?.header.session);
  const reply = (value: string, parent?: Message): Message =>
    newMessage("input_reply", session1, { value }, parent);
  kernel.send("stdin", reply("another", newMessage("input_request", "x", {})));
  kernel.send("stdin", reply("mine"));
  expect((await running).result).toBe("'mine'");
});

it("prompt() in a timer throws once its cell has finished", async () => {
  const heard = session.listen();
  const gate = newGate();
  const code = `const timer = setInterval(() => { if (${gate.isOpen}) { clearInterval(timer); prompt("late?"); } }, 5)`;
  await run(code, { onInput: () => "?" });
  gate.open();
  await expect
    .poll(() => printed(heard))
    .toContain("InputNotSupportedError: A cell can ask for input only while it is running.");
});

/** A socket of a frontend that connects its channels one by one. */
function connected(channel: "shell" | "stdin", routingId: string): Dealer {
  const socket = new Dealer({ routingId, linger: 0 });
  onTestFinished(() => socket.close());
  socket.connect(address(wire.client.connection, channel));
  return socket;
}

async function promptFrom(routingId: string): Promise<Message> {
  const cell = wire.client.newRequest("execute_request", {
    code: "console.log('asking'); prompt('Name?')",
    allow_stdin: true,
  });
  await connected("shell", routingId).send(encode(cell, wire.client.connection.key));
  return cell;
}

it("a frontend that connects to stdin late still receives the input_request", async () => {
  const { client } = wire;
  const { connection } = client;
  const cell = await promptFrom("late");
  await client.until(() => client.about(cell).text.includes("asking"));
  await client.untilAnswering();
  const stdin = connected("stdin", "late");
  const question = decode(await stdin.receive(), connection.key).message;
  expect(question.content).toEqual({ prompt: "Name? ", password: false });
  const answer = newMessage("input_reply", cell.header.session, { status: "ok", value: "Asha" }, question);
  await stdin.send(encode(answer, connection.key));
  await client.until(() => client.about(cell).states.includes("idle"));
  expect(client.about(cell).result).toBe("'Asha'");
});

it("the cell gets an error if the frontend allows input but never connects to stdin", async () => {
  const { client } = wire;
  const cell = await promptFrom("deaf");
  await client.until(() => client.about(cell).states.includes("idle"));
  expect(client.about(cell).published("error")[0]).toMatchObject({
    ename: "InputNotSupportedError",
    evalue: "This frontend accepts input, but is not connected to the stdin channel.",
  });
});
