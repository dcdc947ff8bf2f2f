/**
 * `/metrics` of a leader with `PrometheusMetricsProvider`, beside the names and types that Apache's 3.8.0
 * showed there, without those of its JVM.
 */

import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { play } from '../../support/play.ts';

const RECORDED = readFileSync(new URL('./metrics/prometheus.txt', import.meta.url), 'utf8');

test('a server serves Prometheus metrics on a separate port', async () => {
  const provider = 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';
  const played = await play({
    cluster: {
      extends: 'clusters/zk-ensemble/cluster.yaml',
      conf: { 'zoo.cfg': { 'metricsProvider.className': provider } },
    },
    timeline: [
      { host: 'm1', run: 'zkCli.sh create /a b' },
      {
        host: 'leader QuorumPeerMain',
        run: 'curl -s localhost:7000/metrics > page; grep "^# TYPE" page | sort',
        expect: { stdout: RECORDED },
      },
      {
        host: 'leader QuorumPeerMain',
        run: 'grep "^synced_followers\\|^write_per_namespace_count.*a\\|^commit_count" page | sort',
        expect: 'commit_count 2.0\nsynced_followers 2.0\nwrite_per_namespace_count{key="a",} 1.0',
      },
      { host: 'm1', run: 'curl -si localhost:7000/ | head -1', expect: 'HTTP/1.1 404 Not Found' },
    ],
  });
  played.expectPassed();
});
