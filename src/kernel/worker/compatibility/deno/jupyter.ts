import { readFileSync } from "node:fs";
import type { DisplayHandle } from "../../display/show.ts";
import { displayMethod } from "../../display/properties.ts";
import { render } from "../../display/render.ts";
import type { Template } from "../../display/templates.ts";
import type { MimeBundle as Rendered } from "../../protocol.ts";
import { kernel } from "../kernel.ts";

/**
 * Adapts a template to Deno's behaviour: unlike in the global templates, values are not escaped and backslashes are
 * escape sequences.
 */
function verbatim(template: Template): Template {
  return (strings, ...values) => {
    const texts = strings.map((text: string | undefined, index) => text ?? strings.raw[index] ?? "");
    return template`${String.raw({ raw: texts }, ...values.map((value) => (value === undefined ? "" : value)))}`;
  };
}

export const html = verbatim(kernel().templates.html);
export const md = verbatim(kernel().templates.md);
export const svg = verbatim(kernel().templates.svg);

/** The symbol of the method with which a value provides its own MIME bundle. */
export const $display: typeof displayMethod = displayMethod;

/** One value in several representations, by MIME type. */
export type MediaBundle = Readonly<Record<string, unknown>>;

export interface DisplayOptions {
  /** Whether the value is a bundle such as `{ "text/html": "<b>4</b>" }`. */
  readonly raw?: boolean;
  /** Replaces the output with this `display_id`. */
  readonly update?: boolean;
  readonly display_id?: string;
}

export interface Displayable {
  readonly [displayMethod]: () => MediaBundle;
}

/** Displays a value while the cell runs, like the global `display`. */
export async function display(
  value: unknown,
  { raw = false, update = false, display_id: id }: DisplayOptions = {},
): Promise<DisplayHandle> {
  return kernel().display(value, { raw, update, ...(id !== undefined && { id }) });
}

/** Returns the MIME bundle with which a value would be displayed. */
export async function format(value: unknown): Promise<MediaBundle> {
  return (await render(value)).bundle?.data ?? {};
}

/** Displays an image, given its path or its bytes. */
export function image(source: string | URL | Uint8Array): Displayable {
  const bytes = source instanceof Uint8Array ? source : readFileSync(source);
  const { data } = (render(bytes) as { readonly bundle: Rendered }).bundle;
  return { [displayMethod]: () => data };
}

export interface BroadcastExtras {
  readonly metadata?: Readonly<Record<string, unknown>>;
  readonly buffers?: readonly Uint8Array[];
}

/** Publishes an output or a comm message on IOPub. */
export async function broadcast(
  type: string,
  content: Readonly<Record<string, unknown>>,
  { metadata, buffers = [] }: BroadcastExtras = {},
): Promise<void> {
  if (type === "clear_output") return kernel().clearOutput({ wait: content["wait"] === true });
  if (type === "stream")
    return void process[content["name"] === "stderr" ? "stderr" : "stdout"].write(String(content["text"]));
  if (type === "display_data" || type === "update_display_data" || type === "execute_result") {
    const { display_id: id } = (content["transient"] ?? {}) as { readonly display_id?: string };
    const isUpdate = type === "update_display_data";
    kernel().display(content["data"], { raw: true, update: isUpdate, ...(id !== undefined && { id }) });
    return;
  }
  if (type !== "comm_open" && type !== "comm_msg" && type !== "comm_close") {
    throw new Error(
      `Deno.jupyter.broadcast supports only outputs, clear_output and comm messages in this kernel, not ${type}.`,
    );
  }
  kernel().sendComm({
    type,
    id: String(content["comm_id"]),
    target: String(content["target_name"]),
    data: content["data"] ?? {},
    ...(metadata && { metadata }),
    ...(buffers.length > 0 && { buffers: buffers.map((each) => Buffer.from(each).toString("base64")) }),
  });
}
