import { statSync } from "node:fs";
import path from "node:path";
import { unescape as decodeUrl } from "node:querystring";
import type { Image } from "mdast";
import type { Range } from "../../markdown/markdown-layout.ts";
import { isWithin } from "../../paths/globs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { formatExcerpt } from "../notes.ts";
import type { Context } from "./context.ts";

const pictureExtensions = /\.(?:png|jpe?g|gif|svg|webp|avif)$/i;

/** Returns a picture with the address of its copy, or lists why it is dropped. */
export function convertPicture(picture: Image, range: Range, context: Context): Image | undefined {
  const { url } = picture;
  const { project, pictures, notes } = context;
  if (/^(?:https?:|data:|\/\/)/i.test(url)) return picture;
  const base = url.startsWith("/") ? project.top : project.postDirectory;
  const file = path.join(base, decodeUrl(url.replace(/[?#].*/, "")));
  const problem = url.startsWith("attachment:")
    ? "is an attachment"
    : checkPicture(file, project.top);
  if (problem) {
    notes.addTask(
      range,
      `the picture ${formatExcerpt(url)} ${problem}, so it is dropped. Put it beside the new post, and add it again`,
    );
    return undefined;
  }
  // Lower case keeps two names distinct on macOS.
  const plainName = path
    .basename(file)
    .toLowerCase()
    .replaceAll(/[^\w.-]+/g, "-");
  let name = plainName;
  for (let number = 2; (pictures.get(name) ?? file) !== file; number += 1)
    name = `${number}-${plainName}`;
  pictures.set(name, file);
  return { ...picture, url: `./${name}` };
}

/** Returns whether any text, even one that is no valid path, names a file. */
export function isFile(file: string): boolean {
  try {
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

function checkPicture(file: string, top: string): string | undefined {
  if (!isFile(file)) return "is missing";
  const target = resolveRealPath(file);
  if (isWithin(path.relative(resolveRealPath(top), target), ".."))
    return `is outside ${path.relative(".", top) || "."}/`;
  if (![file, target].every((name) => pictureExtensions.test(name)))
    return "is not a PNG, JPEG, GIF, SVG, WebP or AVIF file";
  return undefined;
}
