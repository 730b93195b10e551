import { fileURLToPath, pathToFileURL } from "node:url";

// A stand-in for the `vscode` module, which exists only inside the editor. It implements what the
// language client needs to open a document, show diagnostics and rename. Everything else does nothing.

type RenameProvider = {
  readonly provideRenameEdits: (...args: readonly unknown[]) => Promise<WorkspaceEdit>;
};

class Position {
  readonly line: number;
  readonly character: number;
  constructor(line: number, character: number) {
    this.line = line;
    this.character = character;
  }
}

/** Records each edit as `line:character-line:character text`, by file. */
class WorkspaceEdit {
  readonly edits: Record<string, readonly string[]> = {};
  set(uri: Uri, edits: readonly (TextEdit | readonly [TextEdit, unknown])[]): void {
    this.edits[uri.fsPath] = edits.map(
      (edit) => (edit instanceof TextEdit ? edit : edit[0]).description,
    );
  }
}

class Range {
  readonly description: string;
  constructor(...[line, character, endLine, endCharacter]: readonly number[]) {
    this.description = `${line}:${character}-${endLine}:${endCharacter}`;
  }
}

class TextEdit {
  readonly description: string;
  constructor(range: Range, text: string) {
    this.description = `${range.description} ${text}`;
  }
}

class Diagnostic {
  readonly message: string;
  constructor(_: Range, message: string) {
    this.message = message;
  }
}

class CancellationTokenSource {
  readonly token = { isCancellationRequested: false, onCancellationRequested: createStub() };
  cancel(): void {
    this.token.isCancellationRequested = true;
  }
}

type Uri = ReturnType<typeof parseUri>;

function parseUri(uri: string) {
  return { scheme: "file", fsPath: fileURLToPath(uri), toString: () => uri };
}

/**
 * Creates a fake `vscode` API for an editor that has one workspace folder and one document open. It records the calls
 * that it receives.
 */
export function createFakeVscode(directory: string, file: string, text: string) {
  const toUri = (filePath: string) => parseUri(pathToFileURL(filePath).href);
  const document = { uri: toUri(file), languageId: "bosatsu", version: 1, getText: () => text };
  const diagnostics = new Map<string, readonly string[]>();
  const watchedPatterns: unknown[] = [];
  const errors: string[] = [];
  let renameProvider: RenameProvider | undefined;
  const logError = (message: string) => void errors.push(message);
  const api = createStub({
    __esModule: true,
    version: "1.200.0",
    Position,
    Range,
    TextEdit,
    WorkspaceEdit,
    Diagnostic,
    CancellationTokenSource,
    Uri: { parse: parseUri, file: toUri },
    env: { appName: "Test", language: "en" },
    window: createStub({
      createOutputChannel: () => createStub({ error: logError }),
      showErrorMessage: async (message: string) => logError(message),
    }),
    workspace: createStub({
      workspaceFolders: [{ uri: toUri(directory), name: "project", index: 0 }],
      textDocuments: [document],
      getConfiguration: () => ({ get: (_: string, fallback: unknown) => fallback }),
      createFileSystemWatcher: (pattern: unknown) => {
        watchedPatterns.push(pattern);
        return createStub();
      },
    }),
    languages: createStub({
      match: () => 10,
      createDiagnosticCollection: () =>
        createStub({
          set: (uri: Uri, published: readonly Diagnostic[]) =>
            diagnostics.set(
              uri.fsPath,
              published.map((diagnostic) => diagnostic.message),
            ),
        }),
      registerRenameProvider: (_: unknown, provider: RenameProvider) => {
        renameProvider = provider;
        return createStub();
      },
    }),
  });
  const rename = async (line: number, character: number, name: string) => {
    const { token } = new CancellationTokenSource();
    const position = new Position(line, character);
    return (await renameProvider?.provideRenameEdits(document, position, name, token))?.edits;
  };
  return { api, diagnostics, watchedPatterns, errors, rename };
}

/** Returns an object with the given members. Any other member can be called, extended or iterated. */
function createStub(members: object = {}): object {
  const defaults = {
    [Symbol.toPrimitive]: () => "",
    [Symbol.iterator]: () => [].values(),
  };
  return new Proxy(
    Object.assign(function stub() {}, defaults, members),
    {
      get: (target, name) => {
        // A `then` member would make the object look like a promise.
        if (!(name in target) && name !== "then") Reflect.set(target, name, createStub());
        return Reflect.get(target, name);
      },
      apply: () => createStub(),
      construct: () => createStub(),
    },
  );
}
