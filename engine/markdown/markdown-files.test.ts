import { expect, test } from "vitest";
import { newProject } from "../runs/discovery/project.testing.ts";
import { listMarkdownFiles } from "./markdown-files.ts";

const searched = [
  ".changeset/a.md",
  ".github/a.md",
  "a.ipynb",
  "a.md",
  "copy/a.md",
  "copy/build/a.md",
  "docs/accepted/a.md",
  "docs/artifacts/a.md",
  "docs/build/a.md",
  "docs/sources/a.md",
  "ignored/a.md",
  "sources/a.md",
];

const skipped = [
  ".receipts-backups/a.md",
  ".venv/a.md",
  "a.csv",
  "accepted/a.md",
  "artifacts/a.md",
  "build/a.md",
  "copy/artifacts/a.md",
  "copy/sources/a.md",
  "dist/a.md",
  "docs/.receipts/a.md",
  "docs/dist/a.md",
  "docs/node_modules/a.md",
  "other/a.md",
];

test("the pages of a project exclude generated directories, published copies and other projects", () => {
  newProject({
    ...Object.fromEntries([...searched, ...skipped].map((name) => [name, ""])),
    ".gitignore": "/.venv/\n/.github/\n/docs/dist/\n/ignored/\n",
    "copy/SHA256SUMS": "",
    "copy/deploy-manifest.json": "",
    "other/deploy-manifest.json": "",
  });
  expect(listMarkdownFiles()).toEqual(searched);
});
