import { expect, test } from "vitest";
import { decodeText, decodeWithFlag } from "./decode-text.ts";

const text = 'Name,Cost\n"Åsa – 田中",7.20\n';
const utf16 = (content: string) => Buffer.from(content, "utf16le");

test.each([
  ["UTF-8", Buffer.from(text), undefined],
  ["UTF-8 with a byte order mark", Buffer.from(`\ufeff${text}`), undefined],
  ["UTF-16 with a byte order mark", utf16(`\ufeff${text}`), undefined],
  ["big-endian UTF-16 with a byte order mark", utf16(`\ufeff${text}`).swap16(), undefined],
  ["UTF-16 that is named", utf16(text), "utf-16le"],
  ["a byte order mark in spite of another name", Buffer.from(`\ufeff${text}`), "shift_jis"],
])("decodeText reads %s", (_name, bytes, encoding) => {
  expect(decodeText(bytes, encoding)).toEqual({ ok: true, value: text });
});

test.each([
  ["d’Arc €", "windows-1252", "64924172632080"],
  ["12m³", "windows-1252", "31326db3"],
  ["Jiří", "windows-1250", "4a69f8ed"],
  ["Привет", "windows-1251", "cff0e8e2e5f2"],
  ["田中", "shift_jis", "93639286"],
  ["陳嘅", "big5-hkscs", "b3af9def"],
  ["똠양꿍", "windows-949", "8c63bee7b2e1"],
])("decodeText reads %s only if %s is named", (word, encoding, hex) => {
  const bytes = Buffer.concat([Buffer.from("a,b\r\n"), Buffer.from(hex, "hex")]);
  expect(decodeText(bytes)).toEqual({
    ok: false,
    error: "line 2 is not UTF-8 text; save the file as UTF-8",
  });
  expect(decodeText(bytes, encoding)).toEqual({ ok: true, value: `a,b\r\n${word}` });
});

test.each([
  ["UTF-16 without a mark", utf16("a,b\n"), undefined, /UTF-16 without a byte order mark; fix$/],
  ["UTF-16 that ends within a character", utf16("\ufeffab").subarray(0, 5), undefined, /UTF-16LE/],
  ["Shift_JIS that ends within a character", Buffer.of(0x61, 0x93), "shift_jis", /not SHIFT_JIS/],
  ["an unknown encoding", Buffer.from("a"), "klingon", /^"klingon" is not a known encoding; fix$/],
])("decodeText refuses %s, and names the cause", (_name, bytes, encoding, error) => {
  expect(decodeText(bytes, encoding, "fix")).toEqual({
    ok: false,
    error: expect.stringMatching(error),
  });
});

test.each([
  ["UTF-8 under windows-1252", Buffer.from("München"), "windows-1252", undefined],
  ["UTF-8 under shift_jis", Buffer.from("€5"), "shift_jis", undefined],
  ["UTF-8 under its own name", Buffer.from("München"), "utf8", "München"],
  ["UTF-8 with a byte order mark", Buffer.from("\ufeffMünchen"), "windows-1252", "München"],
  ["ASCII", Buffer.from("Munich"), "shift_jis", "Munich"],
  ["the named encoding", Buffer.from("München", "latin1"), "windows-1252", "München"],
])("decodeWithFlag refuses only mislabeled UTF-8: %s", (_name, bytes, encoding, value) => {
  expect(decodeWithFlag(bytes, encoding)).toEqual(
    value === undefined
      ? { ok: false, error: expect.stringContaining(`UTF-8, but --encoding names ${encoding}`) }
      : { ok: true, value },
  );
});
