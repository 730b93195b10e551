import { accessSync, constants } from "node:fs";
import path from "node:path";
import { say } from "@receipts/command-line/terminal.ts";
import { installPackages } from "./debian-packages.ts";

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
  packages: ["chromium-headless-shell", "fonts-noto-cjk"],
};

export const firefox: Kind = {
  name: "Firefox",
  variable: "FIREFOX_PATH",
  programs: ["firefox-esr", "firefox"],
  packages: ["firefox-esr"],
};

/**
 * Returns the path of Chromium, from `CHROME_PATH` or the search path. Installs it on Debian and Ubuntu where
 * it is missing, and says so. Throws when there is none.
 */
export async function findOrInstallBrowser(): Promise<string> {
  if (findBrowser(chromium) === undefined) {
    say(`No Chromium found: installing Debian's \`${chromium.packages[0]}\`.`);
    await installPackages([chromium.packages]);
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
