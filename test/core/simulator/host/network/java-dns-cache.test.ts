import { expect, test } from 'vitest';
import { JavaDnsCache } from '../../../../../core/simulator/host/network/java-dns-cache.ts';

const FILES: Readonly<Record<string, string>> = {
  '/extra': '#networkaddress.cache.ttl=1\nnetworkaddress.cache.ttl = 5\n',
  '/jdk8/jre/lib/security/java.security': 'networkaddress.cache.negative.ttl=2\n',
};

/** A cache that has looked up `m1` at second 0. Tests change `world` afterwards. */
function primedCache(options: string, javaHome: string, address: string | undefined) {
  const world = { seconds: 0, address, staleHits: [] as string[] };
  const cache = new JavaDnsCache(
    { options: options.split(' '), javaHome, readText: (path) => FILES[path] },
    () => world.address,
    () => world.seconds * 1_000,
    (name) => world.staleHits.push(name),
  );
  cache.lookUp('m1');
  return { cache, world };
}

/** Seconds until the cache returns a new address, or Infinity if not within 100. */
function cachedSeconds(options: string, javaHome: string, address: string | undefined): number {
  const { cache, world } = primedCache(options, javaHome, address);
  world.address = '10.0.0.2';
  for (; world.seconds < 100; world.seconds++)
    if (cache.lookUp('m1') === world.address) return world.seconds;
  return Infinity;
}

test.each([
  ['is stale if the name no longer resolves', '', '10.0.0.1', undefined, ['m1']],
  ['is not stale if the name still resolves', '', '10.0.0.1', '10.0.0.1', []],
  ['is not stale if the name never resolved', '', undefined, undefined, []],
  ['is not stale if it never expires', '-Dsun.net.inetaddr.ttl=-1', '10.0.0.1', undefined, []],
])('a DNS cache hit %s', (_, options, before, after, staleHits) => {
  const { cache, world } = primedCache(options, '/jdk', before);
  world.address = after;
  expect(cache.lookUp('m1')).toBe(before);
  expect(world.staleHits).toEqual(staleHits);
});

test.each([
  ['', '/jdk', 30, 10],
  ['-Dnetworkaddress.cache.ttl=5', '/jdk', 30, 10],
  ['-Dsun.net.inetaddr.ttl=0 -Dsun.net.inetaddr.negative.ttl=0', '/jdk', 0, 10],
  ['-Dsun.net.inetaddr.ttl=-1', '/jdk', Infinity, 10],
  ['-Djava.security.manager', '/jdk', Infinity, 10],
  ['-Djava.security.properties=/extra -Dsun.net.inetaddr.ttl=60', '/jdk', 5, 10],
  ['-Djava.security.properties==/extra -Dsun.net.inetaddr.negative.ttl=3', '/jdk', 5, 3],
  ['', '/jdk8', 30, 2],
])(
  'with "%s" in %s, a JVM caches hits for %d s and misses for %d s',
  (options, home, hit, miss) => {
    expect(cachedSeconds(options, home, '10.0.0.1')).toBe(hit);
    expect(cachedSeconds(options, home, undefined)).toBe(miss);
  },
);
