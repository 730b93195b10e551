import type { ChildProcess } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { readdirSync } from "node:fs";
import { expect, vi } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { type Preview, refreshPreview } from "../index.ts";
import { inRoot, root } from "../project.ts";
import { type Machine, newProjectOn } from "../runs/discovery/machines.testing.ts";
import { read, write } from "../runs/discovery/project.testing.ts";

export const post = "posts/wren.mdx";

export function formatNotebook(cells: readonly string[], language = "python", id = "wren"): string {
  return `---\nreceipt: ${id}\n---\n${cells.map((code) => `~~~{${language}}\n${code}\n~~~\n`).join("")}`;
}

export function newBlog(machine: Machine, files: Readonly<Record<string, string>>): void {
  newProjectOn(machine, {
    "receipts.config.mjs": 'export const codeBlocks = ["posts"];',
    ...files,
  });
  vi.stubEnv("CI", undefined);
}

/** Previews the project, as a development server does when the post is opened. */
export async function openPost(): Promise<void> {
  (await refreshPreview({})).prepare?.("wren");
}

/** Saves files as under a development server. `starts` counts the notebooks that the preview had to start from their first cell. */
export async function save(
  files: Readonly<Record<string, string>>,
): Promise<{ readonly starts: number; readonly preview: Preview }> {
  for (const [name, text] of Object.entries(files)) write(name, text);
  const children: ChildProcess[] = [];
  const onSpawn = (message: unknown) => children.push(Object(message).process);
  subscribe("child_process", onSpawn);
  const preview = await refreshPreview({ saved: Object.keys(files) }).finally(() =>
    unsubscribe("child_process", onSpawn),
  );
  preview.prepare?.();
  const notebooks = children.filter(({ spawnargs }) => spawnargs.at(-1)?.startsWith("post.cells."));
  return { starts: notebooks.length, preview };
}

export async function accept(): Promise<void> {
  const { status, output } = await runReceipts(root, ["accept"]);
  expect(status, output).toBe(0);
}

export function readOutputs(id = "wren"): Readonly<Record<string, string>> {
  const directory = `.receipts/artifacts/${id}`;
  const names = readdirSync(inRoot(directory));
  return Object.fromEntries(names.map((name) => [name, read(`${directory}/${name}`)]));
}

/** Expects that `accept` starts a new process, whose outputs are those of the last preview. */
export async function expectPreviewAccepted(): Promise<void> {
  const previewed = readOutputs();
  await accept();
  const { isPrepared, files } = JSON.parse(read(".receipts/artifacts/reuse.json")).runs.wren;
  expect(isPrepared).toBeUndefined();
  expect(previewed).toMatchObject(readOutputs());
  expect(Object.keys(previewed)).toEqual(expect.arrayContaining(Object.keys(files)));
}
