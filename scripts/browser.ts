import { spawnSync } from "node:child_process";
import { accessSync, constants } from "node:fs";
import path from "node:path";
import { say } from "@receipts/command-line/terminal.ts";
import { canInstallPackages, installPackages } from "./debian-packages.ts";

/** A browser that the tests drive: what its program may be called, and how to have one. */
type Kind = {
  readonly name: string;
  /** The variable of the environment that names the program. */
  readonly variable: string;
  readonly programs: readonly string[];
  /** Packages of Debian, the browser first. */
  readonly packages: readonly [browser: string, ...more: readonly string[]];
};

export const chromium: Kind = {
  name: "Chromium",
  variable: "CHROME_PATH",
  // The shell is Chromium without the windows and menus that nobody sees here: pages take half its time.
  programs: [
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
  ],
  packages: ["chromium-headless-shell"],
};

export const firefox: Kind = {
  name: "Firefox",
  variable: "FIREFOX_PATH",
  programs: ["firefox-esr", "firefox"],
  packages: ["firefox-esr"],
};

/** A machine can have a browser and no Japanese font, as GitHub's runners do. */
export const japaneseFont = {
  name: "A Japanese font",
  packages: ["fontconfig", "fonts-noto-cjk"],
  here: () => Boolean(spawnSync("fc-list", [":lang=ja", "family"], { encoding: "utf8" }).stdout),
} as const;

/**
 * Returns the path of Chromium, from `CHROME_PATH` or the search path. On Debian and Ubuntu, installs the browser
 * and a Japanese font where they are missing, and says so. Throws when there is no browser.
 */
export async function findOrInstallBrowser(): Promise<string> {
  if (findBrowser(chromium) === undefined) {
    say(`No Chromium found: installing Debian's \`${chromium.packages[0]}\`.`);
    await installPackages([chromium.packages]);
  }
  if (!japaneseFont.here() && canInstallPackages()) {
    say(`No Japanese font found: installing ${japaneseFont.packages.join(", ")}.`);
    await installPackages([japaneseFont.packages]);
  }
  return requireChromium();
}

/** Returns the path of Chromium. Throws when there is none. */
export function requireChromium(): string {
  const found = findBrowser(chromium);
  if (found === undefined) {
    throw new Error("Chromium was not found. Install it, or set CHROME_PATH to its executable.");
  }
  return found;
}

/** Returns the path of a browser, from its variable or the search path. */
export function findBrowser({ variable, programs }: Kind): string | undefined {
  const named = process.env[variable];
  const folders = (process.env["PATH"] ?? "").split(path.delimiter);
  const candidates = [
    ...(named === undefined ? [] : [named]),
    ...folders.flatMap((folder) => programs.map((program) => path.join(folder, program))),
  ];
  return candidates.find(isExecutable);
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
