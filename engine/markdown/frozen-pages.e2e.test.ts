import { expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { newRepository } from "../git/repository.testing.ts";
import { root } from "../project.ts";
import { read, write } from "../runs/discovery/project.testing.ts";

const receipts = (line: string) => runReceipts(root, line.split(" "));
const source = "This release has {/* receipts rules stdout.txt /n */}12{/* /receipts */} rules.\n";
const page = (version: string, count: number) =>
  `<meta name=docusaurus_version content=${version}><p>This release has ${count} rules.</p>`;

test("frozen versions keep their figures, and publish checks only the current version", async () => {
  const frozen = [
    "web/versioned_docs/version-1.0/intro.md",
    "web/i18n/ja/docusaurus-plugin-content-docs/version-1.0/intro.md",
  ];
  const current = ["web/docs/intro.md", "other/versioned_docs/version-1.0/a.md"];
  newRepository({ "rules.txt": '{"n": 30}', "web/versions.json": '["1.0"]' });
  for (const name of [...frozen, ...current]) write(name, source);
  await receipts("add rules -- cat rules.txt");
  expect((await receipts("accept")).output.match(/neither updated nor checked/g)).toHaveLength(1);
  for (const name of frozen) expect(read(name)).toBe(source);
  for (const name of current) expect(read(name)).toContain("}30{");

  write("../site/docs/intro/index.html", page("1.0", 12));
  write("../site/docs/next/intro/index.html", page("current", 12));
  expect(await receipts("publish ../site")).toMatchObject({
    status: 1,
    output: expect.stringMatching(/next\/intro\/index.html: rules .* the page says 12/),
  });
  write("../site/docs/next/intro/index.html", page("current", 30));
  expect(await receipts("publish ../site")).toMatchObject({ status: 0 });
});
