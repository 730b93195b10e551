import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "vitest";
import { startPreview } from "./preview.ts";

test("a site can be served while another preview of it is open", async () => {
  const directory = mkdtempSync(path.join(tmpdir(), "receipts-preview-"));
  writeFileSync(path.join(directory, "index.html"), "<title>here</title>");
  const previews = [await startPreview(directory), await startPreview(directory)];
  try {
    for (const { url } of previews) {
      expect(await (await fetch(url)).text()).toContain("<title>here</title>");
    }
  } finally {
    for (const preview of previews) await preview.stop();
    rmSync(directory, { recursive: true });
  }
});
