import type { Nodes, RootContent } from "mdast";
import { type Extension, fromMarkdown, type Options } from "mdast-util-from-markdown";
import { gfmFromMarkdown } from "mdast-util-gfm";
import { gfm } from "micromark-extension-gfm";
import type { Construct, State } from "micromark-util-types";
import type { Range } from "../../markdown/markdown-layout.ts";
import { isBlockMark, listOutermost, type Mark, maskText } from "./marks.ts";

/** A Markdown node or a mark. The children of a picture are its caption. */
export type SourceNode = Range & {
  readonly node: RootContent;
  readonly mark?: Mark | undefined;
  readonly children: readonly SourceNode[];
};

type MarksByStart = ReadonlyMap<number, Mark>;
type Captions = Map<object, readonly RootContent[]>;

/** Parses GitHub Flavored Markdown without HTML, in which each mark is one node. */
export function parseMarked(text: string, marks: readonly Mark[]): readonly SourceNode[] {
  const byStart = new Map(listOutermost(marks).map((mark) => [mark.start, mark]));
  const captions: Captions = new Map();
  const toSourceNodes = (parent: Nodes, range: Range): readonly SourceNode[] =>
    ("children" in parent ? parent.children : (captions.get(parent) ?? [])).map((node) => {
      // The nodes around a bare URL can lack a position.
      const start = node.position?.start.offset ?? range.start;
      const end = node.position?.end.offset ?? range.end;
      const mark = node.type === "html" ? byStart.get(start) : undefined;
      return { node, mark, start, end, children: toSourceNodes(node, { start, end }) };
    });
  const tree = fromMarkdown(maskText(text, marks), getOptions(byStart, captions));
  return toSourceNodes(tree, { start: 0, end: text.length });
}

/** Lists some nodes and their descendants, in the order of the text. */
export function listNodes(nodes: readonly SourceNode[]): readonly SourceNode[] {
  return nodes.flatMap((node) => [node, ...listNodes(node.children)]);
}

function getOptions(marks: MarksByStart, captions: Captions): Options {
  const startingWith = (characters: string, construct: Construct) =>
    Object.fromEntries([...characters].map((each) => [each.charCodeAt(0), construct]));
  const syntax = {
    text: startingWith("<{$\\:^[]", createConstruct(marks, false)),
    flow: startingWith("<:", createConstruct(marks, true)),
    disable: { null: ["htmlFlow", "htmlText"] },
  };
  const keepCaptions: Extension = {
    exit: {
      // The parser would flatten a picture's caption, and lose its formulas.
      labelMarker() {
        const [picture, label] = this.stack.slice(-2);
        if (picture && label?.type === "fragment") captions.set(picture, label.children);
      },
    },
  };
  return {
    extensions: [gfm({ singleTilde: false }), syntax],
    mdastExtensions: [gfmFromMarkdown(), keepCaptions],
  };
}

/** Returns a tokenizer that turns a mark into an empty HTML node. */
function createConstruct(marks: MarksByStart, isBlock: boolean): Construct {
  return {
    tokenize(effects, accept, reject) {
      const mark = marks.get(this.now().offset);
      if (mark === undefined || (isBlock && !isBlockMark(mark))) return reject;
      const inside: State = (code) => {
        // The parser has already counted a tab when it reads the spaces that stand for it, whose code is -1.
        if (code !== null && (this.now().offset < mark.end || code === -1)) {
          effects.consume(code);
          return inside;
        }
        effects.exit("htmlText");
        // A block must fill its line. The codes of line ends are below -2.
        return !isBlock || code === null || code < -2 ? accept(code) : reject(code);
      };
      return (code) => {
        effects.enter("htmlText");
        return inside(code);
      };
    },
  };
}
