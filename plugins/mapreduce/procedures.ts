/** How an operator restarts the JobHistoryServer. */

import { type Procedure, sh } from '../../core/plugin/index.ts';
import { hadoopDaemon, plannedPort, settingsIn, TLS_SETTINGS } from '../hadoop-common/api.ts';
import { readsBack } from '../hdfs-ha/api.ts';
import { HISTORY_SERVER_FILES, mapredKeys } from './keys.ts';

const historyServer: Procedure = {
  ...hadoopDaemon('mapred', 'historyserver'),
  ...readsBack(
    (host) => ({
      role: 'JobHistoryServer',
      host,
      name: host.name,
      policy: 'mapreduce.jobhistory.http.policy',
      ports: { http: 19888, https: TLS_SETTINGS.JobHistoryServer.port },
      keysOf: (scheme) => [
        `mapreduce.jobhistory.webapp.${scheme === 'https' ? 'https.' : ''}address`,
      ],
    }),
    'mapred-site.xml',
    'core-site.xml',
  ),
  reads: settingsIn(HISTORY_SERVER_FILES, 'mapred-env.sh'),
  checks(host) {
    const port = plannedPort(
      host,
      mapredKeys['mapreduce.jobhistory.address'],
      HISTORY_SERVER_FILES,
    );
    return [{ host: host.name, run: String(sh`nc -z ${host.name} ${port ?? 0}`) }];
  },
};

export const procedures = { JobHistoryServer: historyServer };
