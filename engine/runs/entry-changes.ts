import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { RerunFinding } from "@receipts/formats/engine/rerun-report.ts";
import { finding } from "./compare.ts";

const lists = [
  ["globs", "glob"],
  ["directories", "directory"],
  ["dependencies", "dependency directory"],
  ["temporary", "temporary path"],
] as const;

const isNew = "is new: the run does not declare it yet";

/** Returns a finding for each input, output or variable of an observed run that its manifest entry gets wrong. */
export function entryChanges(entry: Run, current: Run): readonly RerunFinding[] {
  const [before, after] = [namesOf(entry.products), namesOf(current.products)];
  return [
    ...inputChanges(entry, current),
    ...variableChanges(entry, current),
    ...without(after, before).map((name) => finding("product", name, isNew)),
    ...without(before, after).map((name) => finding("product", name, "is no longer written")),
    ...lists.flatMap(([key, noun]) =>
      without(current[key] ?? [], entry[key] ?? []).map((name) =>
        finding("process", entry.id, `needs the ${noun} ${name}, which it does not declare yet`),
      ),
    ),
  ];
}

function inputChanges(entry: Run, current: Run): readonly RerunFinding[] {
  const inputs = new Map(entry.materials.map((input) => [input.name, input]));
  const changed = current.materials.flatMap(({ name, from }) => {
    if (!inputs.has(name)) return [finding("material", name, isNew)];
    const source = from ?? "the project, since no run writes it";
    return inputs.get(name)?.from === from
      ? []
      : [finding("material", name, `now comes from ${source}`)];
  });
  const missing = without([...inputs.keys()], namesOf(current.materials));
  return [...changed, ...missing.map((name) => finding("material", name, "is missing"))];
}

function variableChanges(entry: Run, { environment = [] }: Run): readonly RerunFinding[] {
  return environment.flatMap((variable, at) => {
    const { value, digest } = entry.environment?.[at] ?? {};
    if (value === variable.value && digest?.sha256 === variable.digest?.sha256) return [];
    return [finding("material", `$${variable.name}`, "differs from the accepted value")];
  });
}

function namesOf(files: readonly { readonly name: string }[]): readonly string[] {
  return files.map(({ name }) => name);
}

function without(names: readonly string[], others: readonly string[]): readonly string[] {
  const known = new Set(others);
  return names.filter((name) => !known.has(name));
}
