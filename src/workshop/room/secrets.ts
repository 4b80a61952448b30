import { createHash, randomBytes, randomInt } from "node:crypto";
import type { JoinInfo } from "../../lab/host/room.ts";
import { sameSecret } from "../../lab/server/access.ts";
import { joinLink } from "../../lab/shared/room-links.ts";
import type { RoomStore } from "../store.ts";

/** The join codes and the instructor's and projector's keys, all of which survive a restart. */
export class RoomSecrets {
  readonly instructorKey: string;
  /** What participants type in to join. */
  code: string;
  /** The time until which the long code is displayed instead of the short one. */
  #longCodeUntil = 0;
  readonly #address: () => string;
  readonly #clock: () => number;

  constructor(store: RoomStore, address: () => string, clock: () => number) {
    this.code = store.getOrInitSetting("code", newCode());
    this.instructorKey = store.getOrInitSetting("instructor key", newKey());
    this.#address = address;
    this.#clock = clock;
  }

  /** The code plus eight digits, which is too long to guess and therefore not rate-limited. */
  get #longCode(): string {
    const digest = digestOf(`long code ${this.instructorKey} ${this.code}`);
    const digits = `${Number.parseInt(digest.slice(0, 12), 16) % 1e8}`.padStart(8, "0");
    return `${this.code}-${digits.slice(0, 4)}-${digits.slice(4)}`;
  }

  get entrance(): JoinInfo {
    const address = this.#address();
    const code = this.#clock() < this.#longCodeUntil ? this.#longCode : this.code;
    return { address, code, link: joinLink(address, this.#longCode) };
  }

  /** Displays the long code for five minutes, so that people on a rate-limited network can still join. */
  offerLongCode(): void {
    this.#longCodeUntil = this.#clock() + 5 * 60_000;
  }

  isInstructor(key: string | undefined): boolean {
    return sameSecret(key, this.instructorKey);
  }

  /** Grants access to the projector page only. It is a one-way hash, so it does not reveal the instructor's key. */
  get projectorKey(): string {
    return digestOf(`projector ${this.instructorKey}`);
  }

  isProjector(key: string | undefined): boolean {
    return sameSecret(key, this.projectorKey);
  }

  /** Ignores case, character width, spaces and punctuation. */
  isCode(text: string): boolean {
    return sameSecret(normaliseCode(text), normaliseCode(this.code));
  }

  isLongCode(text: string): boolean {
    return sameSecret(normaliseCode(text), normaliseCode(this.#longCode));
  }
}

export const digestOf = (key: string): string => createHash("sha256").update(key).digest("hex");

/** Words that are easy to read from a projector and to type on a phone. */
const words = "MONSOON DRAINS LEDGER QUORUM BALLOT HARBOUR BRIDGE TIDE MAIDAN LOCAL".split(" ");

/** A code such as `MONSOON-4827`. */
export function newCode(old?: string): string {
  const code = `${words[randomInt(words.length)]}-${randomInt(1_000, 10_000)}`;
  return code === old ? newCode(old) : code;
}

export const newKey = (): string => randomBytes(24).toString("base64url");

/** Keeps only ASCII, because a Japanese input method types the hyphen as “ー”, which Unicode counts as a letter. */
const normaliseCode = (code: string): string =>
  code
    .normalize("NFKC")
    .toUpperCase()
    .replaceAll(/[^A-Z\d]/g, "");
