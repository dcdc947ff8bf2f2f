// quorate serve compose.yaml --allow-commands -- npx vitest run
import { afterEach, expect, test, vi } from 'vitest';

const { QUORATE_CONTROL, QUORATE_ADDRESS_API_8080 } = process.env;
vi.setConfig({ testTimeout: 90_000, hookTimeout: 90_000 });

async function step(keys) {
  const headers = { 'content-type': 'application/json' };
  const body = JSON.stringify(keys);
  const response = await fetch(`${QUORATE_CONTROL}/step`, { method: 'POST', headers, body });
  if (!response.ok) throw new Error(await response.text());
}

async function heal() {
  await step({ heal: 'everything' });
  await step({ expect: { cluster: 'whole' }, within: '1m' });
}

afterEach(heal);

/** Each connection in the pool may fail once, so a test may allow several attempts. */
async function order(method, name, attempts = 1) {
  const url = `http://${QUORATE_ADDRESS_API_8080}/orders/${name}`;
  const { status } = await fetch(url, { method, signal: AbortSignal.timeout(5000) });
  return status === 503 && attempts > 1 ? order(method, name, attempts - 1) : status;
}

test('answers while the database is cut off', async () => {
  await step({ fault: 'partition', between: ['api', 'db'] });
  expect(await order('POST', 'a')).toBe(503);
});

test('reconnects after the database was killed', async () => {
  await step({ fault: 'kill', process: 'each member', host: 'db' });
  expect(await order('POST', 'b')).toBe(503);
  await heal();
  expect(await order('POST', 'b', 5)).toBe(201);
});

test('keeps an order through a power cut', async () => {
  expect(await order('POST', 'c', 5)).toBe(201);
  await step({ fault: 'power-off', host: 'db' });
  await heal();
  expect(await order('GET', 'c', 5)).toBe(200);
});
