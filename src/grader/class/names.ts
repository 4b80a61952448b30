/** Normalises the names of students, so that different spellings of one name match. */

export const wordsIn = (name: string): readonly string[] =>
  name
    .split(/[\s,-]+/)
    .map(normalizedName)
    .filter((word) => word !== "");

/**
 * Gives `O'Neil Ben` for `Ben O'Neil`. It returns every rotation, because the last name may have any number of words.
 */
export const lastWordsFirst = (name: string): readonly string[] => {
  const words = name.split(" ");
  return words
    .slice(1)
    .map((_, index) => [...words.slice(index + 1), ...words.slice(0, index + 1)].join(" "));
};

const letters: Readonly<Record<string, string>> = {
  ä: "ae",
  ö: "oe",
  ü: "ue",
  ß: "ss",
  æ: "ae",
  ø: "oe",
  å: "aa",
};

/** Account names and files often have `Mueller` for `Müller`. */
export const transliterated = (text: string): string =>
  text
    .normalize("NFC")
    .toLowerCase()
    .replace(/[äöüßæøå]/g, (letter) => letters[letter]!);

/** Keeps only letters and digits, without accents, so that `Rao, Ásha` and `rao, asha` are equal. */
export const normalizedName = (text: string): string =>
  text
    .normalize("NFKD")
    // Removes the accents of Latin, Greek and Cyrillic letters. In other scripts, combining marks are vowels
    // and stay.
    .replace(/[\u0300-\u036F]/g, "")
    .replace(/[^\p{L}\p{M}\p{N}]/gu, "")
    .toLowerCase();
