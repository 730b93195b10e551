import { mkdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { expect, test } from "vitest";
import type { Location, WorkspaceEdit } from "vscode-languageserver/node";
import { fallbackDirectoriesMax } from "./closed-files.ts";
import { type Cursor, type Editor, startEditor } from "./editor.testing.ts";

const libSource = "package Lib\nexport price\n\nprice = 3\n";
const importerSource =
  "package Use\nfrom Lib import price\nexport total\n\ntotal = add(price, 1)\n";
const priceCursor: Cursor = ["lib.bosatsu", 3, 1];
const withNewName = (text: string) => text.replaceAll("price", "cost");

/** Starts an editor that has `lib.bosatsu` open and checked. */
async function startWithLibOpen(
  ...[sources, options]: Parameters<typeof startEditor>
): Promise<Editor> {
  const editor = await startEditor({ "lib.bosatsu": libSource, ...sources }, options);
  await editor.open("lib.bosatsu", libSource);
  await expect.poll(() => editor.problems.get("lib.bosatsu")).toEqual([]);
  return editor;
}

/** Renames `price` to `cost`, and returns the files' contents with the edits applied as an editor would. */
async function renamePrice(editor: Editor): Promise<Record<string, string>> {
  const { changes = {} } = await editor.request<WorkspaceEdit>("rename", priceCursor, {
    newName: "cost",
  });
  const texts = Object.entries(changes).map(([uri, edits]) => {
    const text = readFileSync(new URL(uri), "utf8");
    const bom = text.startsWith("\uFEFF") ? "\uFEFF" : "";
    const lines = text.slice(bom.length).split("\n");
    for (const { range, newText } of edits.toReversed()) {
      const line = lines[range.start.line] ?? "";
      lines[range.start.line] =
        line.slice(0, range.start.character) + newText + line.slice(range.end.character);
    }
    return [editor.toRelativePath(uri), bom + lines.join("\n")];
  });
  return Object.fromEntries(texts);
}

test("find references and rename notice closed files that were changed, created or deleted without the editor notifying the server", async () => {
  const editor = await startWithLibOpen({
    "use.bosatsu": importerSource,
    "old.bosatsu": importerSource.replace("Use", "Old"),
  });
  const created = importerSource.replace("Use", "New");
  editor.write("sub/new.bosatsu", created);
  rmSync(editor.toPath("old.bosatsu"));
  const context = { includeDeclaration: false };
  const references = await editor.request<Location[]>("references", priceCursor, { context });
  expect(new Set(references.map(({ uri }) => editor.toRelativePath(uri)))).toEqual(
    new Set(["lib.bosatsu", "sub/new.bosatsu", "use.bosatsu"]),
  );
  const changed = importerSource.replace("total\n\n", "total, other\n\nother = 1234567890\n");
  editor.write("use.bosatsu", changed);
  expect(await renamePrice(editor)).toEqual({
    "lib.bosatsu": withNewName(libSource),
    "sub/new.bosatsu": withNewName(created),
    "use.bosatsu": withNewName(changed),
  });
  expect(editor.registeredMethods).toEqual([]);
});

test("diagnostics are updated when an imported file is changed, deleted or created without the editor notifying the server", async () => {
  const editor = await startEditor({ "lib.bosatsu": libSource });
  const problems = () => editor.problems.get("use.bosatsu");
  await editor.open("use.bosatsu", importerSource);
  await expect.poll(problems).toEqual([]);
  editor.write("lib.bosatsu", withNewName(libSource));
  await editor.change("use.bosatsu", importerSource, 2);
  await expect.poll(problems).toEqual(["UnknownImportName"]);
  rmSync(editor.toPath("lib.bosatsu"));
  await editor.change("use.bosatsu", importerSource, 3);
  await expect.poll(problems).toEqual(["UnknownImportPackage"]);
  editor.write("sub/moved.bosatsu", libSource);
  await editor.change("use.bosatsu", importerSource, 4);
  await expect.poll(problems).toEqual([]);
});

test("rename edits each file exactly once, despite CR LF, a byte order mark, a symbolic link or a duplicate package name", async () => {
  const sources = {
    "a/use.bosatsu": `\uFEFF${importerSource.replaceAll("\n", "\r\n")}`,
    "b/use.bosatsu": importerSource.replace("add(price, 1)", '("😀", price)'),
  };
  const editor = await startWithLibOpen(sources);
  symlinkSync(editor.toPath("a/use.bosatsu"), editor.toPath("b/link.bosatsu"));
  symlinkSync(editor.toPath("lib.bosatsu"), editor.toPath("b/lib.bosatsu"));
  expect(await renamePrice(editor)).toEqual({
    "lib.bosatsu": withNewName(libSource),
    "a/use.bosatsu": withNewName(sources["a/use.bosatsu"]),
    "b/use.bosatsu": withNewName(sources["b/use.bosatsu"]),
  });
});

test("rename is rejected when a file that uses the name cannot be edited reliably", async () => {
  const unrelated = Buffer.from("package Other\n# café price\n", "latin1");
  const editor = await startWithLibOpen({ "unrelated.bosatsu": unrelated });
  const cases = [
    [Buffer.from(`${importerSource}# café\n`, "latin1"), /use\.bosatsu: .* not UTF-8/],
    [Buffer.from(importerSource, "utf16le"), /use\.bosatsu: .* UTF-16 without/],
    [importerSource.replace("1)", "1"), /use\.bosatsu: .* does not compile/],
    [importerSource.replace("\n\n", "\n\r"), /use\.bosatsu: .* carriage return/],
  ] as const;
  for (const [content, message] of cases) {
    editor.write("use.bosatsu", content);
    await expect(renamePrice(editor)).rejects.toThrow(message);
  }
  editor.write("use.bosatsu", importerSource);
  expect(await renamePrice(editor)).toHaveProperty(["use.bosatsu"], withNewName(importerSource));
});

test("the server registers a file watcher and versions its rename edits if the client supports both", async () => {
  const workspace = {
    didChangeWatchedFiles: { dynamicRegistration: true },
    workspaceEdit: { documentChanges: true },
  };
  const editor = await startWithLibOpen(
    { "use.bosatsu": importerSource },
    { capabilities: { workspace } },
  );
  expect(editor.registeredMethods).toEqual(["workspace/didChangeWatchedFiles"]);
  await editor.change("lib.bosatsu", libSource.replace("price = 3", "price = 4"), 7);
  const edit = await editor.request<WorkspaceEdit>("rename", priceCursor, { newName: "cost" });
  expect(edit.documentChanges).toMatchObject([
    { textDocument: { uri: editor.toUri("lib.bosatsu"), version: 7 } },
    { textDocument: { uri: editor.toUri("use.bosatsu"), version: null } },
  ]);
});

test("without a workspace folder, the server searches the open file's directory, and warns when it reaches the directory limit", async () => {
  const editor = await startWithLibOpen({ "use.bosatsu": importerSource }, { hasWorkspace: false });
  expect(await renamePrice(editor)).toHaveProperty(["use.bosatsu"], withNewName(importerSource));
  expect(editor.warnings).toEqual([]);
  for (let index = 0; index < fallbackDirectoriesMax; index += 1)
    mkdirSync(editor.toPath(String(index)));
  expect(await renamePrice(editor)).toHaveProperty(["use.bosatsu"], withNewName(importerSource));
  await expect.poll(() => editor.warnings).toEqual([expect.stringMatching(/Only 1000 direct/)]);
});
