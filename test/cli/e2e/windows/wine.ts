/** Runs Windows programs from Linux, under Wine. */
import { execFileSync, spawn } from "node:child_process";
import { createHash, randomUUID } from "node:crypto";
import { closeSync, cpSync, openSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { stripVTControlCharacters } from "node:util";
import { root } from "../../../../dev/places.ts";
import { shellArgument } from "../../../../src/text/index.ts";
import { whyNoProgram } from "../../../support/needs.ts";

/** A reason for `needs` if this machine cannot install or run Wine. */
export const whyNoWine =
  process.platform !== "linux" || process.arch !== "x64" || whyNoProgram("apt-get") !== undefined
    ? "they need Debian on x64"
    : whyNoProgram("bwrap", "bubblewrap");

const installer = join(root, ".ci/install-wine");
const installerDigest = createHash("sha256").update(readFileSync(installer)).digest("hex").slice(0, 8);
const installation = join(homedir(), `.cache/paxoslab/wine-${installerDigest}`);

/** Real names of users have spaces and letters outside ASCII. */
const user = "Zoë Rao";

export interface WindowsProgram {
  /** What it has printed so far, without Wine's own warnings. */
  output(): string;
  /** Waits until its output matches. @throws Error if it ends first. */
  prints(pattern: RegExp): Promise<RegExpExecArray>;
  /** Presses keys in its console. */
  type(keys: string): void;
  /** Resolves with its exit code, once every process that it has started has ended too. */
  readonly exitCode: Promise<number | null>;
  /** Ends it, and every process that it has started. */
  kill(): Promise<void>;
}

/** A Windows machine with Node 26 and nothing else. It runs one program at a time. */
export class Windows {
  /** The user's folder, as a path of Linux. */
  readonly home: string;
  readonly #folder: string;

  /** @param folder an empty folder for the machine's drive. */
  constructor(folder: string) {
    this.#folder = folder;
    this.home = join(folder, "drive_c/users", user);
  }

  async install(): Promise<void> {
    execFileSync(installer, [installation], { stdio: "pipe" });
    const boot = this.start(["wineboot", "--init"], this.#folder);
    if ((await boot.exitCode) !== 0) throw new Error(`Wine cannot start:\n${boot.output()}`);
    const node = join(this.#folder, "drive_c/Program Files/nodejs");
    cpSync(join(installation, "nodejs"), node, { recursive: true });
  }

  /** @param hasConsole whether the program gets a console, with a keyboard and Ctrl-C. */
  start(args: readonly string[], cwd: string, { hasConsole = false } = {}): WindowsProgram {
    const wine = this.#inWine(args);
    const inConsole = `stty cols 200 rows 50; ${wine.map(shellArgument).join(" ")}`;
    const command = hasConsole ? ["script", "-qefc", inConsole, "/dev/null"] : wine;
    // Under Wine, Node cannot write to a pipe of Linux, but it can write to a file.
    const log = join(this.#folder, `${randomUUID()}.log`);
    const file = openSync(log, "a");
    // Wine's processes detach themselves. In a process namespace, they all end with this one, even if it is killed.
    const namespace = ["--dev-bind", "/", "/", "--unshare-pid", "--proc", "/proc", "--die-with-parent"];
    const child = spawn("bwrap", [...namespace, ...command], {
      cwd,
      env: this.#environment(),
      stdio: [hasConsole ? "pipe" : "ignore", file, file],
    });
    closeSync(file);
    const exitCode = new Promise<number | null>((resolve) => child.on("exit", resolve));
    const output = (): string => plainText(readFileSync(log, "utf8"));
    return {
      output,
      exitCode,
      type: (keys) => void child.stdin!.write(keys),
      async prints(pattern) {
        for (;;) {
          const hasEnded = await Promise.race([exitCode.then(() => true), sleep(200, false)]);
          const match = pattern.exec(output());
          if (match !== null) return match;
          if (hasEnded) throw new Error(`${args.join(" ")} ended without printing ${pattern}:\n${output()}`);
        }
      },
      async kill() {
        child.kill("SIGKILL");
        await exitCode;
      },
    };
  }

  #inWine(args: readonly string[]): readonly string[] {
    const mounts = [
      ["--dev-bind", "/", "/"],
      // Wine's server never removes its folder from /tmp.
      ["--tmpfs", "/tmp"],
      ["--bind", this.#folder, this.#folder],
      // This Wine needs a newer C library than the machine may have.
      ["--ro-bind", join(installation, "usr"), "/usr"],
    ];
    const untilAllEnd = '/usr/lib/wine/wine64 "$@"; code=$?; /usr/lib/wine/wineserver --wait; exit $code';
    return ["bwrap", ...mounts.flat(), "/usr/bin/sh", "-c", untilAllEnd, "sh", ...args];
  }

  /** Most variables of this process are those of npm and Vitest, and contain paths of Linux. */
  #environment(): NodeJS.ProcessEnv {
    const { PATH, NODE_EXTRA_CA_CERTS: certificates } = process.env;
    const network = Object.entries(process.env).filter(([name]) =>
      /proxy$|^npm_config_registry$/i.test(name),
    );
    return {
      ...Object.fromEntries(network),
      ...(certificates !== undefined && { NODE_EXTRA_CA_CERTS: `Z:${certificates}` }),
      PATH,
      USER: user,
      HOME: this.#folder,
      LC_ALL: "C.UTF-8",
      WINEPREFIX: this.#folder,
      WINEPATH: String.raw`C:\Program Files\nodejs`,
      WINEDEBUG: "-all",
      // The first two would offer to download .NET and a browser. Without a display, explorer.exe may start itself without end.
      WINEDLLOVERRIDES: "mscoree=;mshtml=;winemenubuilder.exe=d;explorer.exe=d",
    };
  }
}

/** Wine's console moves the cursor to the right where the program has written spaces. */
const cursorForward = new RegExp(`${String.fromCodePoint(27)}\\[\\d*C`, "g");

const plainText = (log: string): string =>
  stripVTControlCharacters(log.replaceAll(cursorForward, " ")).replaceAll(
    /Wine cannot find the FreeType[^]*?freetype\.org\s*/g,
    "",
  );
