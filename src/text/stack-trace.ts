/** Where a frame of a stack trace points. */
export interface FrameLocation {
  /** A file URL, an absolute path, or the name of a cell's script, such as `cell:7`. */
  readonly script: string;
  readonly line: number;
  readonly column: number;
}

/**
 * A path may contain spaces, parentheses and colons, so a location is recognised by how it begins and by what follows it:
 * the end of the frame, or the position within code that was passed to `eval`.
 */
const location =
  /(?:^ +at (?:async )?| \()((?:cell:|file:|\/|\\\\|[A-Za-z]:[\\/]).*?):(\d+):(\d+)\)*(?:$|, <anonymous>)/;

/** The locations in a stack trace of V8, innermost first. Frames of built-in functions and of Node's own modules have none. */
export function frameLocations(stack: string): readonly FrameLocation[] {
  return stack.split("\n").flatMap((frame) => {
    const [, script, line, column] = (/^ +at /.test(frame) && location.exec(frame)) || [];
    return script === undefined ? [] : { script, line: Number(line), column: Number(column) };
  });
}
