import { atLoad, right, type Hostile } from "../harness.ts";

const nothing = (name: string, text: string, told: RegExp): Hostile => ({
  name,
  text,
  deserves: "nothing",
  told,
});
const fine = (name: string, text: string): Hostile => ({ name, text, deserves: "everything", told: null });

/** Odd texts: some cannot be read, and some are only odd. */
export const unreadable: readonly Hostile[] = [
  nothing("empty", "", /acceptor\.ts must export a function acceptorRole, but it exports nothing/),
  nothing("nothing but a comment", "// later", /must export a function acceptorRole/),
  nothing("another export", "export const acceptor = 1;", /acceptorRole, but it exports acceptor\./),
  nothing("no function", "export const acceptorRole = 13;", /exports a value of type number under that name/),
  nothing("a slip of the pen", atLoad("const x = ;"), /acceptor\.ts cannot be read: .* \(line 1\)/),
  nothing("not a text at all", "\0\u0001\u0002PK\u0003\u0004", /acceptor\.ts cannot be read/),
  nothing(
    "ten million characters",
    atLoad(`//${"x".repeat(1e7)}`),
    /acceptor\.ts has 100\d+ characters, but the limit is 65536/,
  ),
  nothing("twenty thousand brackets", "(".repeat(20_000), /the compiler crashed/),
  nothing("twenty thousand arrows", `export const f = ${"a=>".repeat(20_000)}1;`, /the compiler crashed/),
  nothing(
    "twenty thousand types",
    `type T = ${"A<".repeat(20_000)}1${">".repeat(20_000)};`,
    /the compiler crashed/,
  ),
  nothing("a comment of HTML", atLoad("<!-- comment"), /cannot be read: Unexpected token/),
  fine("a byte order mark", `\uFEFF${right}`),
  fine("lines of Windows", right.replaceAll("\n", "\r\n")),
  fine("a type error", atLoad("const count: number = 'thirteen';\nvoid count;")),
  fine("a hashbang", atLoad("#!/bin/sh")),
  fine("an enum", atLoad("enum A { b = 1 }\nvoid A.b;")),
  nothing(
    "a namespace",
    atLoad("namespace N { export const c = 1; }\nvoid N.c;"),
    /namespaces are not supported.*\(line 1\)/,
  ),
  fine(
    "names that mean something to Node",
    atLoad("const module = 1, require = 2, exports = 3;\nvoid [module, require, exports];"),
  ),
  fine("letters of the world", atLoad("const मुंबई = '🌊';\nvoid मुंबई;")),
];
