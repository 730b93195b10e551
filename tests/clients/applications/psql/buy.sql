\set ON_ERROR_STOP on
begin;
\if :lock
  select stock > 0 as available from products where id = 1 for update \gset
\else
  select stock > 0 as available from products where id = 1 \gset
\endif
\if :available
  update products set stock = stock - 1 where id = 1;
  insert into orders values (:'buyer');
\endif
commit;
