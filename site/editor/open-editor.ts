import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { indentUnit } from "@codemirror/language";
import { type Diagnostic, lintKeymap, setDiagnostics } from "@codemirror/lint";
import {
  type ChangeSpec,
  Compartment,
  EditorState,
  type Extension,
  type TransactionSpec,
} from "@codemirror/state";
import { EditorView, keymap, lineNumbers } from "@codemirror/view";
import { bosatsuTokens } from "../../lib/grammar/bosatsu-tokens.ts";
import { jsonTokens } from "../highlight/json-tokens.ts";
import { markedLine, markLine } from "./marked-line.ts";
import { createScrollPositions } from "./scroll-positions.ts";
import { editorTheme } from "./theme.ts";
import { createStreamLanguage } from "./token-language.ts";
import { typeOverSelection } from "./type-over-selection.ts";
import { createTypeTooltipExtension, type TypeInfo } from "./type-tooltip.ts";

type EditedFile = {
  /** Identifies the file to callers. */
  readonly name: string;
  readonly language: "bosatsu" | "json";
  /** The accessible name of the text box. */
  readonly label: string;
  readonly text: string;
};

export type EditorDiagnostic = {
  /** The name of the file. */
  readonly name: string;
  readonly region: { readonly start: number; readonly end: number };
  readonly severity: "error" | "lint";
  readonly message: string;
  readonly hint: string | undefined;
};

export type EditorOptions = {
  readonly files: readonly EditedFile[];
  readonly onChange: (name: string, text: string) => void;
  readonly getTypeAt: (name: string, offset: number) => Promise<TypeInfo | undefined>;
  readonly messages: { readonly noTypeInfo: string };
};

/** An editor for several files that shows one at a time. */
export type CodeEditor = {
  readonly show: (name: string) => void;
  /** Replaces a file's text without calling `onChange`. */
  readonly replace: (name: string, text: string) => void;
  readonly setDiagnostics: (diagnostics: readonly EditorDiagnostic[]) => void;
  /** Shows the file, highlights the line at a position, and moves the cursor there. Does not scroll the page. */
  readonly markPosition: (
    name: string,
    position: { readonly line: number; readonly column: number },
  ) => void;
  readonly unmark: () => void;
  /** Shows the file, selects the region and focuses the editor. */
  readonly goTo: (name: string, region: { readonly start: number; readonly end: number }) => void;
  /** Edits files, visible or not, and calls `onChange`. */
  readonly edit: (changes: ReadonlyMap<string, readonly TextChange[]>) => void;
  /** Adds an extension that was loaded after the editor opened. */
  readonly extend: (createExtension: (name: string) => Extension) => void;
  readonly focus: () => void;
};

export type TextChange = {
  readonly region: { readonly start: number; readonly end: number };
  readonly text: string;
};

/**
 * Opens the editor in a shadow tree of `host`. In a shadow tree CodeMirror uses constructed style sheets, which the
 * content security policy allows. The Tab key moves the focus out of the editor.
 */
export function openEditor(host: HTMLElement, options: EditorOptions): CodeEditor {
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  const states = new Map(options.files.map((file) => [file.name, createFileState(file, options)]));
  let activeFile = options.files[0]?.name ?? "";
  const view = new EditorView({
    state: getFileState(states, activeFile),
    parent: root,
    root,
    dispatchTransactions: (transactions, { state: previousState }) => {
      view.update(transactions);
      states.set(activeFile, view.state);
      if (
        transactions.some(
          (transaction) => transaction.docChanged && !transaction.isUserEvent("outside"),
        ) &&
        previousState !== view.state
      ) {
        options.onChange(activeFile, view.state.doc.toString());
      }
    },
  });
  const scroll = createScrollPositions(view);
  const show = (name: string): void => {
    if (name === activeFile) return;
    scroll.leave(activeFile);
    activeFile = name;
    view.setState(getFileState(states, name));
    scroll.restore(activeFile);
  };
  scroll.restore(activeFile);
  const updateFile = (name: string, spec: (state: EditorState) => TransactionSpec): void => {
    if (name === activeFile) view.dispatch(spec(view.state));
    else
      states.set(name, getFileState(states, name).update(spec(getFileState(states, name))).state);
  };
  return {
    show,
    replace: (name, text) => {
      updateFile(name, ({ doc }) => ({
        changes: { from: 0, to: doc.length, insert: text },
        userEvent: "outside",
      }));
    },
    setDiagnostics: (diagnostics) => {
      for (const name of states.keys()) {
        const fileDiagnostics = diagnostics.filter((diagnostic) => diagnostic.name === name);
        updateFile(name, (state) =>
          setDiagnostics(
            state,
            fileDiagnostics.map((diagnostic) => toCodeMirrorDiagnostic(diagnostic, state)),
          ),
        );
      }
    },
    markPosition: (name, { line, column }) => {
      show(name);
      const { doc } = view.state;
      const { from, length } = doc.line(Math.min(line, doc.lines));
      const anchor = from + Math.min(column - 1, length);
      view.dispatch(markLine(from), { selection: { anchor } });
      scroll.center(from);
    },
    unmark: () => {
      for (const name of states.keys()) updateFile(name, () => markLine(undefined));
    },
    goTo: (name, { start, end }) => {
      show(name);
      const { length } = view.state.doc;
      const anchor = Math.min(start, length);
      view.dispatch({
        selection: { anchor, head: Math.min(end, length) },
        effects: EditorView.scrollIntoView(anchor, { y: "center" }),
      });
      view.focus();
    },
    edit: (edits) => {
      for (const [name, changes] of edits) {
        updateFile(name, () => ({ changes: changes.map(toChangeSpec), userEvent: "input.answer" }));
        // A hidden file has no view to report the change.
        if (name !== activeFile) options.onChange(name, getFileState(states, name).doc.toString());
      }
    },
    extend: (createExtension) => {
      for (const { name, language } of options.files) {
        if (language !== "bosatsu") continue;
        updateFile(name, () => ({ effects: lazyExtensions.reconfigure(createExtension(name)) }));
      }
    },
    focus: () => view.focus(),
  };
}

/** Holds the extensions that load after the editor. */
const lazyExtensions = new Compartment();

function toChangeSpec({ region, text }: TextChange): ChangeSpec {
  return { from: region.start, to: region.end, insert: text };
}

function createFileState(
  { name, language, label, text }: EditedFile,
  { getTypeAt, messages }: EditorOptions,
): EditorState {
  const isBosatsu = language === "bosatsu";
  const typeTooltipExtension: Extension = isBosatsu
    ? createTypeTooltipExtension((offset) => getTypeAt(name, offset), messages.noTypeInfo)
    : [];
  return EditorState.create({
    doc: text,
    extensions: [
      lineNumbers(),
      history(),
      typeTooltipExtension,
      lazyExtensions.of([]),
      keymap.of([...lintKeymap, ...defaultKeymap, ...historyKeymap]),
      indentUnit.of("  "),
      isBosatsu ? bosatsuLanguage : jsonLanguage,
      markedLine,
      typeOverSelection,
      editorTheme,
      // The content is focusable anyway, but tools that only read attributes need the tabindex.
      EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
    ],
  });
}

const bosatsuLanguage = createStreamLanguage(bosatsuTokens);
const jsonLanguage = createStreamLanguage(jsonTokens);

function getFileState(states: ReadonlyMap<string, EditorState>, name: string): EditorState {
  const state = states.get(name);
  if (state === undefined) throw new Error(`the editor has no file ${name}`);
  return state;
}

/**
 * Converts a diagnostic to CodeMirror's format. Widens an empty range so that it is visible, and clamps a stale range
 * to the current text.
 */
function toCodeMirrorDiagnostic(
  { region, severity, message, hint }: EditorDiagnostic,
  { doc }: EditorState,
): Diagnostic {
  const from = Math.min(region.start, Math.max(0, doc.length - 1));
  const to = Math.min(Math.max(region.end, from + 1), doc.length);
  return {
    from,
    to: Math.max(to, from),
    severity: severity === "error" ? "error" : "warning",
    message: hint === undefined ? message : `${message}\n\n${hint}`,
  };
}
