import { existsSync } from "node:fs";
import type { ConnectionOptions, SecureVersion } from "node:tls";
import {
  type ConnectionSettings,
  ConnectionSettingsError,
  createUnsupportedError,
} from "./parameters.ts";
import { type Environment, readSettingFile, resolveHomePath } from "./settings.ts";

/**
 * Reads the file that a connection parameter names. If the parameter is not set, reads `defaultName` in
 * `~/.postgresql`.
 */
type FileReader = (parameter: string, defaultName: string) => string | undefined;

/** Maps each value of node-postgres's `ssl` parameter to the equivalent `sslmode`. */
const modesBySsl: Readonly<Record<string, string>> = {
  true: "verify-full",
  1: "verify-full",
  false: "disable",
  0: "disable",
  require: "require",
  "no-verify": "no-verify",
};

const nonEnforcingModes = ["disable", "allow", "prefer"];

/** Returns the TLS options to try in order on a TCP connection. `false` is a connection without TLS. */
export function listTlsOptions(
  settings: ConnectionSettings,
  environment: Environment,
): readonly (ConnectionOptions | false)[] {
  const mode = resolveSslMode(settings);
  assertNoConflict(settings, mode);
  if (mode === "disable") return [false];
  const readFile: FileReader = (parameter, defaultName) => {
    const setting = settings.get(parameter);
    // As in libpq, a variable or a default may name a file that does not exist.
    if (setting?.value && setting.origin !== "environment") return readSettingFile(setting);
    const value = setting?.value || resolveHomePath(environment, `.postgresql/${defaultName}`);
    return existsSync(value)
      ? readSettingFile({ value, label: setting?.label ?? parameter })
      : undefined;
  };
  const unverifiedOptions = getClientOptions(settings, readFile);
  if (mode === "allow") return [false, unverifiedOptions];
  if (mode === "prefer") return [unverifiedOptions, false];
  if (mode === "no-verify") return [unverifiedOptions];
  return [{ ...unverifiedOptions, ...getVerificationOptions(settings, mode, readFile) }];
}

/** Combines `sslmode` with the other parameters that imply a mode. */
function resolveSslMode(settings: ConnectionSettings): string {
  const get = (name: string) => settings.get(name)?.value;
  const isSetInUrl = (name: string) => settings.get(name)?.origin === "url";
  const impliesVerification = get("sslnegotiation") === "direct" || get("sslrootcert") === "system";
  const defaultMode = get("requiressl") === "1" ? "require" : "prefer";
  const modeFromSslParameter = isSetInUrl("sslmode") ? undefined : modesBySsl[get("ssl") ?? ""];
  const mode =
    modeFromSslParameter ?? get("sslmode") ?? (impliesVerification ? "verify-full" : defaultMode);
  if (mode === "disable" || mode === "no-verify") return mode;
  // A URL written for node-postgres is interpreted as that driver does: every remaining mode verifies the certificate.
  const isNodePostgresUrl = ["ssl", "uselibpqcompat", "sslnegotiation"].some(isSetInUrl);
  const usesNodePostgresModes =
    isNodePostgresUrl && isSetInUrl("sslmode") && get("uselibpqcompat") !== "true";
  return usesNodePostgresModes || get("sslaccept") === "strict" ? "verify-full" : mode;
}

function assertNoConflict(settings: ConnectionSettings, mode: string): void {
  const isOptional = nonEnforcingModes.includes(mode);
  const conflicts: Readonly<Record<string, (value: string) => boolean>> = {
    sslrootcert: (value) => value === "system" && mode !== "verify-full",
    sslnegotiation: (value) => value === "direct" && isOptional,
    ssl: (value) => modesBySsl[value] !== "disable" && isOptional,
  };
  for (const [name, setting] of settings) {
    if (!conflicts[name]?.(setting.value)) continue;
    throw createUnsupportedError(
      setting,
      `It conflicts with sslmode=${mode}: use sslmode=verify-full, or remove it`,
    );
  }
}

/** Returns the client certificate and the protocol versions, without verification of the server. */
function getClientOptions(settings: ConnectionSettings, readFile: FileReader): ConnectionOptions {
  const get = (name: string) => settings.get(name)?.value;
  const cert = get("sslcertmode") === "disable" ? undefined : readFile("sslcert", "postgresql.crt");
  const key = cert && readFile("sslkey", "postgresql.key");
  const minVersion = get("ssl_min_protocol_version") as SecureVersion | undefined;
  const maxVersion = get("ssl_max_protocol_version") as SecureVersion | undefined;
  return {
    rejectUnauthorized: false,
    ...(key && { cert, key, passphrase: get("sslpassword") }),
    ...(minVersion && { minVersion }),
    ...(maxVersion && { maxVersion }),
  };
}

/**
 * Returns the options that verify the server's certificate. Without a root certificate, `require` verifies nothing and
 * `verify-full` uses Node's certificate authorities.
 */
function getVerificationOptions(
  settings: ConnectionSettings,
  mode: string,
  readFile: FileReader,
): ConnectionOptions {
  const ca = readRootCertificate(settings, readFile);
  if (ca === undefined && mode === "require") return {};
  const root = settings.get("sslrootcert");
  if (ca === "" || (ca === undefined && root?.value && root.value !== "system")) {
    throw new ConnectionSettingsError(
      `${root?.label ?? "sslrootcert"}: the root certificate is missing or empty. Correct the path`,
    );
  }
  if (ca === undefined && mode === "verify-ca") {
    throw new ConnectionSettingsError(
      "sslmode=verify-ca needs a root certificate. Set sslrootcert, or use sslmode=verify-full",
    );
  }
  // Node reads only the first revocation list of each string.
  const crl = readFile("sslcrl", "root.crl")
    ?.trim()
    .split(/(?<=-----END X509 CRL-----)/);
  const hostCheck = mode === "verify-full" ? {} : { checkServerIdentity: () => undefined };
  return { rejectUnauthorized: true, ca, crl, ...hostCheck };
}

function readRootCertificate(
  settings: ConnectionSettings,
  readFile: FileReader,
): string | undefined {
  if (settings.get("sslrootcert")?.value === "system") return undefined;
  // Prisma names the root certificate in sslcert.
  const isPrismaRoot =
    settings.get("sslaccept")?.value === "strict" &&
    settings.has("sslcert") &&
    !settings.has("sslkey") &&
    !settings.has("sslrootcert");
  return readFile(isPrismaRoot ? "sslcert" : "sslrootcert", "root.crt");
}
