import { execFileSync } from "node:child_process";
import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import { expect, test } from "vitest";
import { publishInto, refresh } from "../index.ts";
import { acceptAll, added, newProject, read, write } from "../runs/discovery/project.testing.ts";
import { audit, placeOf } from "./standalone/index.ts";

test.for([
  ["Windows-1252", "printf '\\2005\\n'", "windows-1252", "€5"],
  ["UTF-16 without a byte order mark", "printf '4\\0002\\000'", "utf-16le", "42"],
] as const)(
  "a marker must name %s to be published, but not to pass the audit of an earlier release's copy",
  async ([, command, encoding, value]) => {
    newProject({});
    await added("a/b", command);
    await acceptAll();
    const rerun = await refresh({});
    const declaration = `with encoding=${encoding}`;
    const declared = `<!-- receipts a/b stdout.txt /0 ${declaration} -->${value}<!-- /receipts -->`;
    const undeclared = declared.replace(declaration, " ".repeat(declaration.length));
    const publish = (page: string) => {
      write("dist/index.html", page);
      return publishInto("dist", rerun, { startedOn: new Date() });
    };
    await expect(publish(undeclared)).rejects.toThrow(/set encoding/);
    await publish(declared);
    expect(await audit(await placeOf("dist"))).toMatchObject({ figures: 1, problems: [] });

    const digest = (page: string) => sha256(Buffer.from(page));
    const execution = read("dist/execution.json").replace(digest(declared), digest(undeclared));
    write("dist/execution.json", execution);
    write("dist/index.html", undeclared);
    expect(await audit(await placeOf("dist"))).toMatchObject({ figures: 1, problems: [] });
  },
);

test.for([
  ["big5-hkscs", "\\263\\257\\235\\357", "陳嘅"],
  ["windows-949", "\\214\\143\\276\\347", "똠양"],
  // Up to 0.18.0, a page could declare another encoding for UTF-8.
  ["windows-1252", "M\\303\\274", "MÃ¼"],
] as const)("audit.mjs reads an output in its declared %s", async ([encoding, escapes, value]) => {
  newProject({});
  await added("a/b", `printf '${escapes}\\n'`);
  await acceptAll();
  const declaration = `with encoding=${encoding}`;
  write(
    "dist/index.html",
    `<!-- receipts a/b stdout.txt /0 ${declaration} -->${value}<!-- /receipts -->`,
  );
  await publishInto("dist", await refresh({}), { startedOn: new Date() });
  expect(execFileSync(process.execPath, ["dist/audit.mjs", "dist"], { encoding: "utf8" })).toMatch(
    /\b1 (?:marked )?figure/,
  );
});
