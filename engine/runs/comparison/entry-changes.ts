import type { Run } from "@receipts/formats/engine/manifest.ts";
import { createFinding, type Finding } from "./finding.ts";

const lists = [
  ["globs", "glob"],
  ["directories", "directory"],
  ["dependencies", "dependency directory"],
  ["temporary", "temporary path"],
  ["modifiedInputs", "modified input"],
] as const;

const isNewMessage = "is new: the run does not declare it yet";

/** Returns a finding for each input, output or variable of an observed run that its manifest entry gets wrong. */
export function findEntryChanges(entry: Run, current: Run): readonly Finding[] {
  const [before, after] = [listNames(entry.products), listNames(current.products)];
  return [
    ...findInputChanges(entry, current),
    ...findLinkChanges(entry, current),
    ...findVariableChanges(entry, current),
    ...without(after, before).map((name) =>
      createFinding("new-output", "product", name, isNewMessage),
    ),
    ...without(before, after).map((name) =>
      createFinding("missing-output", "product", name, "is no longer written"),
    ),
    ...without(entry.globs ?? [], current.globs ?? []).map((glob) =>
      createFinding("missing-input", "process", entry.id, `no longer needs the glob ${glob}`),
    ),
    ...lists.flatMap(([key, noun]) =>
      without(current[key] ?? [], entry[key] ?? []).map((name) =>
        createFinding(
          "new-input",
          "process",
          entry.id,
          `needs the ${noun} ${name}, which it does not declare yet`,
        ),
      ),
    ),
  ];
}

function findInputChanges(entry: Run, current: Run): readonly Finding[] {
  const inputs = new Map(entry.materials.map((input) => [input.name, input]));
  const changed = current.materials.flatMap(({ name, from }) => {
    if (!inputs.has(name)) return [createFinding("new-input", "material", name, isNewMessage)];
    const source = from ?? "the project, since no run writes it";
    return inputs.get(name)?.from === from
      ? []
      : [createFinding("changed-input", "material", name, `now comes from ${source}`)];
  });
  const missing = without([...inputs.keys()], listNames(current.materials));
  return [
    ...changed,
    ...missing.map((name) => createFinding("missing-input", "material", name, "is missing")),
  ];
}

function findLinkChanges({ links: before = [] }: Run, { links = [] }: Run): readonly Finding[] {
  const changed = links.filter(
    ({ name, target }) => !before.some((link) => link.name === name && link.target === target),
  );
  return [
    ...changed.map(({ name, target }) =>
      createFinding("changed-link", "material", name, `is now a link to ${target}`),
    ),
    ...without(listNames(before), listNames(links)).map((name) =>
      createFinding("changed-link", "material", name, "is no longer a link into the project"),
    ),
  ];
}

function findVariableChanges(entry: Run, { environment = [] }: Run): readonly Finding[] {
  return environment.flatMap((variable, at) => {
    const { value, digest } = entry.environment?.[at] ?? {};
    if (value === variable.value && digest?.sha256 === variable.digest?.sha256) return [];
    return [
      createFinding(
        "changed-variable",
        "material",
        `$${variable.name}`,
        "differs from the accepted value",
      ),
    ];
  });
}

function listNames(files: readonly { readonly name: string }[]): readonly string[] {
  return files.map(({ name }) => name);
}

function without(names: readonly string[], others: readonly string[]): readonly string[] {
  const known = new Set(others);
  return names.filter((name) => !known.has(name));
}
