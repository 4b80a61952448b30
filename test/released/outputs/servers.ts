/** Uses a build's lab, kernel and workshop as their clients do, to observe the JSON and CSV that they answer with. */
import { spawn } from "node:child_process";
import { on, once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { optionsIn, type Place } from "./commands.ts";
import { fieldsOfCsv, fieldsOfJson, type Observation, type Observations } from "./shape.ts";

/** Starts a server, and waits until it has printed what `ready` matches. */
export async function served({ program, folder }: Place, line: string, ready: RegExp) {
  const child = spawn(process.execPath, [program, ...line.split(" ")], {
    ...optionsIn(folder),
    stdio: ["ignore", "pipe", "inherit"],
  });
  const closed = once(child, "close");
  let printed = "";
  for await (const [chunk] of on(child.stdout, "data", { close: ["end"] }))
    if (ready.test((printed += String(chunk)))) break;
  const found = ready.exec(printed)?.groups;
  if (found === undefined) throw new Error(`"${line}" did not start:\n${printed}`);
  return {
    found: found as Readonly<Record<string, string>>,
    async [Symbol.asyncDispose]() {
      child.kill("SIGINT");
      await closed;
    },
  };
}

export const labIn = async (place: Place, work: string) =>
  served(
    place,
    `lab --no-open --port 0 --notebooks lessons --work ${work}`,
    /(?<address>http:\S+\/)\?token=(?<token>\w+)\s/,
  );

export const workshopIn = async (place: Place, options: string) =>
  served(
    place,
    `workshop --host 127.0.0.1 --port 0 ${options}`,
    /code +(?<code>\S+)[^]*(?<address>http:\S+\/)instructor\/#(?<key>\S+)\s/,
  );

/** Returns a function that makes a request such as `GET api/status`, and notes its answer in `observed`. */
export function clientOf(address: string, authorization: string, observed: Record<string, Observation> = {}) {
  // oxlint-disable-next-line typescript/no-explicit-any -- The answers come from several releases, so no type describes them.
  return async (request: string, body?: object, name = request): Promise<any> => {
    const [method, path] = request.split(" ") as [string, string];
    const headers = { authorization, ...(body && { "content-type": "application/json" }) };
    const response = await fetch(address + path, {
      method,
      headers,
      ...(body && { body: JSON.stringify(body) }),
    });
    const [text, { status }] = [await response.text(), response];
    const data: unknown = response.headers.get("content-type")?.includes("json") ? JSON.parse(text) : text;
    const fields = typeof data === "string" ? path.endsWith(".csv") && fieldsOfCsv(data) : fieldsOfJson(data);
    // The version of a room's view counts its changes.
    if (fields && path.endsWith("/view") && response.ok) fields["$.version"] = typeof Object(data).version;
    observed[name] = { status, ...(fields && { fields }) };
    return data;
  };
}

export async function observeLab(place: Place): Promise<Observations> {
  const observed: Record<string, Observation> = {};
  await using lab = await labIn(place, "work");
  const { address = "", token } = lab.found;
  const ask = clientOf(address, `token ${token}`, observed);
  const { cells } = await ask("GET lab/api/lessons/01-sums");
  cells[1].answer = { choice: "three", isSettled: true, settledOn: "2026-12-01" };
  cells.push({ kind: "markdown", id: "learner-note", source: "My note: ₹500 crore." });
  const saved = await ask("PUT lab/api/lessons/01-sums", { revision: null, cells });
  await ask(
    "PUT lab/api/lessons/01-sums",
    { revision: null, cells: cells.slice(1) },
    "a save that conflicts",
  );
  await ask("GET lab/api/recall/2026-12-20");
  await ask("POST lab/api/recall", {
    day: "2026-12-20",
    kind: "answered",
    name: "01-sums/ask-sum",
    isRight: true,
  });
  const { revision } = await ask("GET lab/api/exercises/acceptor/solution");
  const text = readFileSync(join(place.folder, "class/Bela_Sen/acceptor.ts"), "utf8");
  await ask("PUT lab/api/exercises/acceptor/solution", { text, revision });
  await ask("POST lab/api/exercises/acceptor/hints", { nth: 1 });
  // The answer completes the lesson, and only an unfinished one has all the fields of its progress.
  const unanswered = cells.with(1, { ...cells[1], answer: undefined });
  const reopened = await ask("PUT lab/api/lessons/01-sums", { revision: saved.revision, cells: unanswered });
  await ask("POST lab/api/levels", { levels: { 3: { moves: [], best: 4 } } });
  await ask("GET lab/api/course");
  await ask("PUT lab/api/lessons/01-sums", { revision: reopened.revision, cells });
  for (const path of ["exercises/acceptor", "lessons/missing", "notebooks", "work"])
    await ask(`GET lab/api/${path}`);
  const session = await ask("POST api/sessions", {
    path: "a.ipynb",
    name: "a",
    type: "notebook",
    kernel: { name: "paxoslab" },
  });
  for (const path of ["", "/status", "/me", "/kernelspecs/paxoslab", "/kernels", "/sessions", "/contents"])
    await ask(`GET api${path}`);
  const channels = `${address.replace("http", "ws")}api/kernels/${session.kernel.id}/channels?token=${token}`;
  return { ...observed, ...(await observeKernel(channels)) };
}

const kernelRequests = {
  kernel_info: {},
  execute: { code: "console.log(1); const sum = 1 + 2; sum", silent: false },
  complete: { code: "Math.hyp", cursor_pos: 8 },
  inspect: { code: "Math.hypot", cursor_pos: 8, detail_level: 0 },
  is_complete: { code: "if (" },
  history: { hist_access_type: "tail", n: 1, output: false, raw: true },
  comm_info: {},
};

async function observeKernel(address: string): Promise<Observations> {
  const observed: Record<string, Observation> = {};
  const socket = new WebSocket(address);
  const messages = on(socket, "message", { close: ["close"] });
  await once(socket, "open");
  for (const [name, content] of Object.entries(kernelRequests)) {
    const header = {
      msg_id: name,
      msg_type: `${name}_request`,
      session: "test",
      username: "",
      version: "5.3",
    };
    socket.send(JSON.stringify({ channel: "shell", header, parent_header: {}, metadata: {}, content }));
    for (const awaited = new Set(["reply", "idle"]); awaited.size > 0;) {
      const message = JSON.parse((await messages.next()).value![0].data);
      if (message.parent_header.msg_id !== name) continue;
      awaited.delete(message.channel === "shell" ? "reply" : message.content.execution_state);
      observed[`kernel: ${message.header.msg_type}`] = {
        status: "sent",
        fields: fieldsOfJson(message.content),
      };
    }
  }
  socket.close();
  return observed;
}

export async function observeWorkshop(place: Place): Promise<Observations> {
  const observed: Record<string, Observation> = {};
  await using workshop = await workshopIn(place, "--data room --plan plan.yaml");
  const { address = "", code, key } = workshop.found;
  const instructor = clientOf(address, `Bearer ${key}`, observed);
  await instructor("GET room/front");
  const asha = clientOf(
    address,
    `Bearer ${(await instructor("POST room/join", { code, name: "Asha" })).key}`,
    observed,
  );
  const deed = {
    kind: "checked",
    exercise: "acceptor",
    points: 1,
    of: 13,
    failing: "a check",
    idea: null,
    text: "// mine",
  };
  await asha("POST room/reports", { reports: [{ page: "a", number: 1, deed }] });
  await asha("PUT room/work", { files: { "exercises/acceptor/acceptor.ts": "// mine" } });
  await instructor("POST room/instructor/moves", { kind: "step", step: 0 });
  for (const path of ["view", "work"]) await asha(`GET room/${path}`);
  for (const path of ["view", "results.csv"]) await instructor(`GET room/instructor/${path}`);
  await asha("GET room/instructor/view", undefined, "a participant asks for the instructor's view");
  return observed;
}
