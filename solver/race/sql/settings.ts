const levelNamePattern =
  /isolation\W+(?:level\W+|to\W+)?(read\W+\w*committed|repeatable\W+read|serializable)/i;

/** Returns every isolation level that a text names. */
export function findLevelNames(text: string): readonly string[] {
  return [...text.matchAll(new RegExp(levelNamePattern, "gi"))].map(([, level = ""]) =>
    normalizeLevel(level),
  );
}

/** Returns the usual spelling of a level. PostgreSQL treats READ UNCOMMITTED as READ COMMITTED. */
export function normalizeLevel(level: string): string {
  return level.toLowerCase().replace(/\W+/, " ").replace("uncommitted", "committed");
}
