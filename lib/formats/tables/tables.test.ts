import { describe, expect, test } from "vitest";
import { findTable } from "./find-table.ts";
import { dayOrderOf, isUnclearDay, plainDay } from "./plain-day.ts";
import { plainNumber, pointOf } from "./plain-number.ts";
import { savedText } from "./saved-text.ts";
import { rowsMax, splitRows } from "./split-rows.ts";

describe("a text as people save it", () => {
  const text = 'Name,Cost\n"Åsa – café",7.20\n';
  const utf16 = (order: "le" | "be") => {
    const octets = Buffer.from(text, "utf16le");
    return order === "le" ? octets : octets.swap16();
  };
  const western = Buffer.from(text.replace("–", "\x96"), "latin1");
  test.each([
    ["UTF-8", Buffer.from(text)],
    ["UTF-8 with a mark", Buffer.from(`\ufeff${text}`)],
    ["UTF-16", Buffer.concat([Buffer.of(0xff, 0xfe), utf16("le")])],
    ["UTF-16, the larger half first", Buffer.concat([Buffer.of(0xfe, 0xff), utf16("be")])],
    ["UTF-16 without a mark", utf16("le")],
  ])("%s", (_name, octets) => {
    expect(savedText(octets)).toEqual({ ok: true, text });
  });

  test("a western code page is read, and said to be taken for one", () => {
    expect(savedText(western)).toEqual({ ok: true, text, taken: "Windows-1252" });
    expect(savedText(western, "windows-1252")).toEqual({ ok: true, text });
  });

  test.each([
    ["Polish", "windows-1250", [0xa3, 0xf3, 0x64, 0x9f], "Łódź"],
    ["Russian", "windows-1251", [0xcf, 0xf0, 0xe8, 0xe2, 0xe5, 0xf2], "Привет"],
    ["Japanese", "shift_jis", [0x93, 0x8c, 0x8b, 0x9e], "東京"],
  ])("%s is not guessed, and read where its encoding is named", (_name, encoding, word, read) => {
    const octets = Uint8Array.from([...Buffer.from("a,b\n"), ...word]);
    const why =
      "line 2 is not valid UTF-8 and the encoding could not be detected; save the file as UTF-8 or specify its encoding";
    expect(savedText(octets)).toEqual({ ok: false, why });
    expect(savedText(octets, encoding)).toEqual({ ok: true, text: `a,b\n${read}` });
  });

  test("one odd octet in UTF-8 does not make every letter another one", () => {
    expect(savedText(Buffer.concat([Buffer.from("Åsa\n"), Buffer.of(0xe9)]))).toMatchObject({
      why: expect.stringMatching(/^line 2 is not valid UTF-8/),
    });
    expect(savedText(Buffer.of(0xe9), "utf-8")).toMatchObject({ why: "it is not valid utf-8" });
    expect(savedText(Buffer.of(0xe9), "klingon")).toMatchObject({ ok: false });
  });
});

describe("rows", () => {
  test.each(['a,"b', 'a"b"', '"a"b'])("%j is no row", (text) => {
    expect(splitRows(`a\n${text}`)).toEqual({ ok: false, problem: { code: "quote", row: 2 } });
  });

  test("end as on any system, and may have spaces around quotes", () => {
    expect(splitRows('a, "b, c" ,d\re\r\nf\n')).toEqual({
      ok: true,
      value: [["a", "b, c", "d"], ["e"], ["f"]],
    });
  });

  test("cells are of any length, and rows have a number", () => {
    const cell = `${"a".repeat(5e6)}""`;
    expect(splitRows(`"${cell}",b`)).toEqual({ ok: true, value: [[cell.slice(0, -1), "b"]] });
    expect(splitRows("a\n".repeat(rowsMax))).toMatchObject({ ok: true });
    const problem = { code: "length", row: rowsMax + 1 };
    expect(splitRows("a\n".repeat(rowsMax + 1))).toEqual({ ok: false, problem });
  });
});

describe("a table in a file", () => {
  const isHeading = ([first]: readonly string[]) => first === "Name";
  const heading = ["Name", "Cost"];
  test.each([
    ["as it is", "Name,Cost\nAnn,7.20\n", 1],
    ["semicolons, and empty columns", "Name;Cost;;\nAnn;7,20;;\n;;;\n", 1],
    ["tabs", "Name\tCost\r\nAnn\t7,20\r\n", 1],
    ["below titles", 'Flat\n"Made, today"\n\nName , Cost\n\nAnn,7.20', 4],
    ["below the separator", "sep=;\nName;Cost\nAnn;7,20", 2],
  ])("%s", (_name, text, row) => {
    const found = findTable(text, isHeading);
    expect(found).toMatchObject({ ok: true, value: { heading, row } });
    const cells = found.ok ? found.value.rows.map((each) => each.cells) : [];
    expect(cells).toEqual([["Ann", expect.stringMatching(/^7[.,]20$/)]]);
  });

  test.each([
    ["", { code: "empty" }],
    ["\n , \n", { code: "empty" }],
    ["\nA,B\n1,2", { code: "heading", row: 2, found: ["A", "B"] }],
    ['Name,"Cost', { code: "quote", row: 1 }],
  ])("%j has none", (text, problem) => {
    expect(findTable(text, isHeading)).toEqual({ ok: false, problem });
  });
});

describe("numbers", () => {
  test.each([
    ["7,20", "7.20"],
    ["1,200.00", "1200.00"],
    ["1.200,00", "1200.00"],
    ["1.200.300", "1200300"],
    ["1\u202f234,5", "1234.5"],
    ["1’200.50", "1200.50"],
    ["12,00,000.00", "1200000.00"],
    ["(5.00)", "-5.00"],
    ["5.00-", "-5.00"],
    ["−5.00", "-5.00"],
    ["-€5.00", "-5.00"],
    ["１２０.５", "120.5"],
    ["1.205e2", "120.5"],
    ["1.205E+03", "1205"],
    ["12e-3", "0.012"],
    ["0,125", "0.125"],
  ])("%s is %s", (text, plain) => {
    expect(plainNumber(text)).toBe(plain);
  });

  test.each([
    "",
    "-",
    "--5",
    "n/a",
    "1.2.3",
    "12.",
    "1,23,4.0",
    "#REF!",
    "10²",
    "1.23457E+11",
    "9".repeat(101),
  ])("%j is none", (text) => {
    expect([plainNumber(text), plainNumber(text, "."), plainNumber(text, ",")]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });

  test("1,200 is what the others tell", () => {
    expect(plainNumber("1,200")).toBeUndefined();
    expect(plainNumber("1,200", ".")).toBe("1200");
    expect(pointOf(["1,200", "7.20"])).toBe(".");
    expect(plainNumber("1,200", ",")).toBe("1.200");
    expect(pointOf(["1,200", "7,20"])).toBe(",");
    expect(pointOf(["1,200", "7"])).toBeUndefined();
    expect(pointOf(["7.20", "7,20"])).toBe("both");
  });
});

describe("days", () => {
  test.each([
    "2026-10-03",
    "2026/10/3",
    "2026年10月3日",
    "3.10.2026",
    "03. 10. 26",
    "3-Oct-26",
    "03 October 2026",
    "Saturday, October 3, 2026",
    "2026-10-03T18:22:10Z",
    "2026-10-03 00:00:00",
    "46298",
  ])("%s is a day", (text) => {
    expect(plainDay(text)).toBe("2026-10-03");
  });

  test.each(["", "2026-02-30", "31/04/2026", "13/13/2026", "3 Okt 2026", "soon", "12"])(
    "%j is none",
    (text) => {
      expect([plainDay(text, "day"), plainDay(text, "month")]).toEqual([undefined, undefined]);
      expect(isUnclearDay(text)).toBe(false);
    },
  );

  test("10/4/2026 is what the others tell", () => {
    expect(isUnclearDay("10/4/2026")).toBe(true);
    expect(dayOrderOf(["10/4/2026", "10/13/2026"])).toBe("month");
    expect(dayOrderOf(["10/4/2026", "13/10/2026"])).toBe("day");
    expect(dayOrderOf(["10/13/2026", "13/10/2026"])).toBe("both");
    expect(dayOrderOf(["10/4/2026", "5/5/2026"])).toBeUndefined();
    expect([plainDay("10/4/2026", "month"), plainDay("10/4/2026", "day")]).toEqual([
      "2026-10-04",
      "2026-04-10",
    ]);
    expect(plainDay("5/5/2026")).toBe("2026-05-05");
  });
});
