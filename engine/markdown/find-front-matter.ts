/** A page's front matter. `end` is the offset at which the body starts, and 0 if there is none. */
export type FrontMatterBlock = {
  readonly end: number;
  readonly isToml: boolean;
  readonly content: string;
};

/** YAML between `---`, or TOML between `+++`. Astro allows blank lines before it, and Pandoc ends YAML with `...` too. */
const pattern =
  /^\s*(?:---(?!-)(.*?[\r\n])(?:---|\.\.\.(?=[ \t]*(?:[\r\n]|$)))|\+\+\+(.*?[\r\n])\+\+\+)/s;

export function findFrontMatter(text: string): FrontMatterBlock {
  const [block = "", yaml, toml] = pattern.exec(text) ?? [];
  return { end: block.length, isToml: toml !== undefined, content: yaml ?? toml ?? "" };
}
