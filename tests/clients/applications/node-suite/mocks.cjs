const { createServer } = require("node:http");
const express = require("express");

function accept(_, response) {
  response.writeHead(202).end();
}

module.exports = { named: createServer(accept), framework: () => express().use(accept) };
