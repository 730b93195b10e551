import { expect, test } from "vitest";
import packageJson from "./package.json" with { type: "json" };
import { buildVsixEntries } from "./vsix.ts";

test("a .vsix archive has an XML-escaped manifest and keeps its files under extension/", () => {
  const entries = buildVsixEntries({ ...packageJson, description: 'a < b & "c"' }, [
    { path: "README.md", text: "read" },
  ]);
  expect(entries.map((entry) => entry.path)).toEqual([
    "extension.vsixmanifest",
    "[Content_Types].xml",
    "extension/README.md",
  ]);
  const manifest = entries[0]?.text ?? "";
  expect(manifest).toContain(`Id="bosatsu" Version="${packageJson.version}" Publisher="receipts"`);
  expect(manifest).toContain("a &lt; b &amp; &quot;c&quot;");
  const contentTypes = entries[1]?.text ?? "";
  for (const extension of [".md", ".json", ".cjs", ".mjs", ".txt"])
    expect(contentTypes).toContain(`"${extension}"`);
});
