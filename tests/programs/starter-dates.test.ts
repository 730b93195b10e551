import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseFrontmatter } from "astro/markdown";
import { expect, onTestFinished, test, vi } from "vitest";
import { restoreDates, writtenDate } from "../../examples/blog/src/dates.js";

/** Reads a field of a post as the starter's loader does. */
function readDate(post: string, field = "date") {
  const directory = mkdtempSync(path.join(tmpdir(), "starter-dates-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = path.join(directory, "post.md");
  writeFileSync(file, post);
  return writtenDate.safeParse(restoreDates(parseFrontmatter(post).frontmatter, file)[field]);
}

test.for([
  ["2026-08-17", "2026-08-17T00:00Z"],
  ['"2026-08-17"', "2026-08-17T00:00Z"],
  ["2026-08-17 # 2026-08-19", "2026-08-17T00:00Z"],
  ["2026-08-17T21:30:00-07:00", "2026-08-18T04:30Z"],
  ["'2026-08-17T21:30:00-07:00'", "2026-08-18T04:30Z"],
  ["2026-08-17 01:30:00 +09:00", "2026-08-16T16:30Z"],
  ["2026-08-17 23:30:00", "2026-08-17T23:30Z"],
] as const)("the starter shows %s as August 17, and has the time %s", ([text, time]) => {
  vi.stubEnv("TZ", "Etc/GMT+8");
  const post = `---\ndescription: |\n  date: 2020-01-01\ndate: ${text}\nupdated: ${text}\n---\n`;
  const saved = [post, `\ufeff${post.replaceAll("\n", "\r\n")}`, `\n${post}`];
  for (const each of saved)
    for (const field of ["date", "updated"])
      expect(readDate(each, field).data).toEqual({ day: "2026-08-17", time: new Date(time) });
});

test("the starter shows the written day of TOML front matter", () => {
  expect(readDate("+++\ndate = 2026-08-17T21:30:00-07:00\n+++\n").data?.day).toBe("2026-08-17");
});

test.for([
  "date: 2026-04-31",
  "date: 2026-02-29T10:00:00Z",
  "date: 2026-13-01",
  "date: 2026-04-30T25:00:00Z",
  "date: 03/12/2026",
  "date: 2026",
  "{ date: 2026-04-31 }",
  "title: No date",
])("the starter refuses the front matter %j", (fields) => {
  expect(readDate(`---\n${fields}\n---\n\ndate: 2026-01-01\n`).error?.message).toContain(
    "YYYY-MM-DD",
  );
});
