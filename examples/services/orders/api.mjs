// `POST /orders/ID` stores an order, `GET /orders/ID` finds it, and `GET /orders` lists all.
// If the database fails, the answer is 503.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';

const { BUG } = process.env;
const TIMEOUT_MS = 1000;

/** The connections that no request is using. */
const pool = [];

function openConnection() {
  const connection = connect(6379, 'db').setEncoding('utf8');
  return connection.on('error', () => {}).on('close', () => connection.emit('error', 'closed'));
}

/** Sends a command whose answer is one line: a number or a simple string. */
async function query(command) {
  const connection = pool.pop() ?? openConnection();
  const signal = BUG === 'no-timeout' ? undefined : AbortSignal.timeout(TIMEOUT_MS);

  try {
    if (connection.destroyed) throw new Error('the connection is closed');
    connection.write(`${command}\r\n`);
    const [answer] = await once(connection, 'data', { signal });
    if (!/^[:+].*\r\n$/.test(answer)) throw new Error(answer.trim());
    pool.push(connection);
    return answer.slice(1).trim();
  } catch (error) {
    connection.destroy();
    if (BUG === 'never-reconnects') pool.push(connection);
    throw error;
  }
}

const LIST = `EVAL "return {ok = table.concat(redis.call('SMEMBERS', 'orders'), ' ')}" 0`;

/** Returns the status and the body. */
async function respond({ method, url }) {
  if (url === '/orders') return [200, await query(LIST)];

  const [, id] = /^\/orders\/([\w-]+)$/.exec(url) ?? [];
  if (!id) return [404];
  if (method === 'GET') return [(await query(`SISMEMBER orders ${id}`)) === '1' ? 200 : 404];

  await query(`SADD orders ${id}`);
  return [201];
}

createServer(async (request, response) => {
  const [status, body] = await respond(request).catch((error) => {
    console.error(`${request.method} ${request.url}: ${error}`);
    return [503];
  });
  response.writeHead(status).end(body);
}).listen(8080, () => console.log('listening on 8080'));
