import type { AstroConfig } from "astro";
import type { Words } from "../language/english.ts";
import { builtInWords, isComplete, wordNames } from "../language/words.ts";
import type { Options } from "./options.ts";

/** A language of the site, and what the address of a page in it begins with: nothing, or such as `ja/`. */
export type SiteLanguage = { readonly code: string; readonly prefix: string };

/** What components and pages need to know of the site. */
export type Settings = {
  /** The folder that holds the manifest. */
  readonly root: string;
  /** The directory of the latest outputs, relative to `root`. */
  readonly artifacts: string;
  /** The site's base path, with slashes at both ends. */
  readonly base: string;
  readonly path: string;
  /** What the address of a page ends with: `/`, nothing or `.html`. */
  readonly pageEnd: string;
  /** The address of the site, when it is known. */
  readonly site: string | undefined;
  /** The first is the site's default language. */
  readonly languages: readonly [SiteLanguage, ...SiteLanguage[]];
  readonly words: Readonly<Record<string, Words>>;
};

/** Returns the settings that options and the site's configuration come to. Throws on an option that is none. */
export function settingsOf(
  { path = "receipts", languages, words = {}, messages = words }: Options,
  config: Pick<AstroConfig, "base" | "build" | "i18n" | "site" | "trailingSlash">,
  {
    root,
    artifacts = "artifacts",
    warn,
  }: {
    readonly root: string;
    readonly artifacts?: string;
    readonly warn: (sentence: string) => void;
  },
): Settings {
  const trimmed = path.replace(/^\/+|\/+$/g, "");
  if (!/^[\w-]+(\/[\w-]+)*$/.test(trimmed)) {
    throw new Error(
      `receipts({ path }): "${path}" is not a valid path. Use letters, digits, - and _, with / between segments, such as "receipts".`,
    );
  }
  const spoken = siteLanguages(config.i18n, languages);
  return {
    root,
    artifacts,
    base: `/${config.base}/`.replace(/\/+/g, "/"),
    path: trimmed,
    pageEnd: pageEnd(config),
    site: config.site,
    languages: spoken,
    words: Object.fromEntries(spoken.map(({ code }) => [code, wordsOf(code, messages, warn)])),
  };
}

function pageEnd({ build, trailingSlash }: Pick<AstroConfig, "build" | "trailingSlash">): string {
  if (build.format === "file" || build.format === "preserve") return ".html";
  return trailingSlash === "never" ? "" : "/";
}

/** Returns each language with the folder that the site has for it, the site's own language first. */
function siteLanguages(
  i18n: AstroConfig["i18n"],
  asked: readonly string[] | undefined,
): Settings["languages"] {
  const locales = (i18n?.locales ?? []).map((locale) =>
    typeof locale === "string"
      ? { code: locale, path: locale }
      : { code: locale.codes[0], path: locale.path },
  );
  const codes = asked ?? locales.map(({ code }) => code);
  const home = locales.find(({ code, path }) => [code, path].includes(i18n?.defaultLocale ?? ""));
  const first = codes.includes(home?.code ?? "") ? home?.code : codes[0];
  const isPrefixed = typeof i18n?.routing === "object" && i18n.routing.prefixDefaultLocale;
  const all = codes.map((code) => {
    const folder = locales.find((locale) => locale.code === code)?.path ?? code;
    return { code, prefix: code === first && !isPrefixed ? "" : `${folder}/` };
  });
  const [own = { code: "en", prefix: "" }] = all.filter(({ code }) => code === first);
  return [own, ...all.filter(({ code }) => code !== own.code)];
}

function wordsOf(
  code: string,
  given: NonNullable<Options["messages"]>,
  warn: (sentence: string) => void,
): Words {
  const [short = code] = code.split("-");
  const words = { ...(builtInWords[code] ?? builtInWords[short]), ...given[short], ...given[code] };
  if (isComplete(words)) return words;
  const missing = wordNames.filter((name) => words[name] === undefined);
  warn(
    `Some messages have no "${code}" translation and are shown in English. Set them with receipts({ messages: { "${code}": { … } } }): ${missing.join(", ")}.`,
  );
  return { ...builtInWords.en, ...words };
}
