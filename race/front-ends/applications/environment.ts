import { type ProxyPort, toConnectionUrl } from "../proxy/listen.ts";
import { noSandboxVariable, sandboxVariable } from "./sandbox.ts";

/** Names the file to which the setup and the prepare command append their values. */
export const valuesVariable = "YICHUS_VALUES";

/** Holds the URL of a command's own copy of the application. */
export const urlVariable = "YICHUS_URL";

/**
 * Returns a copy of this process's environment whose database settings point to a port of the race's proxy. All other
 * libpq variables are removed, because PGSERVICE or PGHOSTADDR would take precedence.
 */
export function createChildEnv(
  port: ProxyPort,
  database: string,
  values: ReadonlyMap<string, string> = new Map(),
): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(
    ([name]) =>
      !/^PG[A-Z]/.test(name) &&
      ![sandboxVariable, noSandboxVariable, valuesVariable, urlVariable].includes(name),
  );
  return { ...Object.fromEntries([...inherited, ...values]), ...getDatabaseEnv(port, database) };
}

export function getDatabaseEnv(port: ProxyPort, database: string): NodeJS.ProcessEnv {
  return {
    DATABASE_URL: toConnectionUrl(port, database),
    PGHOST: "127.0.0.1",
    PGPORT: String(port.number),
    PGUSER: "postgres",
    PGPASSWORD: port.password,
    PGDATABASE: database,
  };
}

/** Adds the URL of the application, and exempts it from any HTTP proxy that the environment names. */
export function withApplicationUrl(env: NodeJS.ProcessEnv, url: string): NodeJS.ProcessEnv {
  const listed = env["no_proxy"] || env["NO_PROXY"];
  const exempt = listed === "*" ? listed : [listed || [], "localhost"].flat().join(",");
  return { ...env, [urlVariable]: url, no_proxy: exempt, NO_PROXY: exempt };
}
