/** A MongoDB replica set, with the states of `init --cluster mongodb`. */

import { hostNames } from '../service.ts';
import { commonValue, joinCommand, type KnownService, starter } from './setup.ts';

export const MONGODB: KnownService = {
  program: 'Mongod',
  image: /^mongo(db-community-server)?$/,
  server: /(^|[\s/])mongod(\s|$)/,
  obstacles: {
    tls: /--tls/,
    login: /keyFile|--auth|MONGO_INITDB_ROOT/,
    sharded: /--(shard|config)svr/,
    quiet: /--logpath/,
  },
  setUp({ services, texts, projectText }) {
    const replicaSet = commonValue(texts, /(?:--replSet[ =]|replSetName: *)["']?([\w-]+)/, '');
    const port = commonValue(texts, /(?:--port[ =]|^ +port: *)(\d+)/m, '27017');
    if (!replicaSet) return 'not-replicated';
    if (port === undefined) return 'several-ports';

    const hosts = hostNames(services);
    const members = hosts.map((host, at) => ({ _id: at, host: `${host}:${port}` }));
    const initiate = `rs.initiate(${JSON.stringify({ _id: replicaSet, members })})`;
    const isInitiated = /initiate/i.test(projectText);

    const { states, standing } = starter('mongodb').Mongod!;
    const shell = `exec "$(command -v mongosh || echo mongo)" --quiet --port ${port} "$@"`;
    const evaluate = (code: string) => `Mongo --host \${{ server }} --eval '${code}'`;
    const insert =
      'db.quorate_items.insertOne({ _id: ${{ value }} }, { writeConcern: { w: "majority" } })';
    const find = 'db.quorate_items.find().readPref("nearest").readConcern("majority").toArray()';
    return {
      keys: { states, standing },
      leaderState: 'primary',
      // The shell takes about a second to start.
      workload: {
        model: 'set',
        clients: 1,
        timeout: '20s',
        'catch-up': '5s',
        allow: ['stale-reads'],
        operations: {
          add: { run: evaluate(insert), failed: { text: ['not primary', 'not master'] } },
          read: { run: evaluate(`print(JSON.stringify(${find}.map((item) => item._id)))`) },
        },
      },
      clients: { Mongo: { entrypoint: joinCommand(['sh', '-c', shell, 'mongo']) } },
      forming: isInitiated ? [] : [`Mongo --host ${hosts[0]} --eval '${initiate}'`],
      remark: isInitiated ? undefined : 'initiated',
    };
  },
};
