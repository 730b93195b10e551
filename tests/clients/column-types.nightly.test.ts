import path from "node:path";
import { expect, test } from "vitest";
import { useServer } from "../../race/database/use-server.ts";
import { raceApplication } from "../../race/front-ends/applications/race-application.ts";
import { parseSettingsFlags } from "../../race/front-ends/applications/settings.ts";
import { jdbc } from "../../scripts/install/test-programs.ts";
import { expectedSummaries, getSaveSql, schema, summarize } from "./column-types.ts";

const quote = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;

// The driver's time zone is that of its session, so it decides the text of a timestamptz.
const java = "java -Duser.timezone=Asia/Tokyo -cp /usr/share/java/postgresql.jar";

test.skipIf(!jdbc.isInstalled()).for([
  ["without a row lock loses an update in each column", "", expectedSummaries.unlocked],
  ["with a row lock passes", "for update", expectedSummaries.locked],
] as const)(
  "through JDBC, a race on columns of all common types %s, and masks no value",
  async ([, lock, expected]) => {
    const settings = parseSettingsFlags({
      setup: `psql -X -v ON_ERROR_STOP=1 -c ${quote(schema)}`,
      serve: `${java} ColumnTypes.java 'select * from items ${lock}' ${quote(getSaveSql("?"))}`,
      call: ["ana: POST /", "ben: POST /"],
      header: [],
      rule: [],
    });
    const race = await useServer((socketDirectory) =>
      raceApplication(socketDirectory, settings, {
        source: { path: "jdbc", sha256: "0".repeat(64) },
        directory: path.join(import.meta.dirname, "applications", "jdbc"),
        levels: ["read committed"],
        runsMax: 100,
      }),
    );
    expect(summarize(race)).toEqual(expected);
  },
);
