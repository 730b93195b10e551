import type { FootnoteDefinition } from "mdast";
import type { Notes } from "../notes.ts";
import type { Fields } from "../source/fields.ts";
import type { QuartoProject } from "../source/quarto-project.ts";
import type { Source } from "../source/source.ts";

/** Returns why the site cannot typeset a formula. */
export type FormulaChecker = (tex: string, isDisplay: boolean) => string | undefined;

/** The input of a conversion, and the state that it collects in the order of the text. */
export type Context = {
  readonly id: string;
  readonly source: Source;
  readonly project: QuartoProject;
  readonly checkFormula: FormulaChecker | undefined;
  readonly notes: Notes;
  /** The labels that visible links and footnotes refer to. */
  readonly references: ReadonlySet<string>;
  /** The path of each picture to copy, by its new name. */
  readonly pictures: Map<string, string>;
  /** The inline footnotes of the current block. */
  readonly footnotes: FootnoteDefinition[];
  /** The values that change. They are one object, so that a copy of the context shares them. */
  readonly state: { footnoteCount: number; cellDefaults: Fields; hasCells: boolean };
};
