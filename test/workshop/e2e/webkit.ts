import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { Readable } from "node:stream";
import { Builder, type WebDriver, type WebElement } from "selenium-webdriver";
import type * as Remote from "selenium-webdriver/remote.js";
import { whyNoProgram } from "../../support/needs.ts";

// The declarations of this module have a path that only `require` resolves at run time.
const { DriverService } = createRequire(import.meta.url)("selenium-webdriver/remote") as typeof Remote;

/** Why tests in WebKit cannot run here; undefined if they can. */
export const whyNoWebKit =
  whyNoProgram("WebKitWebDriver", "webkit2gtk-driver") ?? whyNoProgram("Xvfb", "xvfb");

/** How long a page may take for one step on a busy machine. */
const timeoutMs = 90_000;
const pollMs = 50;

/** WebKitGTK, which has the engine of Safari, with an empty profile and on a virtual display of its own. */
export class WebKit {
  readonly driver: WebDriver;
  readonly #cleanup: AsyncDisposableStack;

  private constructor(driver: WebDriver, cleanup: AsyncDisposableStack) {
    this.driver = driver;
    this.#cleanup = cleanup;
  }

  static async launch(): Promise<WebKit> {
    await using cleanup = new AsyncDisposableStack();
    const home = mkdtempSync(join(tmpdir(), "paxoslab-webkit-"));
    cleanup.defer(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 }));

    // WebKitGTK has no headless mode. Xvfb picks a free display and writes its number to descriptor 3 when it is ready.
    const screen = spawn("Xvfb", ["-displayfd", "3", "-nolisten", "tcp", "-screen", "0", "1280x1600x24"], {
      stdio: ["ignore", "ignore", "ignore", "pipe"],
    });
    cleanup.defer(() => void screen.kill());
    await once(screen, "spawn");
    const display = (await text(screen.stdio[3] as Readable)).trim();

    const env = {
      ...process.env,
      DISPLAY: `:${display}`,
      GDK_BACKEND: "x11",
      XDG_CACHE_HOME: home,
      XDG_CONFIG_HOME: home,
      XDG_DATA_HOME: home,
      // Emulating a graphics card would take most of the processor.
      WEBKIT_DISABLE_COMPOSITING_MODE: "1",
    };
    const service = new DriverService.Builder("WebKitWebDriver")
      .addArguments("--host=127.0.0.1")
      .setHostname("127.0.0.1")
      .setEnvironment(env)
      .build();
    cleanup.defer(async () => void (await service.kill()));
    const driver = await new Builder()
      .disableEnvironmentOverrides()
      .usingServer(await service.start())
      .withCapabilities({ browserName: "MiniBrowser" })
      .build();
    cleanup.defer(async () => driver.quit());
    await driver.manage().window().setRect({ width: 1280, height: 1000 });
    return new WebKit(driver, cleanup.move());
  }

  async close(): Promise<void> {
    await this.#cleanup.disposeAsync();
  }

  /**
   * Waits for an element.
   *
   * @param selector in CSS; `outer >>> inner` looks for `inner` in the shadow roots below `outer`.
   * @param content a part of the element's text.
   */
  async find(selector: string, content = ""): Promise<WebElement> {
    return this.#use(selector, content, "element");
  }

  /** Whether there is such an element now. */
  async has(selector: string): Promise<boolean> {
    return (await this.driver.executeScript(findInPage, selector, "")) !== null;
  }

  /** Clicks by script, because a pointer misses its target while outputs above it are still growing. */
  async click(selector: string, content = ""): Promise<void> {
    await this.#use(selector, content, "element.click()");
  }

  /** Scrolls to an element. Cells that are far from the window are not drawn. */
  async scrollTo(selector: string): Promise<void> {
    await this.#use(selector, "", 'element.scrollIntoView({ block: "center" })');
  }

  async textOf(selector: string): Promise<string> {
    return this.#use(selector, "", "element.textContent");
  }

  /** Replaces the text of an editor as pasting does. Typed key by key, it would get extra closing brackets. */
  async paste(selector: string, content: string): Promise<void> {
    const insert = `document.execCommand("insertText", false, ${JSON.stringify(content)})`;
    const editor = `${selector} [contenteditable=true]`;
    await this.#use(editor, "", `(element.focus(), document.execCommand("selectAll"), ${insert})`);
  }

  /** Waits for `element` and evaluates an expression in the same script, so that no redraw comes in between. */
  async #use<T>(selector: string, content: string, expression: string): Promise<T> {
    const script = `const element = (${findInPage.toString()})(...arguments); return element && [${expression}];`;
    const look = async (): Promise<[T] | null> => this.driver.executeScript(script, selector, content);
    const message = `No element matches ${selector} ${JSON.stringify(content)}`;
    return (await this.driver.wait(look, timeoutMs, message, pollMs))![0];
  }

  /** Opens the address of a lesson and waits until its cells can run. */
  async openLesson(address: string): Promise<void> {
    await this.driver.get(address);
    await this.find('.pill.kernel[data-status="idle"]');
  }

  async runAll(): Promise<void> {
    await this.click(".top button", "Run all");
  }
}

/** Runs in the page. */
function findInPage(selector: string, content: string): Element | null {
  const [outer = "", inner] = selector.split(" >>> ");
  const shadowRootsBelow = (parent: ParentNode): readonly ShadowRoot[] =>
    [...parent.querySelectorAll("*")].flatMap(({ shadowRoot }) =>
      shadowRoot ? [shadowRoot, ...shadowRootsBelow(shadowRoot)] : [],
    );
  let found = [...document.querySelectorAll(outer)];
  if (inner !== undefined)
    found = found.flatMap(shadowRootsBelow).flatMap((root) => [...root.querySelectorAll(inner)]);
  return found.find(({ textContent }) => textContent.includes(content)) ?? null;
}
