import { expect, it, test } from "vitest";
import { addressFor, loopbackAddress, publicAddress } from "../../src/workshop/index.ts";

test("publicAddress accepts an HTTP or HTTPS origin and adds a trailing slash", () => {
  expect(publicAddress("https://lab.example.org")).toBe("https://lab.example.org/");
  expect(publicAddress("http://192.168.1.20:8270/")).toBe("http://192.168.1.20:8270/");
});

it.each(["lab.example.org", "lab.example.org:8270", "ftp://lab.example.org", "https://example.org/lab/"])(
  "publicAddress rejects %s",
  (text) => expect(() => publicAddress(text)).toThrow(`“${text}” is not a valid public address.`),
);

test("addressFor builds a URL from the listening host and port", () => {
  expect(addressFor("127.0.0.1", 8270, false)).toBe("http://127.0.0.1:8270/");
  expect(addressFor("::1", 8271, true)).toBe("https://[::1]:8271/");
});

test("the instructor's link uses loopback wherever the server listens on it", () => {
  expect(["0.0.0.0", "::", "::1", "192.168.1.20"].map((host) => loopbackAddress(host, 8270))).toEqual([
    "http://127.0.0.1:8270/",
    "http://127.0.0.1:8270/",
    "http://[::1]:8270/",
    null,
  ]);
});
