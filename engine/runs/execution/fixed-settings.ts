import { existsSync, readFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Environment } from "../requirements.ts";
import { getSystemLocale } from "./locales.ts";
import { type ExecutionSettings, hasForeignLocale } from "./settings.ts";

/** `SOURCE_DATE_EPOCH`, and the modification time of each input: 1980-01-02, which ZIP can store in any time zone. */
export const fixedSeconds = 315_619_200;

/** Returns the variables that make ordinary output reproducible. `matplotlibrc` is the path of that file. */
export function getFixedVariables(settings: ExecutionSettings, matplotlibrc: string): Environment {
  const locale = getSystemLocale(hasForeignLocale(settings));
  return {
    TZ: settings.timeZone,
    LANG: locale,
    LC_ALL: locale,
    SOURCE_DATE_EPOCH: String(fixedSeconds),
    PYTHONHASHSEED: "0",
    PERL_HASH_SEED: "0",
    MATPLOTLIBRC: matplotlibrc,
    PYTHONDONTWRITEBYTECODE: "1",
    // The tracer cannot see file accesses that go through io_uring.
    UV_USE_IO_URING: "0",
    npm_config_update_notifier: "false",
  };
}

const networkVariable =
  /^(?:(?:https?|ftp|all|no)_proxy|SSL_CERT_(?:FILE|DIR)|(?:CURL|REQUESTS|AWS)_CA_BUNDLE|GIT_SSL_CAINFO|NODE_(?:EXTRA_CA_CERTS|USE_ENV_PROXY|USE_SYSTEM_CA))$/i;

/** Returns the caller's proxy and certificate variables for a run that may use the network. */
export function getNetworkVariables({ recorded }: Run): Environment {
  const variables = Object.entries(recorded?.network ? process.env : {});
  return Object.fromEntries(
    variables.flatMap(([name, value = ""]) => (networkVariable.test(name) ? [[name, value]] : [])),
  );
}

/**
 * Returns matplotlib's settings: a backend that opens no window, and a salt that fixes the IDs in SVG files. The user's
 * other settings come first when the command runs as the user's would, so that a result which depends on them is noticed.
 */
export function getMatplotlibSettings(asUser: boolean): string {
  const { MATPLOTLIBRC: named = "", MPLCONFIGDIR: directory } = process.env;
  const directories = [
    named,
    directory ?? path.join(os.homedir(), ".config", "matplotlib"),
    path.join(os.homedir(), ".matplotlib"),
  ];
  const candidates = directories.filter(Boolean).map((each) => path.join(each, "matplotlibrc"));
  const own = asUser ? [...candidates, named].find(existsSync) : undefined;
  const text = own === undefined ? "" : readFileSync(own, "utf8");
  // matplotlib warns of a repeated key.
  return `${text.replaceAll(/^[ \t]*backend[ \t]*:.*/gm, "")}\nbackend: Agg\nsvg.hashsalt: receipts\n`;
}
