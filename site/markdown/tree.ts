/** The few fields of a Markdown or HTML syntax tree that the plugins here look at. */
export type TreeNode = {
  readonly type: string;
  readonly name?: string | null;
  readonly tagName?: string;
  readonly value?: string;
  readonly position?:
    | { readonly start: { readonly line: number; readonly column: number } }
    | undefined;
  /** The language of a code block. */
  lang?: string | null | undefined;
  /** The words after a code block's language. */
  meta?: string | null | undefined;
  /** Overrides the element that a Markdown node becomes. */
  readonly data?: object | undefined;
  attributes?: TreeAttribute[];
  properties?: Record<string, unknown>;
  children?: TreeNode[];
};

type TreeAttribute = {
  readonly type: string;
  readonly name?: string;
  readonly value?: unknown;
};

/** The information that a plugin receives about the file being processed. */
export type TreeFile = {
  readonly path?: string;
  readonly data: { astro?: { frontmatter?: Record<string, unknown> } };
};

/** Calls `visit` on each node before its children, and skips the children if it returns `false`. */
export function walk(node: TreeNode, visit: (node: TreeNode) => boolean | undefined): void {
  if (visit(node) === false) return;
  for (const child of node.children ?? []) walk(child, visit);
}

export function getText(node: TreeNode): string {
  return node.value ?? (node.children ?? []).map(getText).join("");
}

/** Returns a node's position, such as `content/posts/en/x.mdx:12`. Omits the line if it is unknown. */
export function formatLocation(file: TreeFile, node: TreeNode): string {
  const path = toRepositoryPath(file.path ?? "a page");
  const line = node.position?.start.line;
  return line === undefined ? path : `${path}:${line}`;
}

function toRepositoryPath(path: string): string {
  const start = path.lastIndexOf("/content/");
  return start < 0 ? path : path.slice(start + 1);
}
