import { type ProxyPort, toConnectionUrl } from "../proxy/listen.ts";
import { noSandboxVariable, sandboxVariable } from "./sandbox.ts";

/**
 * Returns a copy of this process's environment whose database settings point to a port of the race's proxy. All other
 * libpq variables are removed, because PGSERVICE or PGHOSTADDR would take precedence.
 */
export function createChildEnv(port: ProxyPort, database: string): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^PG[A-Z]/.test(name) && name !== sandboxVariable && name !== noSandboxVariable,
  );
  return {
    ...Object.fromEntries(inherited),
    DATABASE_URL: toConnectionUrl(port, database),
    PGHOST: "127.0.0.1",
    PGPORT: String(port.number),
    PGUSER: "postgres",
    PGPASSWORD: port.password,
    PGDATABASE: database,
  };
}
