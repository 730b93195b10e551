import { expect, test } from "vitest";
import self from "./package.json" with { type: "json" };
import { vsixEntries } from "./vsix.ts";

test("an archive names what it is, escaped, and holds its files below extension/", () => {
  const entries = vsixEntries({ ...self, description: 'a < b & "c"' }, [
    { path: "README.md", text: "read" },
  ]);
  expect(entries.map((it) => it.path)).toEqual([
    "extension.vsixmanifest",
    "[Content_Types].xml",
    "extension/README.md",
  ]);
  const manifest = entries[0]?.text ?? "";
  expect(manifest).toContain(`Id="bosatsu" Version="${self.version}" Publisher="receipts"`);
  expect(manifest).toContain("a &lt; b &amp; &quot;c&quot;");
  const endings = entries[1]?.text ?? "";
  for (const ending of [".md", ".json", ".cjs", ".mjs", ".txt"])
    expect(endings).toContain(`"${ending}"`);
});
