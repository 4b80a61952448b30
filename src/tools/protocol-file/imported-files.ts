/** The paths of these modules and of the local files that they import. The parser is loaded only when this is called. */
export async function withImportedFiles(
  ...paths: readonly (string | undefined)[]
): Promise<readonly string[]> {
  const { SourceFiles } = await import("./source-files.ts");
  return paths.flatMap((path) => (path === undefined ? [] : [path, ...new SourceFiles(path).paths]));
}
