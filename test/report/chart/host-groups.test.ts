/** How the hosts of a chart are arranged and folded. */

import { expect, test } from 'vitest';
import type { FaultBar, HostChart } from '../../../core/result/chart.ts';
import { formatRanges, groupByHistory } from '../../../report/chart/host-groups.ts';

const EVENT = { lane: 1, sequence: 1 };

/** A worker that serves during the given seconds of a run of 100 s. */
function worker(name: string, more: Partial<HostChart> = {}, [from, to] = [0, 100]): HostChart {
  const span = { state: 'serving', standing: 'follows', paused: false, event: EVENT } as const;
  const spans = [{ ...span, fromMs: from * 1_000, toMs: to * 1_000 }];
  return { name, dark: [], bands: [{ role: 'DataNode', spans }], ...more };
}

const workers = (prefix: string, count: number, more: Partial<HostChart> = {}) =>
  Array.from({ length: count }, (_, at) => worker(`${prefix}${at + 1}`, more));

function outline(hosts: readonly HostChart[], faults: readonly FaultBar[] = [], fromMs = 0) {
  return groupByHistory({ endMs: 100_000, hosts, faults, screens: [] }, fromMs).map(
    ({ site = '', racks, folds }) =>
      `${site} ${racks}: ${folds.map((fold) => formatRanges(fold.map(({ name }) => name))).join(' | ')}`.trim(),
  );
}

test('hosts are grouped by site and then by rack, whatever their order in the file', () => {
  const [east, west] = [{ site: 'east' }, { site: 'west' }];
  const hosts = [
    worker('a', { ...east, rack: '/r1' }),
    worker('b', { ...west, rack: '/r1' }),
    worker('c', { ...east, rack: '/r2' }),
    worker('d', { ...east, rack: '/r1' }),
  ];
  expect(outline(hosts)).toEqual(['east /r1: a | d', 'east /r2: c', 'west /r1: b']);
});

test('similar hosts are folded only in a large cluster', () => {
  expect(outline(workers('w', 6))).toEqual([': w1 | w2 | w3 | w4 | w5 | w6']);
  expect(outline(workers('w', 7))).toEqual([': w[1:7]']);
});

test('a host that had a fault, exited or started late is never folded', () => {
  const fault = { title: 'slow disk', hosts: ['w3'], fromMs: 0, toMs: 1, event: EVENT };
  const odd = [worker('ended', {}, [0, 50]), worker('late', {}, [20, 100])];
  expect(outline([...workers('w', 6), ...odd], [fault])).toEqual([
    ': w3 | ended | late | w[1:2,4:6]',
  ]);
});

test('differences during setup do not prevent folding', () => {
  expect(outline([...workers('w', 6), worker('w7', {}, [20, 100])], [], 30_000)).toEqual([
    ': w[1:7]',
  ]);
});

test('racks with only similar hosts form one group, and a different rack stays separate', () => {
  const racks = ['a', 'b', 'c', 'd'].flatMap((name) => workers(name, 3, { rack: `/${name}` }));
  expect(outline([...racks, worker('b4', { rack: '/b' }, [0, 50])])).toEqual([
    '/a,/c,/d: a[1:3], c[1:3], d[1:3]',
    '/b: b4 | b[1:3]',
  ]);
});

test.each([
  ['m1 m2 c1', 'm1, m2, c1'],
  ['w08 w09 w10 w12', 'w[08:10,12]'],
  ['r1n1.dc r1n2.dc r1n3.dc r2n1.dc', 'r1n[1:3].dc, r2n1.dc'],
  ['ash elm oak', 'ash, elm, oak'],
])('the hosts %s are formatted as %s', (names, text) => {
  expect(formatRanges(names.split(' '))).toBe(text);
});
