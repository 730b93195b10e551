import type { Files } from "@receipts/command-line/world.ts";
import {
  createConnection,
  DidChangeWatchedFilesNotification,
  type InitializeParams,
  TextDocumentSyncKind,
} from "vscode-languageserver/node";
import { plainSource } from "../bosatsu/tree/source.ts";
import { libraryFolder } from "./library-files.ts";
import { pathOf } from "./places.ts";
import { checker } from "./problems.ts";
import { createProject, projectFilesMax, readFile, readFolders } from "./project.ts";
import { answerQuestions } from "./questions.ts";

/**
 * Serves an editor over the language server protocol, on standard input and output, until the editor ends
 * it. Files that the editor has not open are read from the disk.
 */
export function serve(files: Files, version: string): void {
  const connection = createConnection(process.stdin, process.stdout);
  const project = createProject();
  const library = libraryFolder(version);
  let folders: readonly string[] = [];
  const readAll = () => {
    if (readFolders(project, folders, files)) return;
    connection.window.showWarningMessage(
      `yichus: these folders hold more than ${projectFilesMax} files of Bosatsu; the others are left out.`,
    );
  };

  connection.onInitialize((params) => {
    folders = foldersOf(params);
    return {
      serverInfo: { name: "yichus", version },
      capabilities: {
        textDocumentSync: TextDocumentSyncKind.Full,
        hoverProvider: true,
        definitionProvider: true,
        referencesProvider: true,
        renameProvider: true,
        completionProvider: { triggerCharacters: ["."] },
        documentFormattingProvider: true,
      },
    };
  });
  connection.onInitialized(() => {
    readAll();
    const watchers = [{ globPattern: "**/*.bosatsu" }];
    // An editor that cannot watch files refuses this. Changes are then seen when a file is opened.
    connection.client
      .register(DidChangeWatchedFilesNotification.type, { watchers })
      .catch(() => {});
    checkSoon();
  });

  const checkSoon = checker(connection, project, library.folder);
  const hear = (uri: string, text: string | undefined) => {
    const file = pathOf(uri);
    if (file === undefined) return;
    if (text === undefined) project.open.delete(file);
    else project.open.set(file, plainSource({ path: file, text }).text);
    checkSoon();
  };
  connection.onDidOpenTextDocument(({ textDocument: { uri, text } }) => hear(uri, text));
  connection.onDidChangeTextDocument(({ textDocument: { uri }, contentChanges }) => {
    hear(uri, contentChanges.at(-1)?.text ?? "");
  });
  connection.onDidCloseTextDocument(({ textDocument: { uri } }) => {
    const file = pathOf(uri);
    if (file !== undefined) readFile(project, file, files);
    hear(uri, undefined);
  });
  connection.onDidChangeWatchedFiles(({ changes }) => {
    for (const { uri } of changes) {
      const file = pathOf(uri);
      if (file !== undefined) readFile(project, file, files);
    }
    checkSoon();
  });

  answerQuestions(connection, project, library);
  connection.listen();
}

function foldersOf({ workspaceFolders, rootUri }: InitializeParams): readonly string[] {
  const uris = workspaceFolders?.map(({ uri }) => uri) ?? (rootUri ? [rootUri] : []);
  return uris.flatMap((uri) => pathOf(uri) ?? []);
}
