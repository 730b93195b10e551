import type { Run } from "@receipts/formats/engine/manifest.ts";
import { runIdSchema } from "@receipts/formats/engine/run-schema.ts";
import { findMarkers } from "../markdown/find-markers.ts";
import {
  createLineFinder,
  findPart,
  type LocatedNode,
  type MarkdownNode,
  parseMarkdown,
  type Range,
} from "../markdown/markdown-layout.ts";
import { hasMarkerComment } from "../markdown/marker-syntax.ts";
import type { CodeBlock } from "../public-rerun.ts";
import { parseFrontMatter } from "./front-matter.ts";

/** A block, or a cell or inline value of a notebook. */
export type PostBlock = CodeBlock & {
  readonly isDraft: boolean;
  /** The words of the command before the script's name. */
  readonly program: Run["command"];
};

export type Post = ReturnType<typeof parseText>;

type Noun = "block" | "cell";

/** The latest version of each post. A build reads a post twice, and a development server reads all after each save. */
const parsedPosts = new Map<string, { readonly text: string; readonly post: Post }>();

/** Finds the fenced and inline code of a post. Front matter, comments and the content of markers have none. */
export function parsePost(file: string, text: string): Post {
  const known = parsedPosts.get(file);
  const post = known?.text === text ? known.post : parseText(file, text);
  parsedPosts.set(file, { text, post });
  return post;
}

function parseText(file: string, text: string) {
  const isMdx = file.endsWith(".mdx");
  const frontMatter = parseFrontMatter(text);
  const isDraft = frontMatter.isDraft || file.split("/").some((part) => part.startsWith("_"));
  // The parser's offsets do not count a byte order mark.
  const body = blank(text, { start: 0, end: frontMatter.end }).replace(/^\ufeff/, "\n");
  const markers = hasMarkerComment(body) ? findMarkers(body, { isMdx }).markers : [];
  const nodes = findCode(body, isMdx).filter(
    ({ start }) => !markers.some((it) => it.start <= start && start < it.end),
  );
  const findLine = createLineFinder(text);
  const getPlace = ({ start, end }: Range) => ({
    file,
    line: findLine(start),
    start,
    end,
    isDraft,
  });
  return { isMdx, isDraft, frontMatter, body, nodes, findLine, getPlace };
}

/** Returns why a post cannot have a run with this ID. */
export function checkPost({ isMdx, frontMatter }: Post, id: string, noun: Noun) {
  if (!isMdx) return `a ${noun} runs only in an MDX post. Rename the file to end in .mdx`;
  if (frontMatter.problem !== undefined) return frontMatter.problem;
  if (runIdSchema.safeParse(id).success) return undefined;
  return `invalid ID "${id}". Use lower-case words joined by / and -, such as floats/sum`;
}

/** Returns why the content of a fence cannot be executed. An unclosed one contains the prose after it. */
export function checkFence({ body }: Post, { start, end }: Range, code: string, noun: Noun) {
  const text = body.slice(start, end);
  const [fence = ""] = /`+|~+/.exec(text) ?? [];
  if (code.split("\n").some((line) => line.trimStart().startsWith(fence)))
    return `the ${noun} is not closed before the next one. Add its closing fence, or use a longer fence around code that contains one`;
  if (!new RegExp(`[\\r\\n][ \\t>]*${fence}+[ \\t]*$`).test(text))
    return `the ${noun} is not closed. Add its closing fence`;
  if (code.trim() === "") return `the ${noun} is empty. Add its code`;
  if (code.includes("\ufffd"))
    return `the ${noun} has an invalid character (U+FFFD). Save the post as UTF-8, or write the character as an escape`;
  return undefined;
}

/** Replaces a part of a text with spaces, and keeps its line breaks. */
function blank(text: string, { start, end }: Range): string {
  return text.slice(0, start) + text.slice(start, end).replaceAll(/./g, " ") + text.slice(end);
}

/** Returns the fenced and inline code outside MDX comments. `parseLayout` would rewrite a line such as `: > log`. */
function findCode(text: string, isMdx: boolean): readonly LocatedNode[] {
  const code = parseMarkdown(text, { isMdx }).flatMap(listCode);
  for (const { index: start } of isMdx ? text.matchAll(/(?<!\\)\{\s*\/\*/g) : []) {
    if (findPart(code, start) !== undefined) continue;
    const end = `${text}*/`.indexOf("*/", start);
    // A fence in a comment may have been paired with one after it.
    if (/`|~~~/.test(text.slice(start, end))) return findCode(blank(text, { start, end }), isMdx);
  }
  return code;
}

function listCode(node: MarkdownNode): readonly LocatedNode[] {
  if ("children" in node) return node.children.flatMap(listCode);
  if (node.type !== "code" && node.type !== "inlineCode") return [];
  return [{ node, start: node.position?.start.offset ?? 0, end: node.position?.end.offset ?? 0 }];
}
