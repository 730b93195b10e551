import type { Language } from "@receipts/formats/site/languages.ts";
import { docsMessages } from "../i18n/en/docs.ts";
import type { TreeNode } from "../markdown/tree.ts";

/** Wraps a `text output` block in `<div class="output">`, so that readers do not mistake it for a command. */
export function markOutput(node: TreeNode): TreeNode {
  if (node.type !== "code" || !node.meta?.startsWith("output")) return node;
  return createElement("div", { className: ["output"] }, [node]);
}

/** Puts the name from a code block's `file=NAME` above the block. */
export function markFileName(node: TreeNode): TreeNode {
  const name = node.type === "code" ? /(?:^| )file=(\S+)/.exec(node.meta ?? "")?.[1] : undefined;
  if (name === undefined) return node;
  const caption = createElement("figcaption", {}, [{ type: "text", value: name }]);
  return createElement("figure", { className: ["named-code"] }, [caption, node]);
}

/** Turns a quote that begins with GitHub's `[!WARNING]` or `[!NOTE]` into a labelled callout. Throws on other markers. */
export function markCallout(node: TreeNode, language: Language): TreeNode {
  if (node.type !== "blockquote") return node;
  const [paragraph, ...blocks] = node.children ?? [];
  const [first, ...inlines] = paragraph?.children ?? [];
  if (first?.type !== "text" || !first.value?.startsWith("[!")) return node;
  const [marker, ...lines] = first.value.split("\n");
  const kind = calloutKinds.get(marker ?? "");
  if (kind === undefined || (lines.length === 0 && inlines.length > 0)) {
    throw new Error(
      `"> ${marker}" cannot be shown. Begin a callout with [!WARNING] or [!NOTE] on a line of its own.`,
    );
  }
  const label = { type: "text", value: docsMessages[language].callouts[kind] };
  const opening = {
    type: "paragraph",
    children: [{ type: "text", value: lines.join("\n") }, ...inlines],
  };
  return createElement("div", { className: ["callout", kind], role: "note" }, [
    createElement("p", { className: ["callout-label"] }, [label]),
    ...(lines.length === 0 ? [] : [opening]),
    ...blocks,
  ]);
}

const calloutKinds = new Map<string, "warning" | "note">([
  ["[!WARNING]", "warning"],
  ["[!NOTE]", "note"],
]);

/** Creates a Markdown node that becomes the given HTML element. */
function createElement(name: string, properties: object, children: TreeNode[]): TreeNode {
  return { type: "container", data: { hName: name, hProperties: properties }, children };
}
