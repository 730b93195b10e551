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

// Tests an editor session: the protocol's reference client talks to `yichus lsp` over pipes, using copies of the
// admission demo's files.

const demo = path.join(import.meta.dirname, "../../content/demos/admission");
const names = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"] as const;
const directory = mkdtempSync(path.join(tmpdir(), "editor-"));
const texts = new Map(names.map((name) => [name, readFileSync(path.join(demo, name), "utf8")]));
const problems = new Map<string, PublishDiagnosticsParams>();
let server: ChildProcess;
let editor: ProtocolConnection;

const toUri = (name: string) => pathToFileURL(path.join(directory, name)).href;
const getText = (name: (typeof names)[number]) => texts.get(name) ?? "";

/** Returns the position just after the first occurrence of `needle`. */
function getPositionAfter(text: string, needle: string) {
  const lines = text.slice(0, text.indexOf(needle) + needle.length).split("\n");
  return { line: lines.length - 1, character: lines.at(-1)?.length ?? 0 };
}

function applyEdits(text: string, edits: readonly TextEdit[]): string {
  const lines = text.split("\n");
  const lastFirst = edits.toSorted(
    ({ range: a }, { range: b }) =>
      b.start.line - a.start.line || b.start.character - a.start.character,
  );
  for (const { range, newText } of lastFirst) {
    const line = lines[range.start.line] ?? "";
    lines[range.start.line] =
      line.slice(0, range.start.character) + newText + line.slice(range.end.character);
  }
  return lines.join("\n");
}

beforeAll(async () => {
  for (const [name, text] of texts) writeFileSync(path.join(directory, name), text);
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
    rootUri: pathToFileURL(directory).href,
    capabilities: {},
  });
  await editor.sendNotification("initialized", {});
});

afterAll(async () => {
  await editor.sendRequest("shutdown");
  const ended = new Promise((resolve) => server.once("exit", resolve));
  await editor.sendNotification("exit");
  expect(await ended).toBe(0);
  rmSync(directory, { recursive: true });
});

async function waitForProblems(name: string, count: number): Promise<readonly string[]> {
  const getDiagnostics = () => problems.get(name)?.diagnostics ?? [];
  await expect.poll(() => problems.has(name) && getDiagnostics().length === count).toBe(true);
  return getDiagnostics().map(({ code, range }) => `${range.start.line + 1} ${code}`);
}

test("a diagnostic appears when an edit introduces an error, and clears when it is fixed", async () => {
  const [name] = names;
  const uri = toUri(name);
  const open = { uri, languageId: "bosatsu", version: 1, text: getText(name) };
  await editor.sendNotification("textDocument/didOpen", { textDocument: open });
  expect(await waitForProblems(name, 0)).toEqual([]);
  const misspelled = getText(name).replace(".sub(amount)", ".sub(amuont)");
  const change = (text: string, version: number) =>
    editor.sendNotification("textDocument/didChange", {
      textDocument: { uri, version },
      contentChanges: [{ text }],
    });
  await change(misspelled, 2);
  const line = getPositionAfter(misspelled, "amuont").line + 1;
  expect(await waitForProblems(name, 1)).toEqual([`${line} VarNotInScope`]);
  await change(getText(name), 3);
  expect(await waitForProblems(name, 0)).toEqual([]);
});

test("hover shows a name's type, and go to definition reaches another file or the library", async () => {
  const text = getText("ledger_handlers.bosatsu");
  const textDocument = { uri: toUri("ledger_handlers.bosatsu") };
  const position = getPositionAfter(text, "(Transfer");
  const definition = await editor.sendRequest("textDocument/definition", {
    textDocument,
    position,
  });
  expect(definition).toMatchObject({
    uri: toUri("ledger.bosatsu"),
    range: { start: getPositionAfter(getText("ledger.bosatsu"), "\nstruct ") },
  });
  const ledger = { uri: toUri("ledger.bosatsu") };
  const hover = {
    textDocument: ledger,
    position: getPositionAfter(getText("ledger.bosatsu"), "  target_after = balance_of"),
  };
  expect(await editor.sendRequest("textDocument/hover", hover)).toMatchObject({
    contents: { value: expect.stringContaining("balance_of: (Dict[String, Int], String) -> Int") },
  });
  const call = {
    textDocument: ledger,
    position: getPositionAfter(
      getText("ledger.bosatsu"),
      "matches LT | EQ\n\ndef in_bounds(account: String, balance: Int) -> Bool:\n  above_floor = floor_of(account) <= balance\n  if account.eq_S",
    ),
  };
  const library = (await editor.sendRequest("textDocument/definition", call)) as { uri: string };
  expect(readFileSync(fileURLToPath(library.uri), "utf8")).toContain("package Bosatsu/Predef");
});

test("rename edits all three files that use a type, and rejects a new name that is already taken or invalid", async () => {
  const request = {
    textDocument: { uri: toUri("ledger.bosatsu") },
    position: getPositionAfter(getText("ledger.bosatsu"), "\nstruct "),
  };
  const conflictingRename = editor.sendRequest("textDocument/rename", {
    ...request,
    newName: "Dict",
  });
  await expect(conflictingRename).rejects.toThrow(/Cannot rename/);
  await expect(
    editor.sendRequest("textDocument/rename", { ...request, newName: "transfer" }),
  ).rejects.toThrow(/uppercase letter/);
  const renamed = (await editor.sendRequest("textDocument/rename", {
    ...request,
    newName: "Payment",
  })) as WorkspaceEdit;
  expect(Object.keys(renamed.changes ?? {}).toSorted()).toEqual(names.map(toUri));
  for (const name of names) {
    const changed = applyEdits(getText(name), renamed.changes?.[toUri(name)] ?? []);
    expect(changed).toBe(getText(name).replaceAll(/\bTransfer\b/g, "Payment"));
  }
});

test("completion adds the missing import for a name, and formatting normalizes the document's whitespace", async () => {
  const uri = toUri("new.bosatsu");
  const text = "package New\nexport   x\nx = render_J";
  const open = { uri, languageId: "bosatsu", version: 1, text };
  await editor.sendNotification("textDocument/didOpen", { textDocument: open });
  const items = (await editor.sendRequest("textDocument/completion", {
    textDocument: { uri },
    position: getPositionAfter(text, "render_J"),
  })) as readonly { label: string; additionalTextEdits: readonly TextEdit[] }[];
  const item = items.find(({ label }) => label === "render_Json");
  expect(applyEdits(text, item?.additionalTextEdits ?? [])).toContain(
    "from Bosatsu/Json import render_Json\n",
  );
  const edits = (await editor.sendRequest("textDocument/formatting", {
    textDocument: { uri },
    options: { tabSize: 8, insertSpaces: false },
  })) as readonly TextEdit[];
  expect(edits[0]?.newText).toBe("package New\nexport x\nx = render_J\n");
});
