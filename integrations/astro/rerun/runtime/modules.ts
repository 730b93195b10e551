import * as path from "pathe";
import { type Transform, transform } from "sucrase";
import { type Disk, toFileUrl } from "./files.ts";

type Module = { exports: unknown };
type Wrapper = (...values: unknown[]) => () => unknown;

/** Makes each missing member of a built-in module an error that names it. */
export function restrict<Members extends object>(name: string, members: Members): Members {
  const proxy: Members = new Proxy(members, {
    get(target, key) {
      if (key === "default") return proxy;
      if (key === "__esModule") return true;
      if (key in target || typeof key === "symbol" || key === "then")
        return Reflect.get(target, key);
      throw new Error(`${name}.${key} is not available in a browser`);
    },
  });
  return proxy;
}

/** Executes a script, and links its imports from the published text. Only the script itself may use a top-level `await`. */
export function executeModule(
  entry: string,
  builtIns: Readonly<Record<string, object>>,
  disk: Disk,
): unknown {
  const modules = new Map<string, Module>();
  const createRequire = (parent: string) => (specifier: string) => {
    const name = specifier.replace(/^node:/, "");
    if (Object.hasOwn(builtIns, name)) return restrict(name, builtIns[name] ?? {});
    if (!/^\.{0,2}\//.test(specifier))
      throw new Error(
        `"${specifier}" cannot be imported. In a browser, a script can import only the run's inputs and ${Object.keys(builtIns).join(", ")}`,
      );
    const base = path.resolve(path.dirname(parent), specifier);
    const candidates = ["", ".js", ".json", "/index.js"].map((ending) => base + ending);
    const file = candidates.find(disk.isFile) ?? base;
    if (!modules.has(file)) load(file);
    return modules.get(file)?.exports;
  };
  const load = (file: string) => {
    const text = disk.read(file).toString();
    const wrapper = compile(file, text.replace(/^\uFEFF?(#!.*)?/, ""), {
      isEntry: file === entry,
      isModule: isDeclaredModule(file, disk),
    });
    const module = { exports: {} };
    modules.set(file, module);
    const require = Object.assign(createRequire(file), { main: modules.get(entry) });
    const dirname = path.dirname(file);
    const meta = { url: toFileUrl(file).href, filename: file, dirname, main: file === entry };
    return wrapper(module.exports, require, module, file, dirname, meta).call(module.exports);
  };
  return load(entry);
}

/** Returns an error's message, after the innermost line of an input in its stack. */
export function describeError(error: unknown): string {
  const stack = error instanceof Error ? (error.stack ?? "") : "";
  const [, file, line] = /receipts-input:([^:\s]+):(\d+)/.exec(stack) ?? [];
  const message = String(error).replace(/^Error: /, "");
  return file === undefined ? message : `${decodeURIComponent(file)}:${line}: ${message}`;
}

/** Returns whether a file's extension, or else the nearest `package.json`, makes it an ES module. */
function isDeclaredModule(file: string, disk: Disk): boolean {
  if (!/\.[jt]s$/.test(file)) return /\.m[jt]s$/.test(file);
  for (let directory = path.dirname(file); directory !== "/"; directory = path.dirname(directory)) {
    const packageFile = path.join(directory, "package.json");
    if (disk.isFile(packageFile))
      return (
        JSON.parse(
          disk
            .read(packageFile)
            .toString()
            .replace(/^\uFEFF/, ""),
        ).type === "module"
      );
  }
  return false;
}

function compile(
  file: string,
  text: string,
  { isEntry, isModule }: { readonly isEntry: boolean; readonly isModule: boolean },
): Wrapper {
  const name = path.relative("/project", file);
  const convert = (source: string, step: Transform) =>
    transform(source, { transforms: [step], disableESTransforms: true, keepUnusedImports: true })
      .code;
  try {
    if (file.endsWith(".json"))
      return wrap(name, `module.exports = JSON.parse(${JSON.stringify(text)})`);
    const source = /\.[cm]?ts$/.test(file) ? convert(text, "typescript") : text;
    const commonJs = isModule ? undefined : wrapIfCommonJs(name, source);
    if (commonJs !== undefined) return commonJs;
    const code = convert(source, "imports").replaceAll(/\bimport\.meta\b/g, "__importMeta");
    return wrap(name, code, isEntry ? "async function" : "function");
  } catch (error) {
    // Without a stack, the message is not attributed to the line that imports this file.
    throw Object.assign(new Error(`${name}: ${String(error)}`), { stack: "" });
  }
}

function wrapIfCommonJs(name: string, source: string): Wrapper | undefined {
  // The engine's own `import()` would not see the run's files.
  if (/\bimport\s*\(/.test(source)) return undefined;
  try {
    return wrap(name, source);
  } catch {
    return undefined;
  }
}

/** Compiles code without moving its lines. The inner function lets it declare names such as `__dirname`. */
function wrap(name: string, code: string, kind = "function"): Wrapper {
  const parameters = "exports, require, module, __filename, __dirname, __importMeta";
  const source = `(${parameters}) => ${kind} () {${code}\n}\n//# sourceURL=receipts-input:${encodeURIComponent(name)}`;
  // biome-ignore lint/security/noGlobalEval: executing the script is the runtime's purpose, and the frame contains it.
  return globalThis.eval(source);
}
