/** The input and output available to a command. A shell and a page each implement it. */
export type World = {
  readonly files: Files;
  readonly out: (text: string) => void;
  readonly error: (text: string) => void;
  /** Shows what is being done now, in a few words; each text takes the place of the one before. */
  readonly progress: (text: string) => void;
  /**
   * A clock in milliseconds, present only when a person watches standard output. A command may then
   * print more, including timings. Without it, output is reproducible.
   */
  readonly watched?: () => number;
  /** Writes all of the files or none, and skips those without a path. Throws `CannotRun` on failure. */
  readonly write: (files: readonly Output[]) => void;
  /** The standard streams as octets, for a command that runs programs of its user. */
  readonly streams: Streams;
};

export type Output = {
  readonly path: string | undefined;
  /** In pieces when it may be too long for one string. */
  readonly text: string | Iterable<string>;
};

export type Streams = {
  readonly write: (stream: "stdout" | "stderr", octets: Uint8Array) => void;
  /** Reads up to `max` octets, and returns none at the end of input. */
  readonly read: (max: number) => Uint8Array;
};

/** The files of a disk, or those that were handed to a page. */
export type Files = {
  /** Returns what is at a path; `undefined` when nothing is. */
  readonly kind: (path: string) => "file" | "folder" | undefined;
  /** Lists a folder, in any order. */
  readonly list: (folder: string) => readonly FolderEntry[];
  readonly read: (path: string) => FileText;
  /** Reads a file without decoding it. */
  readonly octets: (path: string) => FileOctets;
};

export type FolderEntry = { readonly name: string; readonly kind: "file" | "folder" };

/** `why` continues "cannot be read: ". */
export type FileText =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly why: string };

export type FileOctets =
  | { readonly ok: true; readonly octets: Uint8Array }
  | { readonly ok: false; readonly why: string };

/** Why a command cannot do its work: one message for people, exit status 2. */
export class CannotRun extends Error {}
