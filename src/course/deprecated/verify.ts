import type { ProtocolTypes } from "../../protocols/core/index.ts";
import { resultText, type VerificationResult } from "../verify/result.ts";
import { verificationResult, verify, type VerifyOptions } from "../verify/verify.ts";

/** @deprecated Use {@link verify}. */
export const check = verify;

/** @deprecated Use {@link VerifyOptions}. */
export type CheckOptions<V extends ProtocolTypes> = VerifyOptions<V>;

/** @deprecated Use {@link verificationResult}. */
export const verdict = verificationResult;

/** @deprecated Use {@link resultText}. */
export const verdictText = resultText;

/** @deprecated Use {@link VerificationResult}. */
export type Verdict<V extends ProtocolTypes> = VerificationResult<V>;
