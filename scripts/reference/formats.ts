import { getSchemaPath } from "@receipts/formats/json/published-schema.ts";
import { renderCodeBlock, renderMarkdownPage } from "./markdown.ts";

/** The keywords of JSON Schema that determine a document's shape. */
type Schema = {
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly items?: Schema | boolean;
  readonly prefixItems?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: Schema | boolean;
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
};

/** What each format is for, by its name without the version. */
const purposes: Readonly<Record<string, string>> = {
  "yichus.admission": "The result of `yichus admit`, with the certificate of each verdict.",
  "yichus.compact": "The result of `yichus admit --compact`.",
  "yichus.deferred": "The queue of waiting operations that `yichus admit --carry` keeps.",
  "yichus.interleaving": "The result of `yichus interleave`.",
  "yichus.race": "The result of `yichus race`.",
  "yichus.reference": "The exports of Bosatsu packages, from `yichus doc`.",
  "yichus.tests": "The result of `yichus test`.",
  "evenly.application": "The outcome of each event that was applied to a ledger.",
  "evenly.attempts": "The outcome of each step of a script, and the verification afterwards.",
  "evenly.balances": "The balances of each member.",
  "evenly.book": "A whole ledger: its members, journals and balances.",
  "evenly.events": "Groups and events to record in a ledger.",
  "evenly.feed": "The entries of each group, described in English or Japanese.",
  "evenly.heads": "The head of each group's hash chain.",
  "evenly.log": "The history of each group, newest first.",
  "evenly.paid": "The payments that members made to each other.",
  "evenly.parked": "The events that the relay parked.",
  "evenly.rebuild": "The result of `evenly rebuild-balances`.",
  "evenly.relay": "The counts of one run of the relay.",
  "evenly.schedules": "The schedules of a model, as executed on a PostgreSQL server.",
  "evenly.script": "Steps to try in order on a ledger.",
  "evenly.settle-up": "The payments that clear every debt.",
  "evenly.status": "How far the relay is behind, and what holds it back.",
  "evenly.verification": "The result of `evenly verify-ledger`.",
  "evenly.why": "The entries that add up to a member's balances.",
  "receipts.benchmark": "The measurements of one `npm run bench`.",
  "receipts.builders": "The verdicts of different machines on one manifest.",
  "receipts.corrections": "The corrections of one run, which its pages show to readers.",
  "receipts.diff": "The changes since the previous deploy.",
  "receipts.execution": "The record of one build, with its times.",
  "receipts.history": "Every deploy, oldest first.",
  "receipts.manifest":
    "`deploy-manifest.json`: each run with the digests of its inputs and outputs.",
  "receipts.rerun": "The verdicts of one pass over the manifest.",
  "receipts.sandboxes": "The sandbox of each executed run.",
};

const lineWidth = 76;

/** Returns the reference of a program's JSON formats. `schemas` holds the published JSON Schemas by path. */
export function renderFormatReference(
  program: string,
  schemas: ReadonlyMap<string, string>,
): string {
  const documents = [...schemas.values()]
    .map((text): Schema & { readonly title: string } => JSON.parse(text))
    .filter(({ title }) => title.startsWith(`${program}.`))
    .toSorted((a, b) => (a.title < b.title ? -1 : 1));
  const blocks = documents.flatMap(({ title, ...schema }) => {
    const definitions = Object.entries(schema.$defs ?? {}).map(
      ([name, it]) => `${formatDefinitionName(name)} = ${formatShape(it, "")}`,
    );
    const purpose = purposes[title.replace(/\/.*/, "")] ?? "";
    return [
      `## \`${title}\``,
      `${purpose} [JSON Schema](/${getSchemaPath(title)})`.trim(),
      renderCodeBlock("text", [formatShape(schema, ""), ...definitions].join("\n\n")),
    ];
  });
  const introduction =
    `This page shows the shape of each JSON format of \`${program}\`. A document names its format and version in ` +
    "its `schema` field. `?` marks an optional field, `[]` an array and `|` alternatives. The linked JSON Schemas " +
    "add the patterns and ranges.";
  return renderMarkdownPage(`${program} file formats`, [introduction, ...blocks]);
}

/** Writes a schema in the notation of TypeScript's types. */
function formatShape(schema: Schema, indent: string): string {
  return formatAlternatives(schema, indent).join(" | ");
}

function formatAlternatives(schema: Schema, indent: string): readonly string[] {
  if (schema.$ref !== undefined) return [formatDefinitionName(schema.$ref)];
  if ("const" in schema) return [JSON.stringify(schema.const)];
  if (schema.enum !== undefined) return schema.enum.map((value) => JSON.stringify(value));
  const members = schema.anyOf ?? schema.oneOf;
  if (members !== undefined)
    return [...new Set(members.flatMap((it) => formatAlternatives(it, indent)))];
  return [schema.type ?? "any"].flat().map((type) => {
    if (type === "object") return formatObjectShape(schema, indent);
    return type === "array" ? formatArrayShape(schema, indent) : type;
  });
}

function formatArrayShape({ items, prefixItems }: Schema, indent: string): string {
  const prefixShapes = prefixItems?.map((it) => formatShape(it, indent));
  if (typeof items !== "object")
    return prefixShapes === undefined ? "any[]" : `[${prefixShapes.join(", ")}]`;
  const itemShapes = formatAlternatives(items, indent);
  const list = itemShapes.length > 1 ? `(${itemShapes.join(" | ")})[]` : `${itemShapes.join("")}[]`;
  return prefixShapes === undefined ? list : `[${[...prefixShapes, `...${list}`].join(", ")}]`;
}

function formatObjectShape(schema: Schema, indent: string): string {
  const { properties = {}, required = [], additionalProperties: others } = schema;
  const inner = `${indent}  `;
  const fields = [
    ...Object.entries(properties).map(
      ([name, it]) => `${name}${required.includes(name) ? "" : "?"}: ${formatShape(it, inner)}`,
    ),
    ...(typeof others === "object" ? [`[key]: ${formatShape(others, inner)}`] : []),
  ];
  const oneLine = `{ ${fields.join(", ")} }`;
  if (!oneLine.includes("\n") && inner.length + oneLine.length <= lineWidth) return oneLine;
  return `{\n${fields.map((field) => `${inner}${field}\n`).join("")}${indent}}`;
}

/**
 * Returns a readable name for a schema definition. Zod's name for a recursive definition, such as `__schema0`, becomes
 * `Nested0`.
 */
function formatDefinitionName(reference: string): string {
  return reference.replace(/^.*\//, "").replace(/^__schema/, "Nested");
}
