/**
 * The differences that stand, because no declaration can satisfy both releases, or because a type was wrong. Each one amends the recorded
 * declarations of a release, so that everything around it is still compared exactly.
 */
import type { Declarations } from "./declarations.ts";

export interface Amendment {
  readonly from: string | RegExp;
  readonly to: string;
  readonly because: string;
}

export const exceptions: Readonly<Record<string, readonly Amendment[]>> = {
  a66399b5: [
    {
      from: '"unknown" | "only with wrong clocks";',
      to: '"unknown" | "only with wrong clocks" | "not in this order";',
      because: "0.2.0 added this value to Timing, and its programs may name it.",
    },
    {
      from: 'costs?: "nothing";',
      to: 'costs?: "nothing" | "half";',
      because: "0.2.0 added this value for the findings that make a solution unsafe.",
    },
    {
      from: `| "the leader's place is cut off";`,
      to: `| "the leader's place is cut off" | "the leader's place burns";`,
      because: "0.2.0 added this fault to the design cases.",
    },
    {
      from: /readonly blows: readonly \[[^\]]*\]/g,
      to: 'readonly blows: Case["blows"]',
      because:
        "The type of the constant `cases` spells out its data, and 0.2.0 has harder faults in two cases.",
    },
    {
      from: /interface (Contract|Order) \{\s*readonly kind: "(begin|expand)";[^]*?\n\}/g,
      to: "interface $1 { readonly module: WebAssembly.Module; readonly memory: WebAssembly.Memory }",
      because:
        "Since 0.2.0 the threads of a search share a WebAssembly memory. Programs only pass this message on.",
    },
    {
      from: "type Rules = Partial<VotingRules>;",
      to: `type Reported = Parameters<VotingRules["counts"]>[0] & { readonly ballot: Parameters<VotingRules["mayAnswer"]>[0] };
           type Rules = Partial<Omit<VotingRules, "counts"> & { readonly counts: (vote: Reported, other: Reported) => boolean }>;`,
      because: "Rules written for 0.2.0 read the ballot of a vote. Earlier rules are still accepted.",
    },
    {
      from: "readonly ask: readonly Decision<V>[];",
      to: "readonly ask: readonly any[];",
      because: "0.2.0 allows more kinds of question in YourTurn. Earlier questions are still accepted.",
    },
    {
      from: "counterexample: Counterexample<Result>;",
      to: "counterexample: Counterexample<Result> & { readonly needsOthers: boolean };",
      because: "Programs for 0.2.0 may rely on this field in a verdict.",
    },
    {
      from: /(interface Night \{\s*readonly answers: readonly) Answer\[\];/,
      to: "$1 (Answer & { readonly askedAt: number; readonly node: number })[]; readonly lost: number;",
      because: "A Night is only ever a result, and programs for 0.2.0 may rely on these fields of it.",
    },
  ],
  "01e32498": [
    {
      from: "readonly needsOthers: boolean;\n    readonly isMinimal",
      to: "readonly needsOthers?: boolean;\n    readonly isMinimal",
      because: "Programs for 0.1.0 construct a Counterexample without this field.",
    },
    {
      from: "counterexample: Counterexample<Result>;",
      to: "counterexample: Required<Counterexample<Result>>;",
      because: "A verdict still has every field of its counterexample.",
    },
    {
      from: /(interface CommitCosts \{[^}]*sent):([^]*f: number\)): CommitCosts;/,
      to: "$1?:$2: Required<CommitCosts>;",
      because: "Programs for 0.1.0 construct CommitCosts without this field. commitCosts still returns it.",
    },
  ],
  f1643c5e: [],
  "28cd3314": [],
  "509acf58": [],
  "4cf650b4": [
    {
      from: /(export type StateOf<P> = \{[^]*? : Key\]:) P\[Key\] extends ReadonlyMap[^]*?P\[Key\];\n\};/,
      to: `$1 0 extends 1 & P[Key] ? P[Key] : Stored<P[Key]>;
};
export type HasCollection<T, Depth extends unknown[] = [
]> = T extends ReadonlySet<unknown> | ReadonlyMap<unknown, unknown> ? true : Depth["length"] extends 5 ? false : T extends readonly (infer Item)[] ? HasCollection<Item, [
    ...Depth,
    0
]> : T extends object ? HasCollection<T[keyof T], [
    ...Depth,
    0
]> : false;
export type Stored<T> = T extends ReadonlyMap<infer Name, infer Value> ? readonly (readonly [
    Stored<Name>,
    Stored<Value>
])[] : T extends ReadonlySet<infer Item> ? readonly Stored<Item>[] : true extends HasCollection<T> ? {
    [Key in keyof T]: Stored<T[Key]>;
} : T;`,
      because:
        "The type said Set of a field such as `Set | null`, of which a state holds an array, so that an invariant on its size was never false. It is the same for every class whose fields 0.5.0 could store.",
    },
    {
      from: /(export interface ProcessTypes<P> \{[^]*?message: InputOf<P>);([^]*?\n\})/,
      to: `$1 | Reply<P>;$2
export type Reply<P> = "reply" extends keyof Handlers<P> ? never : Handlers<P> extends {
    readonly call: {
        readonly sequence: number;
    };
} ? {
    readonly kind: "reply";
    readonly sequence: number;
    readonly result: any;
} : never;`,
      because:
        "This adds a message only to a class that answers calls without a handler for replies, which did not compile.",
    },
  ],
};

/** @throws Error for an amendment that matches nothing. */
export function amended(
  declarations: Declarations,
  amendments: readonly Omit<Amendment, "because">[],
): Declarations {
  let files = Object.entries(declarations.files);
  for (const { from, to } of amendments) {
    const changed = files.map(([path, text]): [string, string] => [path, text.replace(from, to)]);
    if (changed.every(([, text], nth) => text === files[nth]![1]))
      throw new Error(`No declaration contains ${from}.`);
    files = changed;
  }
  return { ...declarations, files: Object.fromEntries(files) };
}
