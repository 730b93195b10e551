import type { AstroConfig } from "astro";
import type { Messages } from "../language/english.ts";
import { builtInMessages, isComplete, messageKeys } from "../language/messages.ts";
import type { Options } from "./options.ts";

/** A language of the site, and the URL prefix of its pages: empty, or such as `ja/`. */
export type SiteLanguage = { readonly code: string; readonly prefix: string };

/** The site settings that components and pages need. */
export type Settings = {
  /** The directory that contains the manifest. */
  readonly root: string;
  /** The directory of the latest outputs, relative to `root`. */
  readonly artifacts: string;
  /** The site's base path, with slashes at both ends. */
  readonly base: string;
  readonly path: string;
  /** The suffix of a page's URL: `/`, `.html` or empty. */
  readonly pageEnd: string;
  /** The site's URL, if it is known. */
  readonly site: string | undefined;
  /** The first is the site's default language. */
  readonly languages: readonly [SiteLanguage, ...SiteLanguage[]];
  readonly words: Readonly<Record<string, Messages>>;
};

/** Resolves the settings from the options and the site's configuration. Throws on an invalid option. */
export function resolveSettings(
  { path = "receipts", languages, words = {}, messages = words }: Options,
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
  const trimmed = path.replace(/^\/+|\/+$/g, "");
  if (!/^[\w-]+(\/[\w-]+)*$/.test(trimmed)) {
    throw new Error(
      `receipts({ path }): "${path}" is not a valid path. Use letters, digits, - and _, with / between segments, such as "receipts".`,
    );
  }
  const resolvedLanguages = resolveLanguages(config.i18n, languages);
  return {
    root,
    artifacts,
    base: `/${config.base}/`.replace(/\/+/g, "/"),
    path: trimmed,
    pageEnd: getPageSuffix(config),
    site: config.site,
    languages: resolvedLanguages,
    words: Object.fromEntries(
      resolvedLanguages.map(({ code }) => [code, resolveMessages(code, messages, warn)]),
    ),
  };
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
  requested: readonly string[] | undefined,
): Settings["languages"] {
  const locales = (i18n?.locales ?? []).map((locale) =>
    typeof locale === "string"
      ? { code: locale, path: locale }
      : { code: locale.codes[0], path: locale.path },
  );
  const codes = requested ?? locales.map(({ code }) => code);
  const defaultLocale = locales.find(({ code, path }) =>
    [code, path].includes(i18n?.defaultLocale ?? ""),
  );
  const defaultCode = codes.includes(defaultLocale?.code ?? "") ? defaultLocale?.code : codes[0];
  const isPrefixed = typeof i18n?.routing === "object" && i18n.routing.prefixDefaultLocale;
  const siteLanguages = codes.map((code) => {
    const directory = locales.find((locale) => locale.code === code)?.path ?? code;
    return { code, prefix: code === defaultCode && !isPrefixed ? "" : `${directory}/` };
  });
  const [primary = { code: "en", prefix: "" }] = siteLanguages.filter(
    ({ code }) => code === defaultCode,
  );
  return [primary, ...siteLanguages.filter(({ code }) => code !== primary.code)];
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
  const missing = messageKeys.filter((name) => messages[name] === undefined);
  warn(
    `Some messages have no "${code}" translation and are shown in English. Set them with receipts({ messages: { "${code}": { … } } }): ${missing.join(", ")}.`,
  );
  return { ...builtInMessages.en, ...messages };
}
