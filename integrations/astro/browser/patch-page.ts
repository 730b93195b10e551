// Compares two versions of a page as the server sent them, so that the patch keeps what the page's own scripts have added.

/** The page's node for each node of the last version. */
const shown = new WeakMap<Node, ChildNode>();

/** Returns a function that shows the next version of a part of the page. It returns false if only a reload can. */
export function createPatcher(element: HTMLElement): (version: HTMLElement) => boolean {
  let last = element.cloneNode(true);
  track(last, element);
  return (version) => {
    const isPatched = patch(last, version);
    last = version;
    return isPatched;
  };
}

function track(version: Node, node: ChildNode): void {
  shown.set(version, node);
  for (const [at, child] of version.childNodes.entries()) {
    const own = node.childNodes[at];
    if (own) track(child, own);
  }
}

function patch(before: Node, after: Node | undefined): boolean {
  const node = shown.get(before);
  if (node === undefined || after === undefined) return false;
  shown.set(after, node);
  if (before.isEqualNode(after)) return patchEach([...before.childNodes], [...after.childNodes]);
  if (!node.isConnected || isScripted(after)) return false;
  if (!(node instanceof Element && before instanceof Element && after instanceof Element)) {
    node.nodeValue = after.nodeValue;
    return true;
  }
  // A listing may have become another kind, such as a formula.
  if (before.className !== after.className && needsScript(after)) return false;
  patchAttributes(node, before, after);
  return patchChildren(node, [...before.childNodes], [...after.childNodes]);
}

function patchEach(old: readonly Node[], next: readonly Node[]): boolean {
  return old.every((child, at) => patch(child, next[at]));
}

function patchAttributes(node: Element, before: Element, after: Element): void {
  for (const { name } of before.attributes)
    if (!after.hasAttribute(name)) node.removeAttribute(name);
  for (const { name, value } of after.attributes)
    if (before.getAttribute(name) !== value) node.setAttribute(name, value);
}

/** Patches a series of children that ends before `following`. Each child that may need a script keeps its node. */
function patchChildren(
  parent: Element,
  old: readonly Node[],
  next: readonly Node[],
  following?: Node,
): boolean {
  const listKinds = (nodes: readonly Node[]) =>
    nodes.map((node) => node.nodeName + needsScript(node)).join();
  if (listKinds(old) === listKinds(next)) return patchEach(old, next);
  const [from, to] = [old.findIndex(needsScript), next.findIndex(needsScript)];
  const [before, after] = [old[from], next[to]];
  if (!before && !after) return replaceChildren(parent, old, next, following);
  return (
    before !== undefined &&
    before.nodeName === after?.nodeName &&
    patchChildren(parent, old.slice(0, from), next.slice(0, to), before) &&
    patch(before, after) &&
    patchChildren(parent, old.slice(from + 1), next.slice(to + 1), following)
  );
}

/** Replaces the children between the equal ones at both ends. */
function replaceChildren(
  parent: Element,
  old: readonly Node[],
  next: readonly Node[],
  following: Node | undefined,
): boolean {
  const start = countEqual(old, next);
  const end = countEqual(old.slice(start).toReversed(), next.slice(start).toReversed());
  const listKept = (nodes: readonly Node[]) => nodes.toSpliced(start, nodes.length - start - end);
  if (!patchEach(listKept(old), listKept(next))) return false;
  const anchor = old[old.length - end] ?? following;
  const place = anchor ? findChild(parent, anchor) : null;
  const removed = old.slice(start, old.length - end).map((child) => findChild(parent, child));
  if (place === undefined || removed.includes(undefined)) return false;
  for (const child of removed) child?.remove();
  for (const child of next.slice(start, next.length - end))
    track(child, parent.insertBefore(document.importNode(child, true) as ChildNode, place));
  return true;
}

/** Returns the child that shows a node, or the wrapper that a script has put around it. A script may also have removed it. */
function findChild(parent: Element, version: Node): ChildNode | undefined {
  return [...parent.childNodes].find((child) => child.contains(shown.get(version) ?? null));
}

function countEqual(old: readonly Node[], next: readonly Node[]): number {
  const at = old.findIndex((node, index) => !node.isEqualNode(next[index] ?? null));
  return at < 0 ? old.length : at;
}

/** A site's scripts may decorate each listing, as with a button that copies it. */
function needsScript(node: Node): boolean {
  return isScripted(node) || node.nodeName === "PRE" || [...node.childNodes].some(needsScript);
}

function isScripted(node: Node): boolean {
  return node instanceof Element && (node.localName === "script" || node.localName.includes("-"));
}
