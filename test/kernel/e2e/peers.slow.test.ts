import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { findKernelSpec, installKernelSpec } from "../../../src/kernel/client/index.ts";
import { installPeers } from "../../support/peers/index.ts";
import { python, whyNoPython } from "../../support/python.ts";
import { typed } from "../../support/typed.ts";
import { newSession } from "./session.ts";
import { folderOfTest } from "../../support/folders.ts";
import { needs } from "../../support/needs.ts";

/** Starts our kernel by its specification, as JupyterLab does, and talks to it. */
const pythonClient = `
import sys, time
from jupyter_client.manager import start_new_kernel
manager, client = start_new_kernel(kernel_name="paxoslab", startup_timeout=120)
def reply_to(msg_id):
    while True:  # a client that waited for the kernel may have asked more often than it listened
        reply = client.get_shell_msg(timeout=120)
        if reply["parent_header"]["msg_id"] == msg_id:
            return reply["content"]
def ask(code):
    return reply_to(client.execute(code))
outputs = []
client.execute_interactive("console.log('hi'); 6 * 7", timeout=120, output_hook=outputs.append)
print([m["content"].get("text") or m["content"]["data"] for m in outputs if m["msg_type"] in ("stream", "execute_result")])
spinning = client.execute("let kept = 5; console.log('spinning'); while (true) {}")
while client.get_iopub_msg()["msg_type"] != "stream":
    pass
manager.interrupt_kernel()
print(reply_to(spinning)["ename"])
# On a machine that does much else, one beat or another may come late.
print(ask("kept")["status"], any(client.hb_channel.is_beating() or time.sleep(0.5) for _ in range(20)))
manager.restart_kernel()
client.wait_for_ready(timeout=120)
print(ask("kept")["ename"])
client.stop_channels()
manager.shutdown_kernel()
print(manager.is_alive())
`;

it("our kernel serves Jupyter's own Python client", needs(whyNoPython("jupyter_client")), async () => {
  const prefix = folderOfTest();
  await installKernelSpec({ kind: "prefix", prefix });
  const { stdout, stderr } = spawnSync(python, ["-c", pythonClient], {
    encoding: "utf8",
    env: { ...process.env, ...typed, JUPYTER_PATH: join(prefix, "share", "jupyter") },
  });
  expect(stdout.split("\n"), stderr).toEqual([
    "['hi\\n', {'text/plain': '42'}]",
    "Interrupted",
    "ok True",
    // Gone with the old process, so that its name means nothing to the compiler either.
    "TypeScriptError",
    "False",
    "",
  ]);
});

it("our client drives stock tslab", async () => {
  vi.stubEnv("JUPYTER_PATH", installPeers());
  const spec = await findKernelSpec("tslab");
  // tslab wants @types/node near the notebook.
  const { kernel, run } = await newSession({ spec, cwd: process.cwd() });
  expect((await run("const x: number = 41; console.log(x + 1)")).stdout).toBe("42\n");
  expect((await run("const y: number = 'text'")).reply.status).toBe("error");
  const { pid } = kernel;
  await kernel.shutdown();
  expect(() => process.kill(pid ?? 0, 0)).toThrow("ESRCH");
});
