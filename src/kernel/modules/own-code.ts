// Go through a variable, so that the browser bundler does not mistake the URLs below for asset references.
const here = import.meta.url;

/** The URLs of the folders with the kernel's own code, whether it runs from source or from a build. */
export const kernelFolders: readonly string[] = ["../", "../../platform/"].map(
  (path) => new URL(path, here).href,
);

export const isKernelCode = (url: string): boolean => kernelFolders.some((folder) => url.startsWith(folder));
