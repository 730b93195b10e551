import { spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { onTestFinished } from "vitest";
import {
  type ClientCapabilities,
  createProtocolConnection,
  type PublishDiagnosticsParams,
  type RegistrationParams,
  StreamMessageReader,
  StreamMessageWriter,
} from "vscode-languageserver/node";

type EditorOptions = {
  readonly args?: readonly string[];
  readonly capabilities?: ClientCapabilities;
  readonly hasWorkspace?: boolean;
};

/** The protocol library checks every three seconds whether the client process has ended. This shortens the wait. */
const shortIntervals =
  "--import=data:text/javascript,const set = setInterval; globalThis.setInterval = (work) => set(work, 50);";

/**
 * Starts `yichus lsp` for one test, in a new project with the given files, and connects to it. The
 * server has its own temporary directory.
 */
export async function startEditor(
  sources: Readonly<Record<string, string | Uint8Array>>,
  { args = [], capabilities = {}, hasWorkspace = true }: EditorOptions = {},
) {
  const root = mkdtempSync(path.join(realpathSync(tmpdir()), "editor-"));
  const tempDirectory = path.join(root, "tmp");
  mkdirSync(tempDirectory);
  const toPath = (name: string) => path.join(root, "my project", name);
  const toUri = (name: string) => pathToFileURL(toPath(name)).href;
  const toRelativePath = (uri: string) => path.relative(toPath(""), fileURLToPath(uri));
  const write = (name: string, content: string | Uint8Array) => {
    mkdirSync(path.dirname(toPath(name)), { recursive: true });
    writeFileSync(toPath(name), content);
  };
  for (const [name, content] of Object.entries(sources)) write(name, content);

  const main = path.join(import.meta.dirname, "../main.ts");
  const server = spawn(process.execPath, [shortIntervals, main, "lsp", ...args], {
    stdio: ["pipe", "pipe", "inherit"],
    env: { ...process.env, TMPDIR: tempDirectory },
  });
  const exited = new Promise((resolve) =>
    server.once("exit", (code, signal) => resolve(code ?? signal)),
  );
  const connection = createProtocolConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  );
  // Rejects pending requests if the server ends early.
  connection.onClose(() => connection.dispose());
  onTestFinished(async () => {
    server.kill();
    await exited;
    rmSync(root, { recursive: true });
  });
  const problems = new Map<string, readonly unknown[]>();
  const registeredMethods: string[] = [];
  const warnings: string[] = [];
  connection.onNotification(
    "textDocument/publishDiagnostics",
    (params: PublishDiagnosticsParams) => {
      const codes = params.diagnostics.map(({ code }) => code);
      problems.set(toRelativePath(params.uri), codes);
    },
  );
  connection.onRequest("client/registerCapability", ({ registrations }: RegistrationParams) => {
    registeredMethods.push(...registrations.map(({ method }) => method));
  });
  connection.onRequest("window/showMessageRequest", ({ message }: { message: string }) => {
    warnings.push(message);
  });
  connection.listen();
  const rootUri = hasWorkspace ? toUri("") : null;
  await connection.sendRequest("initialize", { processId: null, rootUri, capabilities });
  await connection.sendNotification("initialized", {});

  return {
    server,
    exited,
    connection,
    tempDirectory,
    problems,
    registeredMethods,
    warnings,
    toPath,
    toUri,
    toRelativePath,
    write,
    open: (name: string, text: string) =>
      connection.sendNotification("textDocument/didOpen", {
        textDocument: { uri: toUri(name), languageId: "bosatsu", version: 1, text },
      }),
    change: (name: string, text: string, version: number) =>
      connection.sendNotification("textDocument/didChange", {
        textDocument: { uri: toUri(name), version },
        contentChanges: [{ text }],
      }),
    request: <Result>(method: string, [name, line, character]: Cursor, params: object = {}) =>
      connection.sendRequest<Result>(`textDocument/${method}`, {
        textDocument: { uri: toUri(name) },
        position: { line, character },
        ...params,
      }),
  };
}

export type Cursor = readonly [file: string, line: number, character: number];
export type Editor = Awaited<ReturnType<typeof startEditor>>;
