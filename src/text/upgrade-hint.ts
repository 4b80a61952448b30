/** Ends an error about a name that does not exist, which an earlier release may have had. */
export const upgradeHint =
  "If this worked with an earlier release of Paxos Lab, see docs/upgrading.md for what has replaced it.";

export const isOwnSpecifier = (specifier: string): boolean => /^paxoslab(?:\/|$)/.test(specifier);

export const missingEntryPoint = (specifier: string): string =>
  `There is no module "${specifier}". ${upgradeHint}`;

/** Adds the hint to a message, be it ours or Node's, which says that a module of this package lacks an export. */
export const withUpgradeHint = (message: string): string =>
  /module ["']paxoslab(?:\/[^"']*)?["'] does not provide an export named/.test(message) &&
  !message.includes(upgradeHint)
    ? `${message.replace(/(?<![.?])$/, ".")} ${upgradeHint}`
    : message;
