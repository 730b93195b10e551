import { expect, test } from "vitest";
import { isInstant } from "./ledger-values.ts";

const pad = (value: number) => String(value).padStart(2, "0");
const listBelow = (length: number) => Array.from({ length }, (_, value) => pad(value));

test("isInstant accepts exactly the texts that Date reproduces, at and beyond the range of each field", () => {
  const days = ["0000", "1900", "2026", "2028", "9999"].flatMap((year) =>
    listBelow(14).flatMap((month) => listBelow(33).map((day) => `${year}-${month}-${day}`)),
  );
  const times = listBelow(62).flatMap((it) => [`${it}:00:00`, `00:${it}:00`, `00:00:${it}`]);
  const texts = [
    ...days.map((day) => `${day}T23:59:59.999Z`),
    ...times.map((time) => `2026-01-01T${time}.000Z`),
    ...["Z", ".000", ",000Z", ".0000Z", ".000Z\n"].map((end) => `2026-01-01T00:00:00${end}`),
    "12026-01-01T00:00:00.000Z",
  ];
  expect(texts.filter((text) => isInstant(text) !== (new Date(text).toJSON() === text))).toEqual(
    [],
  );
});
