const { Pool } = require("pg");

const pool = new Pool({ connectionString: process.env.DATABASE_URL });

const schema = `
  create table products (id int primary key, stock int not null);
  create table orders (buyer text not null);
  insert into products values (1, 1);
`;

pool.query(schema).finally(() => pool.end());
