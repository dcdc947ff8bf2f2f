/** etcd, with the states and workload of `init --cluster etcd`. */

import { commonValue, type KnownService, starter } from './setup.ts';

export const ETCD: KnownService = {
  program: 'Etcd',
  image: /^etcd$/,
  server: /(^|[\s/])etcd(?! (gateway|grpc-proxy))(\s|$)/,
  obstacles: {
    tls: /https:/,
    login: /ETCD_ROOT_PASSWORD/,
    quiet: /log.level\W+(warn|error)|log.outputs/i,
  },
  setUp({ texts }) {
    const port = commonValue(texts, /listen.client.urls\W+http:\/\/\S*?:(\d+)/i, '2379');
    if (port === undefined) return 'several-ports';

    const { states, standing, workload } = starter('etcd').Etcd!;
    const env = { ETCDCTL_API: '3' };
    return {
      keys: { states, standing },
      leaderState: 'leader',
      workload: JSON.parse(JSON.stringify(workload).replaceAll(':2379', `:${port}`)),
      clients: {
        Etcdctl: { entrypoint: 'etcdctl', env },
        Get: { entrypoint: 'etcdctl get --print-value-only', env },
      },
    };
  },
};
