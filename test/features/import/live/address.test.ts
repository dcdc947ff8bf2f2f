/** The addresses that the user gives, and where connections go. Nothing is contacted. */

import { describe, expect, test } from 'vitest';
import { importCluster } from '../../../../features/import/index.ts';
import {
  credentialsFor,
  destinationOf,
  isContactable,
  parseAddresses,
  parseConnectTo,
} from '../../../../features/import/live/address.ts';

describe('addresses', () => {
  test('a connect string names several servers, and other schemes are refused without their password', () => {
    expect(
      parseAddresses('zk://a,b:2182/app,https://[::1]').map(
        ({ scheme, host, port }) => `${scheme} ${host} ${port}`,
      ),
    ).toEqual(['zk a 2181', 'zk b 2182', 'https ::1 443']);
    expect(() => parseAddresses('hdfs://me:pw@nn:8020')).toThrow('`hdfs://nn:8020`');
  });

  test.each([
    'me:2024x@nn:9870',
    'http://me:2024#x@nn',
    'http://me:2024?x@nn',
    'http://me:2024/x@nn',
    'http//me:2024@nn',
    'htp:/me:2024@nn',
    'nn:9870',
  ])('%s is refused as a URL, without its password', async (text) => {
    const error = await importCluster(text).catch((thrown) => thrown);
    expect(error).toMatchObject({ code: 'import/bad-url', message: expect.stringMatching(/nn/) });
    expect(error.message).not.toContain('2024');
  });

  test('a user may have a realm, and a gateway a path', () => {
    expect(parseAddresses('http://gate/knox/hdfs/?user.name=me@LAKE')).toMatchObject([
      { path: '/knox/hdfs', userName: 'me@LAKE' },
    ]);
  });

  test.each([
    ['NN:9870:t:1', 't:1'],
    [':9870:t:', 't:9870'],
    ['nn:::1', 'nn:1'],
    ['nn:8088:t:1', 'nn:9870'],
  ])('--connect-to %s leads to %s', (rule, to) => {
    const { host, port } = destinationOf({ scheme: 'http', host: 'nn', port: 9870 }, [
      parseConnectTo(rule),
    ]);
    expect(`${host}:${port}`).toBe(to);
  });

  test.each([
    ['nn-1.example', 9870, true],
    ['169.254.7.7', 80, false],
    ['nn/other?', 80, false],
    ['nn', 0, false],
  ])('%s:%d can be a daemon: %s', (host, port, can) => {
    expect(isContactable({ host, port })).toBe(can);
  });

  test('a password for https is not sent in the clear', () => {
    const given = parseAddresses('https://me:pw@nn:9871');
    const to = (scheme: 'http' | 'https') =>
      credentialsFor({ scheme, host: 'nn', port: 8088 }, given)?.login;
    expect([to('https'), to('http')]).toEqual(['me:pw', undefined]);
  });
});
