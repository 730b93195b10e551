import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  createProtocolConnection,
  type ProtocolConnection,
  type PublishDiagnosticsParams,
  StreamMessageReader,
  StreamMessageWriter,
  type TextEdit,
  type WorkspaceEdit,
} from "vscode-languageserver/node";

// A session of an editor: the protocol's own client talks to `yichus lsp` over pipes, about copies of the
// files of the admission demo.

const demo = path.join(import.meta.dirname, "../../content/demos/admission");
const names = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"] as const;
const folder = mkdtempSync(path.join(tmpdir(), "editor-"));
const texts = new Map(names.map((name) => [name, readFileSync(path.join(demo, name), "utf8")]));
const problems = new Map<string, PublishDiagnosticsParams>();
let server: ChildProcess;
let editor: ProtocolConnection;

const uriOf = (name: string) => pathToFileURL(path.join(folder, name)).href;
const textOf = (name: (typeof names)[number]) => texts.get(name) ?? "";

/** Just after a stretch of text. */
function after(text: string, before: string) {
  const lines = text.slice(0, text.indexOf(before) + before.length).split("\n");
  return { line: lines.length - 1, character: lines.at(-1)?.length ?? 0 };
}

function applied(text: string, edits: readonly TextEdit[]): string {
  const lines = text.split("\n");
  const last = edits.toSorted(
    ({ range: a }, { range: b }) =>
      b.start.line - a.start.line || b.start.character - a.start.character,
  );
  for (const { range, newText } of last) {
    const line = lines[range.start.line] ?? "";
    lines[range.start.line] =
      line.slice(0, range.start.character) + newText + line.slice(range.end.character);
  }
  return lines.join("\n");
}

beforeAll(async () => {
  for (const [name, text] of texts) writeFileSync(path.join(folder, name), text);
  server = spawn(process.execPath, [path.join(import.meta.dirname, "../main.ts"), "lsp"], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  if (server.stdout === null || server.stdin === null) throw new Error("no pipes");
  editor = createProtocolConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  );
  editor.onNotification("textDocument/publishDiagnostics", (it: PublishDiagnosticsParams) => {
    problems.set(path.basename(fileURLToPath(it.uri)), it);
  });
  editor.onRequest("client/registerCapability", () => null);
  editor.listen();
  await editor.sendRequest("initialize", {
    processId: process.pid,
    rootUri: pathToFileURL(folder).href,
    capabilities: {},
  });
  await editor.sendNotification("initialized", {});
});

afterAll(async () => {
  await editor.sendRequest("shutdown");
  const ended = new Promise((resolve) => server.once("exit", resolve));
  await editor.sendNotification("exit");
  expect(await ended).toBe(0);
  rmSync(folder, { recursive: true });
});

async function problemsOf(name: string, count: number): Promise<readonly string[]> {
  const said = () => problems.get(name)?.diagnostics ?? [];
  await expect.poll(() => problems.has(name) && said().length === count).toBe(true);
  return said().map(({ code, range }) => `${range.start.line + 1} ${code}`);
}

test("a demo is opened, a mistake is made and named, and is gone when it is mended", async () => {
  const [name] = names;
  const uri = uriOf(name);
  const open = { uri, languageId: "bosatsu", version: 1, text: textOf(name) };
  await editor.sendNotification("textDocument/didOpen", { textDocument: open });
  expect(await problemsOf(name, 0)).toEqual([]);
  const wrong = textOf(name).replace(".sub(amount)", ".sub(amuont)");
  const change = (text: string, version: number) =>
    editor.sendNotification("textDocument/didChange", {
      textDocument: { uri, version },
      contentChanges: [{ text }],
    });
  await change(wrong, 2);
  const line = after(wrong, "amuont").line + 1;
  expect(await problemsOf(name, 1)).toEqual([`${line} VarNotInScope`]);
  await change(textOf(name), 3);
  expect(await problemsOf(name, 0)).toEqual([]);
});

test("a name is explained, and leads to its definition in another file or in the library", async () => {
  const text = textOf("ledger_handlers.bosatsu");
  const textDocument = { uri: uriOf("ledger_handlers.bosatsu") };
  const position = after(text, "(Transfer");
  const found = await editor.sendRequest("textDocument/definition", { textDocument, position });
  expect(found).toMatchObject({
    uri: uriOf("ledger.bosatsu"),
    range: { start: after(textOf("ledger.bosatsu"), "\nstruct ") },
  });
  const ledger = { uri: uriOf("ledger.bosatsu") };
  const hover = {
    textDocument: ledger,
    position: after(textOf("ledger.bosatsu"), "  target_after = balance_of"),
  };
  expect(await editor.sendRequest("textDocument/hover", hover)).toMatchObject({
    contents: { value: expect.stringContaining("balance_of: (Dict[String, Int], String) -> Int") },
  });
  const call = {
    textDocument: ledger,
    position: after(
      textOf("ledger.bosatsu"),
      "matches LT | EQ\n\ndef in_bounds(account: String, balance: Int) -> Bool:\n  above_floor = floor_of(account) <= balance\n  if account.eq_S",
    ),
  };
  const library = (await editor.sendRequest("textDocument/definition", call)) as { uri: string };
  expect(readFileSync(fileURLToPath(library.uri), "utf8")).toContain("package Bosatsu/Predef");
});

test("a name is changed in three files at once, and not into one that is taken", async () => {
  const request = {
    textDocument: { uri: uriOf("ledger.bosatsu") },
    position: after(textOf("ledger.bosatsu"), "\nstruct "),
  };
  const taken = editor.sendRequest("textDocument/rename", { ...request, newName: "Dict" });
  await expect(taken).rejects.toThrow(/Cannot rename/);
  await expect(
    editor.sendRequest("textDocument/rename", { ...request, newName: "transfer" }),
  ).rejects.toThrow(/uppercase letter/);
  const renamed = (await editor.sendRequest("textDocument/rename", {
    ...request,
    newName: "Payment",
  })) as WorkspaceEdit;
  expect(Object.keys(renamed.changes ?? {}).toSorted()).toEqual(names.map(uriOf));
  for (const name of names) {
    const changed = applied(textOf(name), renamed.changes?.[uriOf(name)] ?? []);
    expect(changed).toBe(textOf(name).replaceAll(/\bTransfer\b/g, "Payment"));
  }
});

test("a word is completed with its import, and a text is put in style", async () => {
  const uri = uriOf("new.bosatsu");
  const text = "package New\nexport   x\nx = render_J";
  const open = { uri, languageId: "bosatsu", version: 1, text };
  await editor.sendNotification("textDocument/didOpen", { textDocument: open });
  const items = (await editor.sendRequest("textDocument/completion", {
    textDocument: { uri },
    position: after(text, "render_J"),
  })) as readonly { label: string; additionalTextEdits: readonly TextEdit[] }[];
  const item = items.find(({ label }) => label === "render_Json");
  expect(applied(text, item?.additionalTextEdits ?? [])).toContain(
    "from Bosatsu/Json import render_Json\n",
  );
  const edits = (await editor.sendRequest("textDocument/formatting", {
    textDocument: { uri },
    options: { tabSize: 8, insertSpaces: false },
  })) as readonly TextEdit[];
  expect(edits[0]?.newText).toBe("package New\nexport x\nx = render_J\n");
});
