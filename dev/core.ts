import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { root } from "./places.ts";

/** Compiles the core of the model checker to WebAssembly, and writes it as a module: so no program has to read a file for it. */

const common = [
  "src/engine/check/assembly/index.ts --outFile core.wasm",
  "-O3 --runtime stub --noAssert --use abort=",
  // The second thread makes its instance while the memory is in use, so an instance must not write to it.
  "--enable threads --importMemory --zeroFilledMemory --maximumMemory 65536",
  // Addresses have 32 bits.
  "--disableWarning 201",
].flatMap((line) => line.split(" "));

interface Compiler {
  main(
    args: readonly string[],
    options: { stderr: NodeJS.WriteStream; writeFile(name: string, contents: Uint8Array): void },
  ): Promise<{ readonly error: Error | null }>;
}

// The optimiser is itself WebAssembly, and runs too briefly to repay V8's optimising compiler.
setFlagsFromString("--no-wasm-dynamic-tiering --no-wasm-tier-up");

// TypeScript must not follow this import, because AssemblyScript's declarations would change the types of all arrays.
const compiler = (await import(import.meta.resolve("assemblyscript/asc"))) as Compiler;

async function compiled(name: string, ...options: readonly string[]): Promise<string> {
  let base64 = "";
  const { error } = await compiler.main([...common, ...options, "--baseDir", root], {
    stderr: process.stderr,
    writeFile: (_, contents) => void (base64 = Buffer.from(contents).toString("base64")),
  });
  if (error !== null) throw error;
  return `export const ${name}: string = "${base64}";\n`;
}

// A module says whether its memory is shared, and a page can only share memory if its server allows that.
const modules = [await compiled("unshared"), await compiled("shared", "--sharedMemory")];
writeFileSync(
  join(root, "src/engine/check/engine/compiled.ts"),
  `// Made by dev/core.ts.\n${modules.join("")}`,
);
