import { commentAbove } from "../inspect/comment-above.ts";
import { nameWithin } from "../inspect/definitions.ts";
import { aliasOf, foldAliases } from "../inspect/fold-aliases.ts";
import { typeText } from "../report/type-text.ts";
import type { CheckedPackage } from "../tree/checked.ts";
import type { ConstructorDeclaration, TypeDeclaration } from "../tree/core.ts";
import type { Region } from "../tree/source.ts";

/** The API documentation of a package, in source order. */
export type Reference = {
  readonly package: string;
  /** What the comment at the top of the file says. */
  readonly about: string;
  readonly types: readonly DescribedType[];
  readonly values: readonly DescribedValue[];
};

type DescribedType = {
  readonly name: string;
  /** As it is declared, with as much as the package exports. */
  readonly declaration: string;
  readonly about: string;
};

type DescribedValue = {
  readonly name: string;
  readonly type: string;
  /** Names of the parameters, where it is a `def`. */
  readonly parameters: readonly string[];
  readonly about: string;
};

/** Describes what a package exports, each with the comment above its definition. */
export function referenceOf({ resolved, valueTypes }: CheckedPackage, text: string): Reference {
  const { exports, types, values } = resolved;
  const aliases = types.flatMap((type) => aliasOf(type, type.name));
  const described = exports.flatMap((item) => {
    if (item.tag !== "value") return [];
    const value = values.find((it) => it.name === item.global);
    const type = valueTypes.get(item.global);
    if (value === undefined || type === undefined) return [];
    const { region } = value;
    return [
      {
        name: item.name,
        type: typeText(foldAliases(type, aliases)),
        parameters: parametersAt(text, region, item.name),
        about: commentAbove(text, region),
        start: region.start,
      },
    ];
  });
  return {
    package: resolved.name,
    about: commentAbove(text, resolved.headerRegion),
    types: types.flatMap((type) => {
      const item = exports.find((it) => it.tag === "type" && it.name === type.name);
      if (item?.tag !== "type") return [];
      const declaration = declarationOf(type, item.constructors, text);
      return [{ name: type.name, declaration, about: commentAbove(text, type.region) }];
    }),
    values: described
      .toSorted((one, other) => one.start - other.start)
      .map(({ start: _, ...value }) => value),
  };
}

function declarationOf(type: TypeDeclaration, isOpen: boolean, text: string): string {
  const { name, params, body, region } = type;
  const head = `${name}${params.length === 0 ? "" : `[${params.map((it) => it.name).join(", ")}]`}`;
  if (body.tag === "alias") return `type ${head} = ${typeText(body.type)}`;
  if (body.tag === "external" || !isOpen) return `type ${head}`;
  const isStruct = text.startsWith("struct", region.start);
  if (isStruct) return `struct ${head}${fieldsOf(body.constructors[0])}`;
  return `enum ${head}:\n${body.constructors.map((it) => `  ${it.name}${fieldsOf(it)}`).join("\n")}`;
}

function fieldsOf(declared: ConstructorDeclaration | undefined): string {
  const fields = declared?.fields ?? [];
  const own = declared?.existentials.map((it) => it.name) ?? [];
  const hidden = own.length === 0 ? "" : `[${own.join(", ")}]`;
  const written = fields.map(({ name, type }) => `${name}: ${typeText(type)}`);
  return fields.length === 0 ? hidden : `${hidden}(${written.join(", ")})`;
}

/** Returns the parameter names of a `def`'s first group, and skips other patterns. */
function parametersAt(text: string, region: Region, name: string): readonly string[] {
  const { end } = nameWithin(text, region, name);
  const list = /^(?:\[[^(]*?\])?\(([^()]*(?:\([^()]*\)[^()]*)*)\)/.exec(
    text.slice(end, region.end),
  );
  return [...(list?.[1] ?? "").matchAll(/(?:^|,)\s*([a-z]\w*)\s*(?=:|,|$)/g)].flatMap(
    ([, it]) => it ?? [],
  );
}

/** Writes a reference as Markdown. */
export function referenceText({ package: name, about, types, values }: Reference): string {
  const sections = [
    `# ${name}`,
    about,
    ...titled(
      "Types",
      types.map(({ declaration, about: said }) => entry(declaration, said)),
    ),
    ...titled(
      "Values",
      values.map(({ name: value, type, parameters, about: said }) => {
        const takes = parameters.length === 0 ? "" : `# ${value}(${parameters.join(", ")})\n`;
        return entry(`${takes}${value}: ${type}`, said);
      }),
    ),
  ];
  return `${sections.filter((it) => it !== "").join("\n\n")}\n`;
}

function titled(title: string, entries: readonly string[]): readonly string[] {
  return entries.length === 0 ? [] : [`## ${title}`, ...entries];
}

function entry(code: string, about: string): string {
  return `\`\`\`bosatsu\n${code}\n\`\`\`${about === "" ? "" : `\n\n${about}`}`;
}
