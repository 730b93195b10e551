/** Returns a race file in which call N sends the statements for id N. */
function createRace(
  setup: string,
  getStatements: (id: number) => readonly string[],
  rule: string,
): string {
  const calls = ["ana", "ben"].map(
    (name, index) => `-- transaction ${name}\n${getStatements(index + 1).join(";\n")};`,
  );
  return `-- setup\n${setup};\n${calls.join("\n")}\n-- rule: both calls take effect\n${rule};\n`;
}

const countTo = (count: number) => Array.from({ length: count }, (_, index) => index + 1);

const createTable = (name: string) =>
  `create table ${name} (id int primary key, n int not null); insert into ${name} values (1, 0), (2, 0)`;

export const ownRowsRace = createRace(
  `${createTable("orders")}; ${createTable("payments")}; create table stock (allocated int); insert into stock values (0)`,
  (id) => [
    "begin",
    ...countTo(5).flatMap((n) =>
      ["orders", "payments"].map((table) => `update ${table} set n = ${n} where id = ${id}`),
    ),
    "update stock set allocated = allocated + 1",
    "commit",
  ],
  "select allocated = 2 from stock",
);

export const readAfterWriteRace = createRace(
  createTable("carts"),
  (id) => [
    "begin",
    `update carts set n = 5 where id = ${id}`,
    ...countTo(7).map((n) => `select n + ${n} from carts where id = ${id}`),
    "commit",
  ],
  "select n = 5 from carts",
);

export const jobsRace = createRace(
  createTable("jobs"),
  (id) => countTo(4).map((n) => `update jobs set n = ${n} where id = ${id}`),
  "select bool_and(n = 4) from jobs",
);

const checkoutSetup = `
create table customers (id serial primary key, email text not null unique, spent int not null default 0);
create table sessions (token text primary key, customer_id int not null references customers, order_id int);
create table variants (id serial primary key, sku text not null unique, price int not null);
create table stock (variant_id int primary key references variants, on_hand int not null, allocated int not null);
create table orders (id serial primary key, customer_id int not null references customers, state text not null,
  total int not null default 0, updated_at timestamptz not null default now());
create table lines (id serial primary key, order_id int not null references orders,
  variant_id int not null references variants, quantity int not null, placed int not null default 0);
create table payments (id serial primary key, order_id int not null references orders, amount int not null, state text not null);
create table history (id serial primary key, order_id int not null references orders, event text not null,
  created_at timestamptz not null default now());
create table movements (id serial primary key, line_id int not null references lines, quantity int not null);
insert into customers (email) values ('ana@example.com'), ('ben@example.com');
insert into sessions values ('token1', 1, 1), ('token2', 2, 2);
insert into variants (sku, price) values ('mug', 900);
insert into stock values (1, 10, 0);
insert into orders (customer_id, state) values (1, 'arranging'), (2, 'arranging');
insert into lines (order_id, variant_id, quantity) values (1, 1, 1), (2, 1, 1)`;

/** A checkout as an ORM sends it: the order is loaded again for each change of its state. */
function getCheckoutStatements(id: number): readonly string[] {
  const loadOrder = [
    `select o.state, o.total, c.email from orders o join customers c on c.id = o.customer_id where o.id = ${id}`,
    `select l.id, l.quantity, v.price from lines l join variants v on v.id = l.variant_id where l.order_id = ${id}`,
    `select id, amount, state from payments where order_id = ${id} order by id`,
  ];
  const changeState = (state: string) => [
    ...loadOrder,
    `update orders set state = '${state}', updated_at = now() where id = ${id}`,
    `insert into history (order_id, event) values (${id}, '${state}') returning id`,
  ];
  return [
    "begin",
    `select customer_id, order_id from sessions where token = 'token${id}'`,
    `select email from customers where id = ${id}`,
    ...changeState("checking"),
    "select sku, price from variants where id = 1",
    "select on_hand - allocated as available from stock where variant_id = 1",
    `select sum(quantity) from lines where order_id = ${id}`,
    `update orders set total = 900 where id = ${id}`,
    ...changeState("paying"),
    `insert into payments (order_id, amount, state) values (${id}, 900, 'created') returning id as payment`,
    `update payments set state = 'authorized' where id = /*payment*/1`,
    ...changeState("authorized"),
    "select amount, state from payments where id = /*payment*/1",
    `update payments set state = 'settled' where id = /*payment*/1`,
    ...changeState("settled"),
    `update lines set placed = quantity where id = ${id}`,
    `insert into movements (line_id, quantity) values (${id}, 1) returning id`,
    "update stock set allocated = allocated + 1 where variant_id = 1",
    ...changeState("allocated"),
    `update customers set spent = spent + 900 where id = ${id}`,
    `update sessions set order_id = null where token = 'token${id}'`,
    ...changeState("placed"),
    ...changeState("confirmed"),
    `select event from history where order_id = ${id} order by id`,
    ...loadOrder,
    "commit",
  ];
}

/** Two checkouts of 55 statements, on their own rows and one shared counter. Three tables get rows with serial ids. */
export const checkoutRace = createRace(
  checkoutSetup,
  getCheckoutStatements,
  "select allocated = 2 from stock",
);
