import { expect, it, test } from "vitest";
import { addressFor, publicAddress } from "../../../src/programs/workshop/index.ts";

test("people open the address of a tunnel, or the name in a certificate, as the instructor gives it", () => {
  expect(publicAddress("https://lab.example.org")).toBe("https://lab.example.org/");
  expect(publicAddress("http://192.168.1.20:8270/")).toBe("http://192.168.1.20:8270/");
});

it.each(["lab.example.org", "lab.example.org:8270", "ftp://lab.example.org", "https://example.org/lab/"])(
  "refuses %s, where the pages of the room cannot be",
  (text) => expect(() => publicAddress(text)).toThrow(`“${text}” is not a valid public address.`),
);

test("otherwise they open the address on which the room listens", () => {
  expect(addressFor("127.0.0.1", 8270, false)).toBe("http://127.0.0.1:8270/");
  expect(addressFor("::1", 8271, true)).toBe("https://[::1]:8271/");
});
