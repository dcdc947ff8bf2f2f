/** `hdfs secondarynamenode`: makes checkpoints for a NameNode without high availability. */

import { ioError } from '../../../core/stdlib/java/index.ts';
import { daemon, plannedKeys, plannedPort, portIn } from '../../hadoop-common/api.ts';
import { HDFS_FILES, hdfsKeys } from '../keys/index.ts';
import { readNodeConf } from '../namenode/startup/node-conf.ts';
import { isHAEnabled, isLocalToHost, plannedHostMatcher } from '../nameservices.ts';
import { Checkpointer, SECONDARY_LOGGER } from './checkpointer.ts';
import { secondaryNameserviceId } from './nameservice.ts';
import { startSecondaryWeb } from './web.ts';

const ADDRESS = hdfsKeys['dfs.namenode.secondary.http-address'];

export const secondaryNameNode = daemon({
  name: 'SecondaryNameNode',
  command: 'hdfs secondarynamenode',
  logger: SECONDARY_LOGGER,
  sites: HDFS_FILES,
  summary: 'writes checkpoints for a NameNode that has no standby',
  states: ['checkpointing'],
  startup: { minMs: 900, maxMs: 1_400 },
  webPort(host) {
    const keys = plannedKeys(host, HDFS_FILES);
    const id = secondaryNameserviceId(keys, plannedHostMatcher(host));
    const own = id === undefined ? undefined : keys.get(`${ADDRESS.name}.${id}`);
    return own === undefined ? plannedPort(host, ADDRESS, HDFS_FILES) : portIn(own);
  },
  login: ({ conf }) => [
    conf.read(hdfsKeys['dfs.secondary.namenode.keytab.file']),
    conf.read(hdfsKeys['dfs.secondary.namenode.kerberos.principal']),
  ],
  async start(process) {
    const { sys, conf, log } = process;
    const nameserviceId = secondaryNameserviceId(conf, isLocalToHost(sys));
    if (isHAEnabled(conf, nameserviceId)) {
      throw ioError(
        'Cannot use SecondaryNameNode in an HA cluster. The Standby Namenode will perform checkpointing.',
      );
    }

    if (nameserviceId !== undefined) conf.set('dfs.nameservice.id', nameserviceId);
    const checkpointer = new Checkpointer(process, readNodeConf(sys, conf));
    await checkpointer.open();
    startSecondaryWeb(process, nameserviceId);
    log.info(SECONDARY_LOGGER, 'Web server init done');
    sys.state('checkpointing');
    void checkpointer.run();
    return checkpointer;
  },
  failed: ({ log }, why) => log.error(SECONDARY_LOGGER, 'Failed to start secondary namenode', why),
});
