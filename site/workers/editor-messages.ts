import type { ShownAdmission } from "./shown-admission.ts";

/** A text under the path that messages and results show. */
export type Text = { readonly path: string; readonly text: string };

type Inputs = {
  readonly sources: readonly Text[];
  readonly batch: Text;
};

/** What a page with an editor asks. */
export type EditorCall =
  | ({ readonly tag: "admit"; readonly searchBound: number } & Inputs)
  /** Checks the certificate of the last result. */
  | { readonly tag: "certify" }
  /** Returns the problems in the texts, without verdicts. */
  | ({ readonly tag: "check" } & Inputs)
  | {
      readonly tag: "check scenario";
      readonly sources: readonly Text[];
      readonly scenario: Text;
    }
  | {
      readonly tag: "type";
      readonly sources: readonly Text[];
      readonly path: string;
      readonly offset: number;
    }
  | NameCall;

/** What an editor asks about names and the style of a source. */
export type NameCall =
  | ({ readonly tag: "definition" } & PlaceAsked)
  | ({ readonly tag: "complete" } & PlaceAsked)
  | {
      readonly tag: "rename";
      /** A name is changed in every program that has the file; the first one is asked where it is defined. */
      readonly programs: readonly (readonly Text[])[];
      readonly path: string;
      readonly offset: number;
      readonly name: string;
    }
  | { readonly tag: "format"; readonly source: Text };

type PlaceAsked = {
  readonly sources: readonly Text[];
  readonly path: string;
  readonly offset: number;
};

type Region = { readonly start: number; readonly end: number };

/** Where a name is defined: in one of the texts, or in the library. */
export type Definition =
  | { readonly tag: "here"; readonly path: string; readonly region: Region }
  | { readonly tag: "library"; readonly package: string; readonly name: string };

type Offered = {
  readonly replaces: Region;
  /** Nearest first. */
  readonly items: readonly {
    readonly name: string;
    readonly kind: string;
    readonly type: string;
    /** The package that it would be imported from, and the text that does so. */
    readonly from: string | null;
    readonly importing: { readonly at: number; readonly text: string } | undefined;
  }[];
};

export type Renamed =
  | {
      readonly ok: true;
      readonly edits: readonly {
        readonly path: string;
        readonly region: Region;
        readonly text: string;
      }[];
    }
  | { readonly ok: false; readonly why: string };

export type Stage = "compile" | "read" | "decide" | "replay" | "result";

/** A fault at its place in a text, in UTF-16 code units. */
export type Finding = {
  readonly path: string;
  readonly region: { readonly start: number; readonly end: number };
  readonly severity: "error" | "lint";
  readonly message: string;
  readonly hint: string | undefined;
};

/** The problems that have a position, and all problems as the command line prints them. */
export type Findings = { readonly placed: readonly Finding[]; readonly printed: string };

export type TypeFound = {
  readonly name: string;
  readonly region: { readonly start: number; readonly end: number };
  /** In the order to be read: as written, at this use, without aliases. */
  readonly types: readonly string[];
};

/** The verdict of the certificate checker, which shares no code with the solver. */
export type Certificate =
  | { readonly ok: true; readonly checked: number; readonly rerun: readonly string[] }
  | {
      readonly ok: false;
      readonly pointer: string;
      readonly found: string;
      readonly expected: string;
    };

export type AdmitAnswer = {
  readonly status: number;
  readonly findings: Findings;
  /** None where nothing could be run. */
  readonly decided:
    | {
        readonly shown: ShownAdmission;
        /** The result file, in UTF-8. */
        readonly bytes: Uint8Array<ArrayBuffer>;
      }
    | undefined;
  /** The time spent in the worker. */
  readonly milliseconds: number;
};

export type EditorProtocol = {
  readonly call: EditorCall;
  readonly answers: {
    readonly admit: AdmitAnswer;
    readonly certify: Certificate;
    readonly check: Findings;
    readonly "check scenario": Findings;
    readonly type: TypeFound | undefined;
    readonly definition: Definition | undefined;
    readonly complete: Offered;
    readonly rename: Renamed;
    /** Nothing where the text cannot be parsed. */
    readonly format: string | undefined;
  };
  readonly stage: Stage;
};
