import type { Files } from "@receipts/command-line/world.ts";
import {
  type ClientCapabilities,
  type Connection,
  createConnection,
  DidChangeWatchedFilesNotification,
  TextDocumentSyncKind,
} from "vscode-languageserver/node";
import { pathOf } from "./places.ts";
import { checker } from "./problems.ts";
import { createDocument } from "./project.ts";
import { answerQuestions } from "./questions.ts";
import { createWorkspace, type Workspace } from "./workspace.ts";

/**
 * Serves an editor over the language server protocol, on standard input and output, until the editor ends
 * it. `vscode-languageserver` reads `--clientProcessId` itself, and exits when that process is gone.
 */
export function serve(files: Files, version: string): void {
  const connection = createConnection(process.stdin, process.stdout);
  connection.onInitialize((params) => {
    const workspace = createWorkspace(params, files, (message) =>
      connection.window.showWarningMessage(`yichus: ${message}`),
    );
    const { capabilities } = params;
    trackChanges(connection, workspace);
    answerQuestions(connection, workspace, capabilities);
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
function trackChanges(connection: Connection, workspace: Workspace): void {
  const { open } = workspace.project;
  const checkSoon = checker(connection, workspace);
  const rereadSoon = () => {
    workspace.invalidate();
    checkSoon();
  };
  const store = ({ uri, version }: { uri: string; version: number }, text: string) => {
    const file = pathOf(uri);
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
    open.delete(pathOf(uri) ?? "");
    rereadSoon();
  });
  connection.onDidSaveTextDocument(rereadSoon);
  connection.onDidChangeWatchedFiles(rereadSoon);
}

function registerWatcher(connection: Connection, { workspace }: ClientCapabilities): void {
  if (workspace?.didChangeWatchedFiles?.dynamicRegistration !== true) return;
  const watchers = [{ globPattern: "**/*.bosatsu" }];
  // If the editor refuses, diagnostics are updated at the next edit instead of at once.
  connection.client.register(DidChangeWatchedFilesNotification.type, { watchers }).catch(() => {});
}
