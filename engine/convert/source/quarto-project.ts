import { existsSync } from "node:fs";
import path from "node:path";
import { isCovered, isGlob } from "../../paths/globs.ts";
import { findGitIgnored } from "../../privacy/git-ignored.ts";
import { root } from "../../project.ts";
import { UnusableFileError } from "../../unusable-file.ts";
import { type Fields, getFields, listTexts, parseFields } from "./fields.ts";
import { readText } from "./read-source.ts";
import { normalizeLineEnds } from "./source.ts";

/** The directories and inherited settings of a source post. Paths are absolute. */
export type QuartoProject = {
  readonly postDirectory: string;
  /** The directory of `_quarto.yml`, or else the post's. No picture is copied from outside it. */
  readonly top: string;
  /** The settings of `_quarto.yml` and of each `_metadata.yml` above the post. Later ones win. */
  readonly layers: readonly Fields[];
  /** Why the old site does not publish the post, apart from a `draft` field. */
  readonly draftReason?: string | undefined;
};

/** Reads the settings that apply to a post. Throws `UnusableFileError`, because an unreadable one may hide something. */
export function readQuartoProject(file: string): QuartoProject {
  const postDirectory = path.dirname(path.resolve(file));
  const layers: Fields[] = [];
  for (let directory = postDirectory; ; directory = path.dirname(directory)) {
    const project = readLayers(directory, "_quarto");
    layers.unshift(...project, ...readLayers(directory, "_metadata"));
    if (project.length > 0) {
      const draftReason = findDraftReason(file, directory, project);
      return { postDirectory, top: directory, layers, draftReason };
    }
    if (directory === path.dirname(directory)) break;
  }
  const draftReason = findDraftReason(file, root, []);
  return { postDirectory, top: postDirectory, layers, draftReason };
}

/** Returns some settings, and then those of their `metadata-files`. */
export function withMetadataFiles(fields: Fields, directory: string): readonly Fields[] {
  const names = [fields["metadata-file"], fields["metadata-files"]].flatMap(listTexts);
  return [fields, ...names.map((name) => readFields(path.resolve(directory, name)))];
}

/** Returns the settings of an HTML page, with the nested defaults for cells at the top level. */
export function mergeLayers(layers: readonly Fields[]): Fields {
  const parts = layers
    .flatMap((layer) => [layer, getFields(layer, "format", "html")])
    .flatMap((it) => [it, getFields(it, "execute"), getFields(it, "knitr", "opts_chunk")]);
  return Object.fromEntries(parts.flatMap((part) => Object.entries(part)));
}

function readLayers(directory: string, name: string): readonly Fields[] {
  return [`${name}.yml`, `${name}.yaml`]
    .map((each) => path.join(directory, each))
    .filter((file) => existsSync(file))
    .flatMap((file) => withMetadataFiles(readFields(file), directory));
}

function readFields(file: string): Fields {
  const fields = parseFields(normalizeLineEnds(readText(file)));
  if (fields.ok) return fields.value;
  throw new UnusableFileError(`${file} is invalid (${fields.error}). Correct it.`);
}

function findDraftReason(file: string, top: string, project: readonly Fields[]) {
  const name = path.relative(top, file);
  const list = (section: string, key: string) =>
    project.flatMap((layer) => listTexts(getFields(layer, section)[key]));
  const matches = (pattern: string) => isCovered(name, [toGlob(pattern)]);
  const targets = list("project", "render");
  const excluded = targets.filter((pattern) => pattern.startsWith("!"));
  const included = targets.filter((pattern) => !pattern.startsWith("!"));
  if (name.split("/").some((part) => part !== ".." && /^[_.]/.test(part)))
    return 'a name in its path starts with "_" or "."';
  if (list("website", "drafts").some(matches)) return "_quarto.yml lists it under drafts";
  if (excluded.some(matches) || (included.length > 0 && !included.some(matches)))
    return "_quarto.yml does not render it";
  const { dir, base } = path.parse(path.resolve(file));
  return findGitIgnored([base], dir).has(base) ? "git ignores it" : undefined;
}

/** In Quarto, a pattern with a wildcard, such as `*.qmd`, matches at any depth unless it starts with a slash. */
function toGlob(pattern: string): string {
  const glob = pattern.replaceAll(/^!?(?:\.?\/)?|\/$/g, "");
  return isGlob(glob) && !/^!?\.?\//.test(pattern) ? `**/${glob}` : glob;
}
