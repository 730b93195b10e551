import fs from "node:fs";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { publishInto, refresh } from "../index.ts";
import { acceptAll, added, newProject, write } from "../runs/discovery/project.testing.ts";

// In CI, packed-files.test.ts checks the limit for these files, and publish-site.test.ts the warning.

test.for([
  ["large.gz", () => gzipSync(Buffer.alloc(2 ** 28 + 1), { level: 1 })],
  ["large.txt", () => Buffer.alloc(2 ** 28 + 1, " ")],
] as const)(
  "publishing warns that %s was not searched for withheld files",
  async ([name, getContent]) => {
    newProject({ "staff.csv": "name,pay\nA,51234\n" });
    await added("a/private", "wc -l < staff.csv", { withhold: ["staff.csv"] });
    await acceptAll();
    const rerun = await refresh({});
    write("dist/index.html", "");
    fs.writeFileSync(`dist/${name}`, getContent());
    const warnings: string[] = [];
    await publishInto("dist", rerun, {
      startedOn: new Date(),
      warn: (line) => warnings.push(line),
    });
    expect(warnings).toEqual([
      expect.stringMatching(`${name}: warning: not fully searched.*256 MiB`),
    ]);
  },
);
