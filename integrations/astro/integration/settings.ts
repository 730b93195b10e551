import { checkOptions, type OptionTable } from "@receipts/formats/options.ts";
import type { AstroConfig } from "astro";
import type { Messages } from "receipts/presentation/language/english.ts";
import {
  builtInMessages,
  isComplete,
  messageKeys,
} from "receipts/presentation/language/messages.ts";
import type { Options } from "./options.ts";

/** A language of the site and the URL prefix of its pages. The prefix is either empty or a directory such as `ja/`. */
type SiteLanguage = { readonly code: string; readonly prefix: string };

/** The site settings that components and pages need. */
export type Settings = {
  /** The directory that contains the manifest. */
  readonly root: string;
  /** The directory of the latest outputs, relative to `root`. */
  readonly artifacts: string;
  /** The site's base path, with slashes at both ends. */
  readonly base: string;
  /** The URL path under which the integration's pages are generated, without leading or trailing slashes. */
  readonly path: string;
  /** The suffix of a page's URL: `/`, `.html` or empty. */
  readonly pageSuffix: string;
  /** The origin at which readers reach the site, if it is known. */
  readonly origin: string | undefined;
  /** The kind of a figure that names none. */
  readonly figureKind: "value" | "number";
  /** The directory, below `path`, in which the site has a page of its own for each input. */
  readonly inputPages?: string | undefined;
  /** The site's languages, starting with its default language. */
  readonly languages: readonly [SiteLanguage, ...SiteLanguage[]];
  readonly messagesByLanguage: Readonly<Record<string, Messages>>;
};

/** Resolves the settings from the options and the site's configuration. Throws on an invalid option. */
export function resolveSettings(
  options: Options,
  config: Pick<AstroConfig, "base" | "build" | "i18n" | "site" | "trailingSlash">,
  {
    root,
    artifacts = "artifacts",
    warn,
  }: {
    readonly root: string;
    readonly artifacts?: string;
    readonly warn: (message: string) => void;
  },
): Settings {
  const { path = "receipts", languages, messages = {} } = options;
  const problem = checkOptions("receipts()", options, createOptionTable(options));
  if (problem !== undefined) throw new Error(problem.message);
  const { componentsOnly, figureKind = "value", inputPages } = options;
  const resolvedLanguages = resolveLanguages(config.i18n, languages);
  return {
    root,
    artifacts,
    base: `/${config.base}/`.replace(/\/+/g, "/"),
    path: componentsOnly && /^\/*$/.test(path) ? "" : parseUrlPath("path", path),
    pageSuffix: getPageSuffix(config),
    origin: getPublicOrigin(config.site),
    figureKind,
    inputPages: inputPages === undefined ? undefined : parseUrlPath("inputPages", inputPages),
    languages: resolvedLanguages,
    messagesByLanguage: Object.fromEntries(
      resolvedLanguages.map(({ code }) => [code, resolveMessages(code, messages, warn)]),
    ),
  };
}

/** Returns the table of the options, with the message keys under each language that they name. */
function createOptionTable({ messages, componentsOnly }: Options): OptionTable<Options> {
  const keys = Object.fromEntries(messageKeys.map((key) => [key, true]));
  const byLanguage = Object.keys(messages ?? {}).map((code) => [code, keys]);
  return {
    path: true,
    languages: true,
    messages: Object.fromEntries(byLanguage),
    layout: true,
    allowUnavailable: true,
    checkLinks: (value) =>
      value === undefined ||
      value === false ||
      (componentsOnly ? "false with componentsOnly" : value === true || "true or false"),
    figureKind: (kind) =>
      kind === undefined || kind === "value" || kind === "number" || '"value" or "number"',
    inputPages: (value) => value === undefined || typeof value === "string" || "a string",
    componentsOnly: (value) => value === undefined || typeof value === "boolean" || "true or false",
  };
}

/** Returns the path without slashes at its ends. Throws if it is empty, or would need escaping. */
function parseUrlPath(option: string, path: string): string {
  const trimmedPath = path.replace(/^\/+|\/+$/g, "");
  if (/^[\w-]+(\/[\w-]+)*$/.test(trimmedPath)) return trimmedPath;
  throw new Error(
    `receipts({ ${option} }): "${path}" is not a valid path. Use letters, digits, - and _, with / between segments, such as "receipts".`,
  );
}

function getPublicOrigin(site: string | undefined): string | undefined {
  if (site === undefined) return undefined;
  const { hostname, origin } = new URL(site);
  return /^((.*\.)?localhost|127\.[\d.]+|0\.0\.0\.0|\[::1\])$/.test(hostname) ? undefined : origin;
}

function getPageSuffix({
  build,
  trailingSlash,
}: Pick<AstroConfig, "build" | "trailingSlash">): string {
  if (build.format === "file" || build.format === "preserve") return ".html";
  return trailingSlash === "never" ? "" : "/";
}

/** Returns each language with its URL prefix, starting with the site's default language. */
function resolveLanguages(
  i18n: AstroConfig["i18n"],
  requestedCodes: readonly string[] | undefined,
): Settings["languages"] {
  const locales = (i18n?.locales ?? []).map((locale) =>
    typeof locale === "string"
      ? { code: locale, path: locale }
      : { code: locale.codes[0], path: locale.path },
  );
  const codes = requestedCodes ?? locales.map(({ code }) => code);
  const defaultLocale = locales.find(({ code, path }) =>
    [code, path].includes(i18n?.defaultLocale ?? ""),
  );
  const defaultCode = codes.includes(defaultLocale?.code ?? "") ? defaultLocale?.code : codes[0];
  const isPrefixed = typeof i18n?.routing === "object" && i18n.routing.prefixDefaultLocale;
  const siteLanguages = codes.map((code) => {
    const directory = locales.find((locale) => locale.code === code)?.path ?? code;
    return { code, prefix: code === defaultCode && !isPrefixed ? "" : `${directory}/` };
  });
  const [defaultLanguage = { code: "en", prefix: "" }] = siteLanguages.filter(
    ({ code }) => code === defaultCode,
  );
  return [defaultLanguage, ...siteLanguages.filter(({ code }) => code !== defaultLanguage.code)];
}

function resolveMessages(
  code: string,
  overrides: NonNullable<Options["messages"]>,
  warn: (message: string) => void,
): Messages {
  const [baseCode = code] = code.split("-");
  const messages = {
    ...(builtInMessages[code] ?? builtInMessages[baseCode]),
    ...overrides[baseCode],
    ...overrides[code],
  };
  if (isComplete(messages)) return messages;
  const missingKeys = messageKeys.filter((name) => messages[name] === undefined);
  warn(
    `Some messages have no "${code}" translation and are shown in English. Set them with receipts({ messages: { "${code}": { … } } }): ${missingKeys.join(", ")}.`,
  );
  return { ...builtInMessages.en, ...messages };
}
