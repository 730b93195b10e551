/** The input and output available to a command. There is one implementation for the shell and one for the browser. */
export type CommandContext = {
  readonly files: FileReader;
  readonly out: (text: string) => void;
  readonly error: (text: string) => void;
  /** Shows a short status line. Each text replaces the previous one. */
  readonly progress: (text: string) => void;
  /**
   * A clock in milliseconds, present only when standard output is a terminal that a person watches. A command may then
   * print more, including timings. Without it, output is reproducible.
   */
  readonly watched?: () => number;
  /** Writes all of the files or none, and skips those without a path. Throws `CannotRunError` on failure. */
  readonly write: (files: readonly OutputFile[]) => void;
  /** The standard streams as bytes, for a command that runs the user's programs. */
  readonly streams: StandardStreams;
};

export type OutputFile = {
  readonly path: string | undefined;
  /** An iterable of chunks if the text may be too long for one string. */
  readonly text: string | Iterable<string>;
};

export type StandardStreams = {
  readonly write: (stream: "stdout" | "stderr", bytes: Uint8Array) => void;
  /** Reads up to `max` bytes. Returns an empty array at the end of input. */
  readonly read: (max: number) => Uint8Array;
};

/** Read access to the files on disk, or to the in-memory files of a web page. */
export type FileReader = {
  /** Returns the kind of entry at a path, or `undefined` if it does not exist. */
  readonly kind: (path: string) => "file" | "folder" | undefined;
  /** Lists a directory, in any order. */
  readonly list: (directory: string) => readonly DirectoryEntry[];
  readonly read: (path: string) => FileText;
  /** Reads a file without decoding it. */
  readonly readBytes: (path: string) => FileBytes;
};

export type DirectoryEntry = { readonly name: string; readonly kind: "file" | "folder" };

/** The result of reading a text file. `error` completes the message "cannot be read: ". */
export type FileText =
  | { readonly ok: true; readonly value: string }
  | { readonly ok: false; readonly error: string };

export type FileBytes =
  | { readonly ok: true; readonly value: Uint8Array }
  | { readonly ok: false; readonly error: string };

/** Thrown when a command cannot do its work. The message is shown to the user, and the exit status is 2. */
export class CannotRunError extends Error {}
