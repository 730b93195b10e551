import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { scratchDirectory } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";

const installed = installedPackages("receipts");

/** Accepts a README with a marker for one cell of a run's table, and returns the exit code and the README. */
function showCell(table: string, pointer: string) {
  const project = scratchDirectory();
  const receipts = (line: string) => installed.run("receipts", line.split(" "), project).status;
  const readme = path.join(project, "README.md");
  execFileSync("git", ["init", "-q"], { cwd: project });
  writeFileSync(path.join(project, "in.csv"), table);
  receipts("init");
  expect(receipts("add copy -- cp in.csv out.csv")).toBe(0);
  writeFileSync(readme, `Cell: <!-- receipts copy out.csv ${pointer} --><!-- /receipts -->\n`);
  return { status: receipts("accept"), text: readFileSync(readme, "utf8") };
}

describe("a table, as in release 0.11.0,", () => {
  test("is split at its commas if one column has a semicolon in every row", () => {
    const { status, text } = showCell("year,min;max\n2020,1;5\n", "/0/year");
    expect(status).toBe(0);
    expect(text).toContain("-->2020<!--");
  });

  test("is split at its semicolons if a heading has a half-open interval", () => {
    const { status, text } = showCell("Town;Age [18-65);Rain, mm\nAlby;3;12,5\n", "/0/Town");
    expect(status).toBe(0);
    expect(text).toContain("-->Alby<!--");
  });

  test("is refused if it has a bare quote and a cell of several lines, even if semicolons could split it", () => {
    const { status, text } = showCell(
      'a;b;c\tItem\n1;2;3\t"two\nlines"\n4;5;6\t27" screen\n',
      "/0/a",
    );
    expect(status).not.toBe(0);
    expect(text).toContain("--><!--");
  });
});
