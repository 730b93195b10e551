import type * as z from "zod";

const listedProblemsMax = 5;

/** A document does not match its schema. The message gives the JSON pointer of each problem. */
export class SchemaMismatch extends Error {}

/** Parses a value like `schema.parse`, but throws `SchemaMismatch`, because a Zod error's message is raw JSON. */
export function parseWith<Schema extends z.ZodType>(
  schema: Schema,
  value: unknown,
): z.output<Schema> {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const { issues } = parsed.error;
  const problems = issues
    .slice(0, listedProblemsMax)
    .map(({ path, message }) => `/${path.map(String).join("/")}: ${message}`);
  if (issues.length > listedProblemsMax)
    problems.push(`and ${issues.length - listedProblemsMax} more`);
  throw new SchemaMismatch(problems.join("; "), { cause: parsed.error });
}
