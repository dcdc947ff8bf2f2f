/** The notice and the manual name everything that a built-in cluster changes. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import {
  CLUSTER_NAMES,
  isClusterName,
  namedClusterText,
  untunedName,
} from '../../../core/scenario/named-clusters.ts';
import { formatTuning } from '../../../report/summary/roles.ts';
import { plainFormat } from '../../../report/text/style.ts';

const TIMEOUTS = 'uses shorter timeouts';
const STALE = 'avoids stale DataNodes';

/** A new setting needs a phrase here, which must then be in all texts. */
const PHRASES: Readonly<Record<string, string>> = {
  unreachable: 'detects powered-off hosts sooner',
  'dfs.datanode.synconclose': 'syncs closed files to disk',
  'dfs.namenode.avoid.read.stale.datanode': STALE,
  'dfs.namenode.avoid.write.stale.datanode': STALE,
  'ipc.client.rpc-timeout.ms': TIMEOUTS,
  'dfs.client.socket-timeout': TIMEOUTS,
  'yarn.nm.liveness-monitor.expiry-interval-ms': TIMEOUTS,
  'yarn.am.liveness-monitor.expiry-interval-ms': TIMEOUTS,
  'yarn.resourcemanager.connect.retry-interval.ms': TIMEOUTS,
  'zookeeper.session.timeout': TIMEOUTS,
};

function leafKeys(map: object): string[] {
  return Object.entries(map).flatMap(([key, value]) =>
    typeof value === 'object' ? leafKeys(value) : key,
  );
}

test.each(CLUSTER_NAMES.filter((name) => isClusterName(untunedName(name))))(
  'the notice, the guide and the cheat sheet say what %s changes',
  (name) => {
    const tuning = namedClusterText(name).slice(namedClusterText(untunedName(name)).length);
    const phrases = leafKeys(parse(tuning)).map((key) => PHRASES[key] ?? `something about ${key}`);
    expect(new Set(phrases)).toEqual(new Set(Object.values(PHRASES)));
    const notice = formatTuning(name, plainFormat(() => undefined).style).join(' ');
    const pages = ['docs/guide.md', 'docs/cheat-sheet.md'].map((page) =>
      readFileSync(page, 'utf8'),
    );
    for (const text of [notice, ...pages])
      for (const phrase of phrases) expect(text.replace(/\s+/g, ' ')).toContain(phrase);
  },
);
