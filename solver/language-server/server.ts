import type { FileReader } from "@receipts/command-line/context.ts";
import {
  type ClientCapabilities,
  type Connection,
  createConnection,
  DidChangeWatchedFilesNotification,
  TextDocumentSyncKind,
} from "vscode-languageserver/node";
import { createDiagnosticsPublisher } from "./diagnostics.ts";
import { uriToPath } from "./positions.ts";
import { createDocument } from "./project.ts";
import { registerRequestHandlers } from "./request-handlers.ts";
import { createWorkspace, type EditorWorkspace } from "./workspace.ts";

/**
 * Runs the language server on standard input and output until the editor stops it. `vscode-languageserver` reads
 * `--clientProcessId` itself, and exits when that process is gone.
 */
export function startLanguageServer(files: FileReader, version: string): void {
  const connection = createConnection(process.stdin, process.stdout);
  connection.onInitialize((params) => {
    const workspace = createWorkspace(params, files, (message) =>
      connection.window.showWarningMessage(`yichus: ${message}`),
    );
    const { capabilities } = params;
    trackChanges(connection, workspace);
    registerRequestHandlers(connection, workspace, capabilities);
    connection.onInitialized(() => registerWatcher(connection, capabilities));
    return {
      serverInfo: { name: "yichus", version },
      capabilities: {
        textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Full, save: true },
        hoverProvider: true,
        definitionProvider: true,
        referencesProvider: true,
        renameProvider: true,
        completionProvider: { triggerCharacters: ["."] },
        documentFormattingProvider: true,
      },
    };
  });
  connection.listen();
}

/** Records the editor's changes, and publishes diagnostics after each. */
function trackChanges(connection: Connection, workspace: EditorWorkspace): void {
  const { open } = workspace.project;
  const checkSoon = createDiagnosticsPublisher(connection, workspace);
  const rereadSoon = () => {
    workspace.invalidate();
    checkSoon();
  };
  const store = ({ uri, version }: { uri: string; version: number }, text: string) => {
    const file = uriToPath(uri);
    if (file !== undefined) open.set(file, createDocument(text, version));
  };
  connection.onDidOpenTextDocument(({ textDocument }) => {
    store(textDocument, textDocument.text);
    rereadSoon();
  });
  connection.onDidChangeTextDocument(({ textDocument, contentChanges }) => {
    const change = contentChanges.at(-1);
    if (change !== undefined) store(textDocument, change.text);
    checkSoon();
  });
  connection.onDidCloseTextDocument(({ textDocument: { uri } }) => {
    open.delete(uriToPath(uri) ?? "");
    rereadSoon();
  });
  connection.onDidSaveTextDocument(rereadSoon);
  connection.onDidChangeWatchedFiles(rereadSoon);
}

function registerWatcher(connection: Connection, { workspace }: ClientCapabilities): void {
  if (workspace?.didChangeWatchedFiles?.dynamicRegistration !== true) return;
  const watchers = [{ globPattern: "**/*.bosatsu" }];
  // If the editor rejects the watcher, diagnostics are updated at the next edit instead of immediately.
  connection.client.register(DidChangeWatchedFilesNotification.type, { watchers }).catch(() => {});
}
