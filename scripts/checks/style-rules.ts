import { AtRule, type Declaration, list, type Node, parse, Rule } from "postcss";

const toSet = (words: string) => new Set(words.split(/\s+/));

/** The plain words that name a widget or a component. Give a new one a name with a hyphen instead of listing it. */
const rootWords = toSet(
  `attempt benchmark contents copy copyable correction crumbs described docs doors entries excerpt forge forgeries
  home journals names neighbours origins packages posts properties race rerun rounds runs schedule search skip tests
  transcript untranslated verdicts ways weights workbench workloads`,
);

/** The controls that widgets share. Only `controlsFile` may style them outside a root. */
const controlWords = toSet("box controls go load-notice meter");
const controlsFile = "site/styles/widgets.css";

/** The classes of the layout and of text, which mean the same everywhere. */
const sharedWords = toSet(
  `dateline digest flag fold formerly lede line listed mark number numbered page prose reason says scanned scroll soft
  typed why`,
);

/** The files that style whole pages. Only they may select by tag or shared class alone. */
const pageFiles =
  /\/(?:base|copy|data|openings|print|prose|receipts|widgets|i18n\/[^/]+\/styles)\.css$/;

/** A rule, once for each root that its selectors have. */
type RootedRule = {
  readonly file: string;
  readonly rule: Rule;
  readonly selector: string;
  readonly root: string | undefined;
};

/**
 * Lists the rules that can match anywhere, and the variables that a rule's root does not declare. `sheets` has the text
 * of each file.
 */
export function findStyleProblems(sheets: ReadonlyMap<string, string>): readonly string[] {
  const rules = [...sheets].flatMap(([file, text]) => listRules(file, text));
  const declared = new Set(
    rules.flatMap(({ rule, root }) =>
      root === undefined ? [] : listDeclarations(rule).map(({ prop }) => `${root} ${prop}`),
    ),
  );
  const problems = rules.flatMap((rooted) => {
    const { file, rule, selector, root } = rooted;
    const locate = (node: Node) => `${file}:${node.source?.start?.line}`;
    if (!isConfined(rooted))
      return `${locate(rule)}: "${selector}" can match anywhere. Nest it under the root of its widget.`;
    return listDeclarations(rule).flatMap((declaration) =>
      [...declaration.value.matchAll(/var\(\s*(--[\w-]+)\s*\)/g)]
        .filter(([, name]) => !declared.has(`:root ${name}`) && !declared.has(`${root} ${name}`))
        .map(
          ([, name]) =>
            `${locate(declaration)}: ${name} is not declared for "${selector}". Declare it on the rule's root or on :root.`,
        ),
    );
  });
  return [...new Set(problems)];
}

function listRules(file: string, text: string): readonly RootedRule[] {
  const rules: RootedRule[] = [];
  parse(text, { from: file }).walkRules((rule) => {
    if (rule.parent instanceof AtRule && rule.parent.name === "keyframes") return;
    for (const selector of resolveNesting(rule)) {
      for (const plain of expandGroups(selector.replace(/\[.*?\]/g, "[]")))
        rules.push({ file, rule, selector: selector.replace(/\s+/g, " "), root: findRoot(plain) });
    }
  });
  return rules;
}

/** Returns a rule's selectors as they would be written at the top level. */
function resolveNesting(rule: Rule): readonly string[] {
  const parent = findParentRule(rule);
  if (parent === undefined) return rule.selectors;
  return resolveNesting(parent).flatMap((outer) =>
    rule.selectors.map((inner) =>
      inner.includes("&") ? inner.replaceAll("&", outer) : `${outer} ${inner}`,
    ),
  );
}

function findParentRule({ parent }: Node): Rule | undefined {
  return parent === undefined || parent instanceof Rule ? parent : findParentRule(parent);
}

/** Returns a selector for each choice of `:is()` and `:where()`. Drops conditions such as `:has()`, which confine nothing. */
function expandGroups(selector: string): readonly string[] {
  const [group, name, choices = ""] = /:([\w-]+)\(([^()]*)\)/.exec(selector) ?? [];
  if (group === undefined) return [selector];
  const replacements = name === "is" || name === "where" ? list.comma(choices) : ["[]"];
  return replacements.flatMap((choice) => expandGroups(selector.replace(group, choice)));
}

/**
 * Returns the first root in a selector, or `:root` if it selects only the document's root. Without one, returns its
 * first class.
 */
function findRoot(selector: string): string | undefined {
  const names = selector.match(/^:root(?=(?:\[\])*$)|\.[\w-]+|(?<![\w:#-])\w+-[\w-]+/g) ?? [];
  return names.find(isRoot) ?? names[0];
}

function isRoot(name: string): boolean {
  return name === ":root" || name.includes("-") || rootWords.has(name.slice(1));
}

/** Lists a rule's declarations, including those in its media queries, but not those of nested rules. */
function listDeclarations(rule: Rule): readonly Declaration[] {
  const declarations: Declaration[] = [];
  rule.walkDecls((declaration) => {
    if (findParentRule(declaration) === rule) declarations.push(declaration);
  });
  return declarations;
}

function isConfined({ file, root }: RootedRule): boolean {
  if (root === undefined || sharedWords.has(root.slice(1))) return pageFiles.test(file);
  return controlWords.has(root.slice(1)) ? file === controlsFile : isRoot(root);
}
