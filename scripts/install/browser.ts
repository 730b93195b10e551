import { spawnSync } from "node:child_process";
import { printLine } from "@receipts/command-line/terminal.ts";
import { findExecutable } from "receipts/runs/programs/index.ts";
import { canInstallPackages, installPackages } from "./debian-packages.ts";

/** A browser that the tests drive: its executable names and the packages that install it. */
type BrowserSpec = {
  readonly name: string;
  /** The environment variable that holds the path of the executable. */
  readonly variable: string;
  readonly programs: readonly string[];
  /** The Debian packages, starting with the browser. */
  readonly packages: readonly [browser: string, ...more: readonly string[]];
};

export const chromium: BrowserSpec = {
  name: "Chromium",
  variable: "CHROME_PATH",
  // The headless shell is Chromium without its user interface, and loads pages in half the time.
  programs: [
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
  ],
  packages: ["chromium-headless-shell"],
};

export const chromiumNotFoundMessage =
  "Chromium was not found. Install it, or set CHROME_PATH to its executable.";

export const firefox: BrowserSpec = {
  name: "Firefox",
  variable: "FIREFOX_PATH",
  programs: ["firefox-esr", "firefox"],
  packages: ["firefox-esr"],
};

/**
 * The Japanese font that the tests need. It is checked separately because a machine can have a browser but no such
 * font, as GitHub's runners do.
 */
export const japaneseFont = {
  name: "A Japanese font",
  packages: ["fontconfig", "fonts-noto-cjk"],
  isInstalled: () =>
    Boolean(spawnSync("fc-list", [":lang=ja", "family"], { encoding: "utf8" }).stdout),
} as const;

/**
 * Returns the path of Chromium, from `CHROME_PATH` or the search path. On Debian and Ubuntu, first installs the
 * browser and a Japanese font if they are missing, and prints a notice. Throws if no browser is available.
 */
export async function findOrInstallBrowser(): Promise<string> {
  if (findBrowser(chromium) === undefined) {
    printLine(`No Chromium found: installing Debian's \`${chromium.packages[0]}\`.`);
    await installPackages([chromium.packages]);
  }
  if (!japaneseFont.isInstalled() && canInstallPackages()) {
    printLine(`No Japanese font found: installing ${japaneseFont.packages.join(", ")}.`);
    await installPackages([japaneseFont.packages]);
  }
  return requireChromium();
}

/** Returns the path of Chromium. Throws when there is none. */
export function requireChromium(): string {
  const executable = findBrowser(chromium);
  if (executable === undefined) throw new Error(chromiumNotFoundMessage);
  return executable;
}

/** Returns the path of a browser, from its environment variable or from `PATH`. */
export function findBrowser({ variable, programs }: BrowserSpec): string | undefined {
  return [process.env[variable] ?? [], programs]
    .flat()
    .map((name) => findExecutable(name))
    .find(Boolean);
}
