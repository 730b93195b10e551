import { mkdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { expect, test } from "vitest";
import type { Location, WorkspaceEdit } from "vscode-languageserver/node";
import { fallbackDirectoriesMax } from "./closed-files.ts";
import { type Cursor, type Editor, startEditor } from "./editor.testing.ts";

const lib = "package Lib\nexport price\n\nprice = 3\n";
const use = "package Use\nfrom Lib import price\nexport total\n\ntotal = add(price, 1)\n";
const price: Cursor = ["lib.bosatsu", 3, 1];
const withNewName = (text: string) => text.replaceAll("price", "cost");

/** Starts an editor that has `lib.bosatsu` open and checked. */
async function startWithLibOpen(
  ...[sources, options]: Parameters<typeof startEditor>
): Promise<Editor> {
  const editor = await startEditor({ "lib.bosatsu": lib, ...sources }, options);
  await editor.open("lib.bosatsu", lib);
  await expect.poll(() => editor.problems.get("lib.bosatsu")).toEqual([]);
  return editor;
}

/** Renames `price` to `cost`, and returns the files' contents with the edits applied as an editor would. */
async function renamePrice(editor: Editor): Promise<Record<string, string>> {
  const { changes = {} } = await editor.request<WorkspaceEdit>("rename", price, {
    newName: "cost",
  });
  const texts = Object.entries(changes).map(([uri, edits]) => {
    const text = readFileSync(new URL(uri), "utf8");
    const mark = text.startsWith("\uFEFF") ? "\uFEFF" : "";
    const lines = text.slice(mark.length).split("\n");
    for (const { range, newText } of edits.toReversed()) {
      const line = lines[range.start.line] ?? "";
      lines[range.start.line] =
        line.slice(0, range.start.character) + newText + line.slice(range.end.character);
    }
    return [editor.toName(uri), mark + lines.join("\n")];
  });
  return Object.fromEntries(texts);
}

test("references and rename see closed files that were changed, created or deleted without notice", async () => {
  const editor = await startWithLibOpen({
    "use.bosatsu": use,
    "old.bosatsu": use.replace("Use", "Old"),
  });
  const created = use.replace("Use", "New");
  editor.write("sub/new.bosatsu", created);
  rmSync(editor.toPath("old.bosatsu"));
  const context = { includeDeclaration: false };
  const references = await editor.request<Location[]>("references", price, { context });
  expect(new Set(references.map(({ uri }) => editor.toName(uri)))).toEqual(
    new Set(["lib.bosatsu", "sub/new.bosatsu", "use.bosatsu"]),
  );
  const changed = use.replace("total\n\n", "total, other\n\nother = 1234567890\n");
  editor.write("use.bosatsu", changed);
  expect(await renamePrice(editor)).toEqual({
    "lib.bosatsu": withNewName(lib),
    "sub/new.bosatsu": withNewName(created),
    "use.bosatsu": withNewName(changed),
  });
  expect(editor.registered).toEqual([]);
});

test("diagnostics follow an import that is changed, deleted and created without notice", async () => {
  const editor = await startEditor({ "lib.bosatsu": lib });
  const problems = () => editor.problems.get("use.bosatsu");
  await editor.open("use.bosatsu", use);
  await expect.poll(problems).toEqual([]);
  editor.write("lib.bosatsu", withNewName(lib));
  await editor.change("use.bosatsu", use, 2);
  await expect.poll(problems).toEqual(["UnknownImportName"]);
  rmSync(editor.toPath("lib.bosatsu"));
  await editor.change("use.bosatsu", use, 3);
  await expect.poll(problems).toEqual(["UnknownImportPackage"]);
  editor.write("sub/moved.bosatsu", lib);
  await editor.change("use.bosatsu", use, 4);
  await expect.poll(problems).toEqual([]);
});

test("rename edits each file once, with CR LF, a byte order mark, a link or a shared package name", async () => {
  const sources = {
    "a/use.bosatsu": `\uFEFF${use.replaceAll("\n", "\r\n")}`,
    "b/use.bosatsu": use.replace("add(price, 1)", '("😀", price)'),
  };
  const editor = await startWithLibOpen(sources);
  symlinkSync(editor.toPath("a/use.bosatsu"), editor.toPath("b/link.bosatsu"));
  symlinkSync(editor.toPath("lib.bosatsu"), editor.toPath("b/lib.bosatsu"));
  expect(await renamePrice(editor)).toEqual({
    "lib.bosatsu": withNewName(lib),
    "a/use.bosatsu": withNewName(sources["a/use.bosatsu"]),
    "b/use.bosatsu": withNewName(sources["b/use.bosatsu"]),
  });
});

test("rename is rejected when a file that uses the name cannot be edited reliably", async () => {
  const unrelated = Buffer.from("package Other\n# café price\n", "latin1");
  const editor = await startWithLibOpen({ "unrelated.bosatsu": unrelated });
  const cases = [
    [Buffer.from(`${use}# café\n`, "latin1"), /use\.bosatsu: .* not UTF-8/],
    [Buffer.from(`\uFEFF${use}`, "utf16le"), /use\.bosatsu: .* not UTF-8/],
    [use.replace("1)", "1"), /use\.bosatsu: .* does not compile/],
    [use.replace("\n\n", "\n\r"), /use\.bosatsu: .* carriage return/],
  ] as const;
  for (const [content, message] of cases) {
    editor.write("use.bosatsu", content);
    await expect(renamePrice(editor)).rejects.toThrow(message);
  }
  editor.write("use.bosatsu", use);
  expect(await renamePrice(editor)).toHaveProperty(["use.bosatsu"], withNewName(use));
});

test("the server registers a file watcher and versions its rename edits if the client supports both", async () => {
  const workspace = {
    didChangeWatchedFiles: { dynamicRegistration: true },
    workspaceEdit: { documentChanges: true },
  };
  const editor = await startWithLibOpen({ "use.bosatsu": use }, { capabilities: { workspace } });
  expect(editor.registered).toEqual(["workspace/didChangeWatchedFiles"]);
  await editor.change("lib.bosatsu", lib.replace("price = 3", "price = 4"), 7);
  const edit = await editor.request<WorkspaceEdit>("rename", price, { newName: "cost" });
  expect(edit.documentChanges).toMatchObject([
    { textDocument: { uri: editor.toUri("lib.bosatsu"), version: 7 } },
    { textDocument: { uri: editor.toUri("use.bosatsu"), version: null } },
  ]);
});

test("without a workspace folder, the open file's directory is searched up to a limit", async () => {
  const editor = await startWithLibOpen({ "use.bosatsu": use }, { hasWorkspace: false });
  expect(await renamePrice(editor)).toHaveProperty(["use.bosatsu"], withNewName(use));
  expect(editor.warnings).toEqual([]);
  for (let index = 0; index < fallbackDirectoriesMax; index += 1)
    mkdirSync(editor.toPath(String(index)));
  expect(await renamePrice(editor)).toHaveProperty(["use.bosatsu"], withNewName(use));
  await expect.poll(() => editor.warnings).toEqual([expect.stringMatching(/Only 1000 direct/)]);
});
