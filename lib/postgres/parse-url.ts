import {
  type ConnectionSetting,
  type ConnectionSettings,
  ConnectionSettingsError,
  isKnownParameter,
} from "./parameters.ts";

/** Also matches the schemes of other clients, such as `postgresql+psycopg` and `postgis`. */
const urlPattern =
  /^(?:postg|pg|psql)[\w+]*:\/\/(?:([^/?]*)@)?([^/?]*)(?:\/([^?]*))?(?:\?(.*))?$/is;

/** The two socket notations of node-postgres: `socket:DIRECTORY?db=NAME` and `DIRECTORY NAME`. */
const socketUrlPattern = /^socket:(?:\/\/(?:([^/?]*)@)?)?(\/[^?]*)(?:\?(.*))?$/s;
const socketPathPattern = /^(\/\S*)(?: (\S+))?$/;

const escapingHint = "Percent-encode special characters in a password, such as / ? & and @";

type Entry = readonly [name: string, value: string | undefined];

/**
 * Parses a connection URL as libpq does: the query overrides the other parts, and the last of two equal parameters
 * applies. Unlike libpq, it accepts an unescaped `@` or `%` in a password, as node-postgres does.
 */
export function parseConnectionUrl(text: string): ConnectionSettings {
  const url = text.trim() || "postgres://";
  const [, directory, database] = socketPathPattern.exec(url) ?? [];
  if (directory !== undefined)
    return toSettings(
      [
        ["host", directory],
        ["dbname", database],
      ],
      "",
    );
  const [, socketLogin = "", socket, socketQuery = ""] = socketUrlPattern.exec(url) ?? [];
  if (socket !== undefined) {
    const query = socketQuery.replace(/(^|&)db=/g, "$1dbname=");
    return toSettings([...parseLogin(socketLogin), ["host", socket]], query);
  }
  const match = urlPattern.exec(url);
  if (match === null) {
    throw new ConnectionSettingsError(
      "the database must be a URL such as postgres:///shop or postgres://user@host/shop",
    );
  }
  const [, login = "", hosts = "", path, query = ""] = match;
  // In user:123/abc@host and user:123?abc@host, the start of the password would be read as a port.
  const maySplitPassword = hosts.includes(":") || login.includes(":");
  if (login === "" && maySplitPassword && path?.includes("@")) {
    throw new ConnectionSettingsError(`the URL has an @ after its host. ${escapingHint}`);
  }
  return toSettings(
    [...parseLogin(login), ...parseHosts(hosts), ["dbname", path]],
    query,
    maySplitPassword && query.includes("@"),
  );
}

function parseLogin(login: string): readonly Entry[] {
  const [user, ...password] = login.split(":");
  return [
    ["user", user],
    ["password", password.join(":")],
  ];
}

function parseHosts(list: string): readonly Entry[] {
  const matches = list
    .split(",")
    .map((host) => /^(?:\[([^\]]+)\]|([^:[\]]*))(?::(\d*))?$/.exec(host));
  if (matches.includes(null)) {
    throw new ConnectionSettingsError(`the URL has an invalid host or port. ${escapingHint}`);
  }
  return [
    ["host", matches.map((match) => match?.[1] ?? match?.[2]).join(",")],
    ["port", matches.map((match) => match?.[3]).join(",")],
  ];
}

function toSettings(
  parts: readonly Entry[],
  query: string,
  mayStartInsidePassword = false,
): ConnectionSettings {
  const settings = new Map<string, ConnectionSetting>();
  for (const [name, value] of parts) {
    if (value)
      settings.set(name, { value: decode(value), origin: "url", label: `${name} in the URL` });
  }
  let followsSecret = mayStartInsidePassword;
  for (const pair of query.split("&").filter(Boolean)) {
    const [, encodedName, value] = /^([\w.%-]+)=(.*)$/s.exec(pair) ?? [];
    if (encodedName === undefined || value === undefined) {
      throw new ConnectionSettingsError(
        `a parameter in the URL is not NAME=VALUE. ${escapingHint}`,
      );
    }
    const name = decode(encodedName);
    // An unknown name after a password may be the rest of that password.
    const label = `${name} in the URL`;
    const unknownLabel = followsSecret ? "a parameter after the password in the URL" : label;
    // Form encoding writes the spaces between options as plus signs.
    const isFormEncoded = name === "options" && !/ |%20/.test(value);
    const decoded = decode(isFormEncoded ? value.replace(/\+(?=-)|(?<=-c)\+/g, " ") : value);
    settings.set(name, {
      value: decoded,
      origin: "url",
      label: isKnownParameter(name) ? label : unknownLabel,
    });
    followsSecret ||= /password|secret/.test(name);
  }
  return settings;
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text.replace(/%[0-7][0-9a-f]/gi, decodeURIComponent);
  }
}
