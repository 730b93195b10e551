create table products (id int primary key, stock int not null);
create table orders (buyer text primary key);
insert into products values (1, 1);
