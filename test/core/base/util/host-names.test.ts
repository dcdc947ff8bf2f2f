import { expect, test } from 'vitest';
import { hostNames } from '../../../../core/base/util/host-names.ts';

test.each([
  ['a shared domain', ['a.prod.example.com', 'b.prod.example.com'], ['a', 'b']],
  ['two sites', ['a.dc1.example.com', 'a.dc2.example.com'], ['a.dc1', 'a.dc2']],
  ['a host without a domain', ['a.example.com', 'c1', '10.0.0.1'], ['a', 'c1', '10.0.0.1']],
  ['a short name that is taken', ['a.example.com', 'a'], ['a.example', 'a']],
  ['no shared domain', ['a.example.com', 'b.example.org'], ['a.example.com', 'b.example.org']],
  ['domains that only end alike', ['a.myprod.com', 'b.prod.com'], ['a.myprod', 'b.prod']],
  ['addresses', ['10.0.0.1', '11.0.0.1'], ['10.0.0.1', '11.0.0.1']],
])('hosts keep distinct display names with %s', (_, hosts, shown) => {
  expect(hosts.map(hostNames(hosts).of)).toEqual(shown);
});

test('only complete host names are shortened in a string', () => {
  const names = hostNames(['a.example.com', 'b.example.com']);
  expect(names.domain).toBe('example.com');
  expect(names.inText('a.example.com:2181, ba.example.com, a.example.com.au, b.example.com.')).toBe(
    'a:2181, ba.example.com, a.example.com.au, b.',
  );
});
