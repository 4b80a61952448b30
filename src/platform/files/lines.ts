import { fileLimits, formatMegabytes, LimitError } from "./limits.ts";

/**
 * Yields the lines of a UTF-8 stream without their line breaks. Unlike `node:readline`, it limits the length of a line.
 *
 * @param name the name of the stream in error messages.
 * @throws LimitError
 */
export async function* readLines(stream: AsyncIterable<Uint8Array>, name: string): AsyncGenerator<string> {
  const max = fileLimits.line.bytes;
  const decoder = new TextDecoder();
  let unfinished = "";
  for await (const chunk of stream) {
    const [first = "", ...others] = decoder.decode(chunk, { stream: true }).split("\n");
    unfinished += first;
    if (unfinished.length > max)
      throw new LimitError(name, `one of its lines exceeds the limit of ${formatMegabytes(max)}`);
    for (const next of others) {
      yield unfinished.replace(/\r$/, "");
      unfinished = next;
    }
  }
  if (unfinished !== "") yield unfinished;
}
