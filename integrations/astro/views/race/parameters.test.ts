import { expect, test } from "vitest";
import { listStatementTemplates, showParameters } from "./parameters.ts";

const templates = listStatementTemplates(`
update products set stock = /*stock*/1 - 1 where /*stock*/1 > 0;
insert into orders (buyer) select 'ana' where /*code*/'a b' is not null;
`);

test.for([
  [
    "update products set stock = 0 - 1 where 0 > 0",
    "update products set stock = :stock - 1 where :stock > 0",
  ],
  [
    "insert into orders (buyer) select 'ana' where null is not null",
    "insert into orders (buyer) select 'ana' where :code is not null",
  ],
  [
    "insert into orders (buyer) select 'ben' where null is not null",
    "insert into orders (buyer) select 'ben' where null is not null",
  ],
] as const)("the statement %s is shown as %s", ([sent, shown]) => {
  expect(showParameters(sent, templates)).toBe(shown);
});
