import { expect, test } from "vitest";
import { fitsRoute, toRoute, toShownRoute } from "./routes.ts";

const isData = (value: string) => ["alpha", "ana.lee", "7"].includes(value);

test.for<[string, string?]>([
  ["PUT /groups/14.xml", "PUT /groups/:id.xml"],
  ["DELETE /groups/14/users/8.json", "DELETE /groups/:id/users/:id.json"],
  ["PUT /projects/alpha.json", "PUT /projects/:id.json"],
  ["PUT /users/ana.lee", "PUT /users/:id"],
  ["PUT /users/ana.lee.json", "PUT /users/:id.json"],
  ["PUT /backups/14.tar.gz", "PUT /backups/:id.tar.gz"],
  ["POST /jobs/14:cancel", "POST /jobs/:id:cancel"],
  ["PUT /posts/7-hello.json", "PUT /posts/:id.json"],
  ["DELETE /posts/1,2,3", "DELETE /posts/:id"],
  ["PUT /days/2031-02-03", "PUT /days/:id"],
  ["POST /groups.xml"],
  ["POST /api/2.0/documents.update"],
  ["POST /account/2-step"],
])("the route of %s has its words and its format, and no id", ([label, route = label]) => {
  expect([toRoute(label, isData), toShownRoute(label, isData)]).toEqual([route, route]);
});

test("a rejected request fits the route with its format, even if its id is not recognized", () => {
  const fits = (path: string) => fitsRoute(path, "PUT /projects/:id.xml");
  expect(["PUT /projects/beta.xml", "PUT /projects/beta.json"].map(fits)).toEqual([true, false]);
});
