/** The machine's defaults for what an address leaves out. */
export type Surroundings = {
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly exists: (path: string) => boolean;
  readonly home: string;
  /** The user of the system, which may have no name. */
  readonly user: () => string;
};

type Options = Readonly<Record<string, string>>;

const address = /^postgres(?:ql)?:\/\/(?:([^@/?]*)@)?([^/?]*)(?:\/[^?]*)?(?:\?(.*))?$/s;

/**
 * Translates a psql address into driver addresses to try in order. Applies psql's defaults: the local socket,
 * the system user, and unverified TLS if the server offers it. Other address forms pass unchanged.
 */
export function addressesFor(url: string, surroundings: Surroundings): readonly string[] {
  const found = address.exec(url);
  if (found === null) return [url];
  const [, login = "", host = "", query = ""] = found;
  const { environment } = surroundings;
  const said = new URLSearchParams(query);
  const named = login !== "" || said.has("user") || environment["PGUSER"] || environment["USER"];
  const user: Options = named ? {} : { user: environment["LOGNAME"] ?? surroundings.user() };
  const place = said.get("host") || decodeURIComponent(host) || environment["PGHOST"];
  const socket = place ? undefined : socketFolder(said, surroundings);
  if (socket !== undefined) return [withOptions(url, { ...user, host: socket })];
  if (place?.startsWith("/")) return [withOptions(url, user)];
  return securely(url, said, surroundings).map((each) => withOptions(each, user));
}

/** Where servers put their sockets: those of Debian and its kin, and all others. */
const socketFolders = ["/var/run/postgresql", "/tmp"];

function socketFolder(
  said: URLSearchParams,
  { environment, exists }: Surroundings,
): string | undefined {
  const port = said.get("port") ?? environment["PGPORT"] ?? "5432";
  return socketFolders.find((folder) => exists(`${folder}/.s.PGSQL.${port}`));
}

/** Applies psql's meaning of `sslmode`. The default, `prefer`, tries with TLS and then without. */
function securely(
  url: string,
  said: URLSearchParams,
  { environment, exists, home }: Surroundings,
): readonly string[] {
  const mode = said.get("sslmode") ?? environment["PGSSLMODE"] ?? "prefer";
  const isOurs = ["ssl", "uselibpqcompat", "sslnegotiation"].some((name) => said.has(name));
  if (isOurs || mode === "disable" || mode === "no-verify") return [url];
  const bare = url.replace(/([?&])sslmode=[^&]*&?/, "$1");
  if (mode === "prefer" || mode === "allow") {
    return [
      withOptions(bare, { sslmode: "prefer", uselibpqcompat: "true" }),
      withOptions(bare, { sslmode: "disable" }),
    ];
  }
  const usual = environment["PGSSLROOTCERT"] ?? `${home}/.postgresql/root.crt`;
  const root: Options = !said.has("sslrootcert") && exists(usual) ? { sslrootcert: usual } : {};
  return [withOptions(bare, { ...root, sslmode: mode, uselibpqcompat: "true" })];
}

function withOptions(url: string, options: Options): string {
  const words = new URLSearchParams(options).toString();
  if (words === "") return url;
  if (!url.includes("?")) return `${url}?${words}`;
  return /[?&]$/.test(url) ? `${url}${words}` : `${url}&${words}`;
}

/** Returns whether a failed TLS connection is worth retrying without TLS. */
export function wantsNoTls(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return /does not support SSL|no pg_hba\.conf entry/.test(error.message);
}
