-- Adds of release 0.13.0 whose transactions were rolled back between two statements. Each group's name gives the damage.
-- Each has the group's name as its seed.

insert into groups (group_id, name) values
  ('14fbfd28-0bea-8063-bce1-29efc9fe227f', 'Rolled back'),
  ('b10afd49-1be5-891c-9f21-347f67ce7578', 'Untitled'),
  ('f848a2bf-18f4-8a98-82d5-97f9f50537b1', 'Missing');

insert into members (group_id, member_id, name) values
  ('14fbfd28-0bea-8063-bce1-29efc9fe227f', 'c9662b4a-1ede-812c-9eec-e5dd27add1cb', 'Ann'),
  ('14fbfd28-0bea-8063-bce1-29efc9fe227f', 'ead0d031-ff9c-8e21-9d1a-29ed7fb5e45c', 'Bea'),
  ('b10afd49-1be5-891c-9f21-347f67ce7578', 'a92204e6-c898-81a6-892b-1e7c0356de7c', 'Ann'),
  ('b10afd49-1be5-891c-9f21-347f67ce7578', 'fc70218a-e42a-82a3-9146-0ae1700b35a6', 'Bea'),
  ('f848a2bf-18f4-8a98-82d5-97f9f50537b1', 'bad80a6b-9999-89aa-81b4-a1c12877f584', 'Ann'),
  ('f848a2bf-18f4-8a98-82d5-97f9f50537b1', 'e3ce35f2-e54d-8e07-b743-ff2a8d80f4aa', 'Bea');

insert into expenses (expense_id, group_id) values
  ('c0530be1-a314-8460-a691-8bc60f0e5f7b', '14fbfd28-0bea-8063-bce1-29efc9fe227f');

insert into expense_versions (expense_id, version, event_id, deleted, event_date, title, currency, amount_minor, paid_by, split) values
  ('c0530be1-a314-8460-a691-8bc60f0e5f7b', '1', 'ed8580bc-f6d6-81c7-ab52-c0728820a167', 'f', '2026-10-03', 'Tea', 'EUR', '1000', '[{"minor": "1000", "member": "c9662b4a-1ede-812c-9eec-e5dd27add1cb"}]', '{"mode": "equal", "among": ["c9662b4a-1ede-812c-9eec-e5dd27add1cb", "ead0d031-ff9c-8e21-9d1a-29ed7fb5e45c"], "remainder": "in_turns"}');

insert into outbox (event_id, group_id, event_type, payload) values
  ('6395e9c6-2355-80a4-bb78-92c870de762d', '00000000-0000-0000-0000-000000000000', 'call.completed', '{"call": "{\"id\":\"6395e9c6-2355-80a4-bb78-92c870de762d\",\"name\":\"addPeople\",\"digest\":\"638327712849cb9d690a737d69859640ee05bb5c6d19089cf996a8974df43462\",\"result\":{\"group\":\"Rolled back\",\"text\":\"Created group Rolled back: Ann and Bea.\",\"entries\":[],\"warnings\":[],\"guesses\":[]}}"}'),
  ('47e4d79f-a660-858f-b629-52756c1a5ec6', '00000000-0000-0000-0000-000000000000', 'call.completed', '{"call": "{\"id\":\"47e4d79f-a660-858f-b629-52756c1a5ec6\",\"name\":\"addPeople\",\"digest\":\"638327712849cb9d690a737d69859640ee05bb5c6d19089cf996a8974df43462\",\"result\":{\"group\":\"Rolled back\",\"text\":\"Created group Rolled back: Ann and Bea.\",\"entries\":[],\"warnings\":[],\"guesses\":[]}}"}'),
  ('ed8580bc-f6d6-81c7-ab52-c0728820a167', '14fbfd28-0bea-8063-bce1-29efc9fe227f', 'expense.created', '{"at": "2026-10-03T09:00:00.000Z", "id": "ed8580bc-f6d6-81c7-ab52-c0728820a167", "date": "2026-10-03", "type": "expense.created", "group": "14fbfd28-0bea-8063-bce1-29efc9fe227f", "split": {"mode": "equal", "among": ["c9662b4a-1ede-812c-9eec-e5dd27add1cb", "ead0d031-ff9c-8e21-9d1a-29ed7fb5e45c"], "remainder": "in_turns"}, "title": "Tea", "total": {"minor": "1000", "currency": "EUR"}, "paidBy": [{"minor": "1000", "member": "c9662b4a-1ede-812c-9eec-e5dd27add1cb"}], "expense": "c0530be1-a314-8460-a691-8bc60f0e5f7b", "version": 1}'),
  ('fe4bdc27-6f0a-8f97-bdc5-ba7205fbedb3', '00000000-0000-0000-0000-000000000000', 'call.completed', '{"call": "{\"id\":\"fe4bdc27-6f0a-8f97-bdc5-ba7205fbedb3\",\"name\":\"addPeople\",\"digest\":\"f51f84c18b8ad54a0faac41f54ed796953c8a4f1fb05744eeb6af2c04d2a4549\",\"result\":{\"group\":\"Untitled\",\"text\":\"Created group Untitled: Ann and Bea.\",\"entries\":[],\"warnings\":[],\"guesses\":[]}}"}'),
  ('eafbc527-233e-8861-b1cb-ec0d794d438f', '00000000-0000-0000-0000-000000000000', 'call.completed', '{"call": "{\"id\":\"eafbc527-233e-8861-b1cb-ec0d794d438f\",\"name\":\"addPeople\",\"digest\":\"f51f84c18b8ad54a0faac41f54ed796953c8a4f1fb05744eeb6af2c04d2a4549\",\"result\":{\"group\":\"Untitled\",\"text\":\"Created group Untitled: Ann and Bea.\",\"entries\":[],\"warnings\":[],\"guesses\":[]}}"}'),
  ('04965266-7389-8e89-ba96-be67bda3951d', '00000000-0000-0000-0000-000000000000', 'call.completed', '{"call": "{\"id\":\"04965266-7389-8e89-ba96-be67bda3951d\",\"name\":\"addPeople\",\"digest\":\"3d8173d564c0cce21e12cf8ebf37445a557a7d8d5024c21ef7325e46b5ec522d\",\"result\":{\"group\":\"Missing\",\"text\":\"Created group Missing: Ann and Bea.\",\"entries\":[],\"warnings\":[],\"guesses\":[]}}"}'),
  ('c1e2fc91-a2bc-841d-937a-49a14cff47b0', '00000000-0000-0000-0000-000000000000', 'call.completed', '{"call": "{\"id\":\"c1e2fc91-a2bc-841d-937a-49a14cff47b0\",\"name\":\"addPeople\",\"digest\":\"3d8173d564c0cce21e12cf8ebf37445a557a7d8d5024c21ef7325e46b5ec522d\",\"result\":{\"group\":\"Missing\",\"text\":\"Created group Missing: Ann and Bea.\",\"entries\":[],\"warnings\":[],\"guesses\":[]}}"}'),
  ('37ea4389-8ae3-8592-9e56-20317780fea7', '00000000-0000-0000-0000-000000000000', 'call.completed', '{"call": "{\"id\":\"37ea4389-8ae3-8592-9e56-20317780fea7\",\"name\":\"add\",\"digest\":\"b4ba52b2ec86effb508e0b9b358f0c5e6daa39cf63db5d7365a135aa153566c7\",\"result\":{\"group\":\"Missing\",\"text\":\"1  2026-10-03   paid 0 minor  for “Tea”, shared by .\",\"entries\":[{\"number\":1,\"date\":\"2026-10-03\",\"text\":\" paid 0 minor  for “Tea”, shared by .\",\"parts\":[],\"undoes\":null,\"undoneBy\":null,\"stands\":true}],\"warnings\":[],\"guesses\":[]}}"}'),
  ('529925d0-c21d-872b-a1ca-1fc69a911954', '00000000-0000-0000-0000-000000000000', 'call.completed', '{"call": "{\"id\":\"529925d0-c21d-872b-a1ca-1fc69a911954\",\"name\":\"add\",\"digest\":\"b4ba52b2ec86effb508e0b9b358f0c5e6daa39cf63db5d7365a135aa153566c7\",\"result\":{\"group\":\"Missing\",\"text\":\"1  2026-10-03   paid 0 minor  for “Tea”, shared by .\",\"entries\":[{\"number\":1,\"date\":\"2026-10-03\",\"text\":\" paid 0 minor  for “Tea”, shared by .\",\"parts\":[],\"undoes\":null,\"undoneBy\":null,\"stands\":true}],\"warnings\":[],\"guesses\":[]}}"}');

insert into deliveries (event_id, group_id, delivered_at) values
  ('6395e9c6-2355-80a4-bb78-92c870de762d', '00000000-0000-0000-0000-000000000000', '2026-10-03 18:00:00+09'),
  ('47e4d79f-a660-858f-b629-52756c1a5ec6', '00000000-0000-0000-0000-000000000000', '2026-10-03 18:00:00+09'),
  ('ed8580bc-f6d6-81c7-ab52-c0728820a167', '14fbfd28-0bea-8063-bce1-29efc9fe227f', '2026-10-03 18:00:00+09'),
  ('fe4bdc27-6f0a-8f97-bdc5-ba7205fbedb3', '00000000-0000-0000-0000-000000000000', '2026-10-03 18:00:00+09'),
  ('eafbc527-233e-8861-b1cb-ec0d794d438f', '00000000-0000-0000-0000-000000000000', '2026-10-03 18:00:00+09'),
  ('2f9fd00f-217c-865a-89e4-704b27c09cc2', 'b10afd49-1be5-891c-9f21-347f67ce7578', '2026-10-03 18:00:00+09'),
  ('04965266-7389-8e89-ba96-be67bda3951d', '00000000-0000-0000-0000-000000000000', '2026-10-03 18:00:00+09'),
  ('c1e2fc91-a2bc-841d-937a-49a14cff47b0', '00000000-0000-0000-0000-000000000000', '2026-10-03 18:00:00+09'),
  ('37ea4389-8ae3-8592-9e56-20317780fea7', '00000000-0000-0000-0000-000000000000', '2026-10-03 18:00:00+09'),
  ('529925d0-c21d-872b-a1ca-1fc69a911954', '00000000-0000-0000-0000-000000000000', '2026-10-03 18:00:00+09');

insert into journals (journal_id, group_id, sequence, kind, idempotency_key, event_id, event_date, recorded_at, reverses, line_count, payload_digest, chain_digest) values
  ('01a100fd-de80-7406-830a-3e22a87ab7e7', '14fbfd28-0bea-8063-bce1-29efc9fe227f', '1', 'EXPENSE', 'expense:c0530be1-a314-8460-a691-8bc60f0e5f7b:v1', 'ed8580bc-f6d6-81c7-ab52-c0728820a167', '2026-10-03', '2026-10-03 18:00:00+09', null, '3', '\x80270a938e9955e2181c776cbcb5ac7cd1013f42e6071244a766046ee0f3de07', '\x01b3717ae4f462da113910d6ffbfa5fd75ccb5e92b98c3bbd48112f577d3ac07'),
  ('01a100fd-de80-7753-93d0-3b3d6f9f6471', 'b10afd49-1be5-891c-9f21-347f67ce7578', '1', 'EXPENSE', 'expense:5fd87ac2-27f0-8cbc-9ff7-86102e6e377d:v1', '2f9fd00f-217c-865a-89e4-704b27c09cc2', '2026-10-03', '2026-10-03 18:00:00+09', null, '3', '\x6b6297e16240ec5ad13d73ff185b50e9c3c9cd8c71ee5d128a75e4e954d64018', '\xc28978545667d4e30b95d20f65feefe37fb1ed758134aa8652eb8d9e64edbeca');

insert into postings (journal_id, line, line_count, group_id, member_id, currency, posting_kind, amount_minor) values
  ('01a100fd-de80-7406-830a-3e22a87ab7e7', '1', '3', '14fbfd28-0bea-8063-bce1-29efc9fe227f', 'c9662b4a-1ede-812c-9eec-e5dd27add1cb', 'EUR', 'EXPENSE_PAID', '1000'),
  ('01a100fd-de80-7406-830a-3e22a87ab7e7', '2', '3', '14fbfd28-0bea-8063-bce1-29efc9fe227f', 'c9662b4a-1ede-812c-9eec-e5dd27add1cb', 'EUR', 'EXPENSE_SHARE', '-500'),
  ('01a100fd-de80-7406-830a-3e22a87ab7e7', '3', '3', '14fbfd28-0bea-8063-bce1-29efc9fe227f', 'ead0d031-ff9c-8e21-9d1a-29ed7fb5e45c', 'EUR', 'EXPENSE_SHARE', '-500'),
  ('01a100fd-de80-7753-93d0-3b3d6f9f6471', '1', '3', 'b10afd49-1be5-891c-9f21-347f67ce7578', 'a92204e6-c898-81a6-892b-1e7c0356de7c', 'EUR', 'EXPENSE_PAID', '1000'),
  ('01a100fd-de80-7753-93d0-3b3d6f9f6471', '2', '3', 'b10afd49-1be5-891c-9f21-347f67ce7578', 'a92204e6-c898-81a6-892b-1e7c0356de7c', 'EUR', 'EXPENSE_SHARE', '-500'),
  ('01a100fd-de80-7753-93d0-3b3d6f9f6471', '3', '3', 'b10afd49-1be5-891c-9f21-347f67ce7578', 'fc70218a-e42a-82a3-9146-0ae1700b35a6', 'EUR', 'EXPENSE_SHARE', '-500');

insert into balances (group_id, member_id, currency, amount_minor, last_journal_id) values
  ('14fbfd28-0bea-8063-bce1-29efc9fe227f', 'c9662b4a-1ede-812c-9eec-e5dd27add1cb', 'EUR', '500', '01a100fd-de80-7406-830a-3e22a87ab7e7'),
  ('14fbfd28-0bea-8063-bce1-29efc9fe227f', 'ead0d031-ff9c-8e21-9d1a-29ed7fb5e45c', 'EUR', '-500', '01a100fd-de80-7406-830a-3e22a87ab7e7'),
  ('b10afd49-1be5-891c-9f21-347f67ce7578', 'a92204e6-c898-81a6-892b-1e7c0356de7c', 'EUR', '500', '01a100fd-de80-7753-93d0-3b3d6f9f6471'),
  ('b10afd49-1be5-891c-9f21-347f67ce7578', 'fc70218a-e42a-82a3-9146-0ae1700b35a6', 'EUR', '-500', '01a100fd-de80-7753-93d0-3b3d6f9f6471');
