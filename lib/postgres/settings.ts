import { existsSync, readFileSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import {
  assertSupported,
  type ConnectionSetting,
  type ConnectionSettings,
  ConnectionSettingsError,
  parameterVariables,
} from "./parameters.ts";
import { parseConnectionUrl } from "./parse-url.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

/** Merges the URL, its service and the environment, in that order of precedence, and validates the result. */
export function resolveSettings(url: string, environment: Environment): ConnectionSettings {
  const fromUrl = replaceRequireSsl(parseConnectionUrl(url));
  const fromEnvironment = new Map(
    parameterVariables.flatMap(([name, label]) => {
      const value = environment[label];
      return value ? [[name, { value, origin: "environment", label }] as const] : [];
    }),
  );
  const service = fromUrl.get("service") ?? fromEnvironment.get("service");
  const fromService = service === undefined ? [] : readService(service, environment);
  const settings = new Map([...fromEnvironment, ...fromService, ...fromUrl]);
  for (const [name, setting] of settings) assertSupported(name, setting);
  return settings;
}

/** Returns the path of a file in the user's home directory. */
export function resolveHomePath(environment: Environment, name: string): string {
  return join(environment["HOME"] || homedir(), name);
}

/** Reads the file that a setting names. The error names the setting. */
export function readSettingFile({
  value,
  label,
}: Pick<ConnectionSetting, "value" | "label">): string {
  try {
    return readFileSync(value, "utf8");
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new ConnectionSettingsError(
      `${label}: cannot read ${value} (${code}). Correct the path or its permissions`,
    );
  }
}

/** Returns the password of the first line that matches the host, port, database and user. Throws if there is none. */
export function readPassword(file: string, keys: readonly (readonly string[])[]): string {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats?.isFile() && process.platform !== "win32" && (stats.mode & 0o077) !== 0) {
    throw new ConnectionSettingsError(
      `the password file ${file} is open to other users. Run chmod 600 on it`,
    );
  }
  const text = stats?.isFile() ? readSettingFile({ value: file, label: "passfile" }) : "";
  const unescapeField = (field: string) => field.replace(/\\(.)/g, "$1");
  for (const line of text.replace(/^\uFEFF/, "").split(/\r?\n/)) {
    const fields = [...`${line}:`.matchAll(/((?:\\.|[^:])*):/g)].map(([, field = ""]) => field);
    const password = fields[keys.length];
    const matches = keys.every(
      (accepted, index) =>
        fields[index] === "*" || accepted.includes(unescapeField(fields[index] ?? "")),
    );
    if (matches && password) return unescapeField(password);
  }
  throw new Error(`the server requires a password. Put it in the URL, in PGPASSWORD or in ${file}`);
}

/** In a URL, `requiressl=1` means `sslmode=require`, and so takes precedence over PGSSLMODE. */
function replaceRequireSsl(settings: ConnectionSettings): ConnectionSettings {
  const setting = settings.get("requiressl");
  if (setting?.value !== "1") return settings;
  return new Map([["sslmode", { ...setting, value: "require" }], ...settings]);
}

/**
 * Looks up a service in the user's service file, and then in the one in PGSYSCONFDIR. The system directory that is
 * compiled into libpq is not searched, because only libpq knows it.
 */
function readService(service: ConnectionSetting, environment: Environment): ConnectionSettings {
  const { PGSERVICEFILE: namedFile, PGSYSCONFDIR: systemDirectory } = environment;
  const userFile = namedFile || resolveHomePath(environment, ".pg_service.conf");
  const files = [userFile, ...(systemDirectory ? [join(systemDirectory, "pg_service.conf")] : [])];
  for (const file of files.filter(
    (candidate) => candidate === namedFile || existsSync(candidate),
  )) {
    const text = readSettingFile({
      value: file,
      label: file === namedFile ? "PGSERVICEFILE" : service.label,
    });
    const settings = parseServiceFile(text, service.value, file);
    if (settings !== undefined) return settings;
  }
  throw new ConnectionSettingsError(
    `${service.label}: there is no [${service.value}] in ${files.join(" or ")}. Correct the name, or set PGSERVICEFILE to the UTF-8 file that defines it`,
  );
}

/** Returns the first section with this name. As in libpq, the first of two equal parameters applies. */
function parseServiceFile(
  text: string,
  service: string,
  file: string,
): ConnectionSettings | undefined {
  const lines = text.split(/\r\n?|\n/).map((line) => line.trim());
  const start = lines.findIndex((line) => line.startsWith(`[${service}]`));
  if (start === -1) return undefined;
  const settings = new Map<string, ConnectionSetting>();
  for (const [index, line] of lines.entries()) {
    if (index <= start || line === "" || line.startsWith("#")) continue;
    if (line.startsWith("[")) break;
    const location = `${file}:${index + 1}`;
    const [name, value] = parseServiceLine(line, location);
    const setting: ConnectionSetting = {
      value,
      origin: "service file",
      label: `${name} at ${location}`,
    };
    if (!settings.has(name)) settings.set(name, setting);
  }
  return settings;
}

function parseServiceLine(line: string, location: string): readonly [name: string, value: string] {
  const [, name, value] = /^(\w+)=(.*)$/s.exec(line) ?? [];
  if (name === undefined || value === undefined || name === "service") {
    throw new ConnectionSettingsError(
      `${location}: expected NAME=VALUE, without spaces around =. LDAP lookups and nested services are not supported`,
    );
  }
  if (!name.endsWith("password") && /^(["']).*\1$/.test(value)) {
    throw new ConnectionSettingsError(`${location}: remove the quotes around the value`);
  }
  return [name, value];
}
