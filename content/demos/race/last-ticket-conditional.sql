-- race: selling the last ticket, with the check in the update
-- setup
create table products (id int primary key, stock int not null);
create table orders (buyer text not null);
insert into products values (1, 1);

-- transaction ana
begin;
update products set stock = stock - 1 where id = 1 and stock > 0 returning id as sold;
insert into orders select 'ana' where /*sold*/1 is not null;
commit;

-- transaction ben
begin;
update products set stock = stock - 1 where id = 1 and stock > 0 returning id as sold;
insert into orders select 'ben' where /*sold*/1 is not null;
commit;

-- rule: one ticket is sold once
select count(*) = 1 from orders;
