// A request and its copy come from one user. A unique key may stop that user from booking twice, while two users overbook.

import type { RacedRequest, ScannedRace } from "./scan-result.ts";

/** The headers that say who sent a request. With a login in any other place, its route is listed. */
const loginHeaderPattern =
  /^(?!user-agent$|.*[cx]srf).*(?:cookie|auth|token|session|user|api-?key)/i;

/** Lists the routes that were raced against themselves, but never with two logins. A broken one already fails the scan. */
export function listSingleUserRoutes(races: readonly ScannedRace[]): readonly string[] {
  const onOneRoute = races.filter(
    ({ requests: [first, second], verdict }) =>
      verdict !== "undecided" && first.shownRoute === second.shownRoute,
  );
  return [...Map.groupBy(onOneRoute, ({ requests }) => requests[0].shownRoute)]
    .filter(([, own]) => !own.some((race) => race.verdict === "broken" || hasTwoLogins(race)))
    .map(([route]) => route);
}

function hasTwoLogins({ requests }: ScannedRace): boolean {
  const [first, second] = requests.map(readLogin);
  return first !== "" && second !== "" && first !== second;
}

function readLogin({ headers }: RacedRequest): string {
  return headers
    .filter(([name]) => loginHeaderPattern.test(name))
    .sort()
    .join();
}
