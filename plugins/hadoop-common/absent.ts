/** Files of `bin` and `sbin` of Hadoop 3.3.6 that are refused as not modelled. docs/evidence/fidelity/hdfs.md lists them. */

import type { AbsentScripts } from './scripts/absent-scripts.ts';

export const ABSENT_SCRIPTS: AbsentScripts = {
  'bin/container-executor': '',
  'bin/oom-listener': '',
  'bin/test-container-executor': '',
  'sbin/httpfs.sh': 'the NameNodes serve WebHDFS',
  'sbin/kms.sh': '',
  'sbin/start-secure-dns.sh': 'use `hdfs --workers --daemon start datanode`',
  'sbin/stop-secure-dns.sh': 'use `hdfs --workers --daemon stop datanode`',
};
