import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import path from "node:path";
import { onTestFinished } from "vitest";
import { root } from "../project.ts";

type FileFunction = (...args: unknown[]) => unknown;

/** The functions of `node:fs` that the engine calls with a path in the project. */
const functionNames =
  /^(?:access|copyFile|exists|lstat|mkdir|open|readdir|readFile|readlink|realpath|rename|rm|rmdir|stat|unlink|writeFile)(?:Sync)?$/;

/**
 * Makes this process find the project's files in any letter case until the test ends, as the file system of macOS does.
 * A replaced file keeps its name. Git and the commands of runs still see the real file system.
 */
export function ignoreLetterCase(): void {
  const [top, { existsSync, readdirSync }] = [root, fs];
  const findPath = (file: string): string => {
    if (!file.startsWith(`${top}/`) || existsSync(file)) return file;
    const [parent, name] = [findPath(path.dirname(file)), path.basename(file)];
    const entries = existsSync(`${parent}/.`) ? readdirSync(parent) : [];
    return path.join(parent, entries.find((it) => it.toLowerCase() === name.toLowerCase()) ?? name);
  };
  const resolve = (file: unknown) =>
    typeof file === "string" ? findPath(path.resolve(file)) : file;
  const wrap = (name: string, original: FileFunction): FileFunction => {
    const wrapper: FileFunction = (first, ...rest) => {
      const isMove = name.startsWith("rename") && resolve(rest[0]) !== resolve(first);
      return original(resolve(first), ...(isMove ? [resolve(rest[0])] : rest));
    };
    return Object.assign(wrapper, original);
  };
  for (const host of [fs, fs.promises]) {
    const names = Object.keys(host).filter((name) => functionNames.test(name));
    const originals = names.map((name): [string, FileFunction] => [name, Reflect.get(host, name)]);
    for (const [name, original] of originals) Reflect.set(host, name, wrap(name, original));
    onTestFinished(() => {
      Object.assign(host, Object.fromEntries(originals));
      syncBuiltinESMExports();
    });
  }
  syncBuiltinESMExports();
}
