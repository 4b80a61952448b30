/** The message for a path that does not exist. It has no full stop, which would look like part of the path. */
export function notFoundMessage(kind: "File" | "Folder" | "File or folder", path: string): string {
  return `${kind} not found: ${path}`;
}
