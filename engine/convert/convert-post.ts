import { UnusableFileError } from "../unusable-file.ts";
import { convertBlocks } from "./mdx/blocks.ts";
import { getCellDefaults } from "./mdx/cell-options.ts";
import type { Context, FormulaChecker } from "./mdx/context.ts";
import { readFrontMatter, writeFrontMatter } from "./mdx/front-matter.ts";
import { writeMdx } from "./mdx/write-mdx.ts";
import { createNotes, type Note } from "./notes.ts";
import { eraseUnshownCells } from "./pandoc/erase-cells.ts";
import { listNodes, parseMarked, type SourceNode } from "./pandoc/parse-marked.ts";
import { scanPost } from "./pandoc/scan.ts";
import { buildVisibleTree } from "./pandoc/visible-tree.ts";
import { mergeLayers, type QuartoProject, withMetadataFiles } from "./source/quarto-project.ts";
import { parseSource } from "./source/read-source.ts";

type ConversionRequest = {
  readonly file: string;
  readonly content: string;
  readonly id: string;
  readonly project: QuartoProject;
  readonly checkFormula?: FormulaChecker | undefined;
};

export type Conversion = {
  readonly mdx: string;
  readonly hasCells: boolean;
  /** The path of each picture to copy, by its new name. */
  readonly pictures: ReadonlyMap<string, string>;
  readonly notes: readonly (Note & { readonly place: string })[];
};

/** Converts a Quarto or Jupyter post. Writes and executes nothing. Throws `UnusableFileError`. */
export function convertPost(request: ConversionRequest): Conversion {
  try {
    return runSteps(request);
  } catch (error) {
    // The parser and the writer are recursive.
    if (!(error instanceof RangeError && error.message.includes("call stack"))) throw error;
    throw new UnusableFileError(`${request.file}: its blocks are nested too deeply. Flatten them.`);
  }
}

function runSteps({ file, content, id, project, checkFormula }: ConversionRequest): Conversion {
  const notes = createNotes();
  const source = parseSource(file, content, notes);
  const scan = scanPost(source, notes);
  const { marks, header } = eraseUnshownCells(source, scan.marks, notes);
  const frontMatter = readFrontMatter({ ...source, header }, scan.metadata, notes);
  const layers = [
    ...project.layers,
    ...withMetadataFiles(frontMatter.fields, project.postDirectory),
  ];
  const tree = buildVisibleTree(parseMarked(source.text, marks), notes);
  const context: Context = {
    id,
    source,
    project,
    checkFormula,
    notes,
    references: listReferences(tree),
    pictures: new Map(),
    footnotes: [],
    state: {
      footnoteCount: 0,
      cellDefaults: getCellDefaults(mergeLayers(layers), source.isJupyter),
      hasCells: false,
    },
  };
  const body = writeMdx(convertBlocks(tree, context));
  return {
    mdx: `${writeFrontMatter(frontMatter, layers, context)}\n${body}`,
    hasCells: context.state.hasCells,
    pictures: context.pictures,
    notes: notes.list().map((note) => ({ ...note, place: source.locate(note) })),
  };
}

function listReferences(tree: readonly SourceNode[]): ReadonlySet<string> {
  const labels = listNodes(tree).flatMap(({ node }) =>
    "identifier" in node && node.type.endsWith("Reference") ? node.identifier : [],
  );
  return new Set(labels);
}
