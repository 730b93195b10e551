import type { ResolvedPackage } from "../../tree/core.ts";
import { listExpressions } from "../../tree/expr-children.ts";
import type { Problem } from "../../tree/problem.ts";
import { predef } from "../../tree/type.ts";

/** Reports each use of Predef's `todo`, under whatever name it was imported. */
export function checkTodos({ path, values }: ResolvedPackage): readonly Problem[] {
  return values.flatMap((value) => {
    if (value.tag === "external") return [];
    const mentions = listExpressions(value.value).filter(
      (expr) => expr.tag === "global" && expr.package === predef && expr.name === "todo",
    );
    return mentions.map(({ region }) => ({ code: "TodoUsage", path, region }) as const);
  });
}
