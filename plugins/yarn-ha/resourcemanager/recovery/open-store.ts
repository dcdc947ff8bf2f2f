/** `RMStateStoreFactory`: the state store that the configuration asks for. */

import { recordRefusal } from '../../../../core/plugin/internal.ts';
import { JAVA } from '../../../../core/stdlib/java/index.ts';
import { type HadoopProcess, JavaException } from '../../../hadoop-common/api.ts';
import { yarnKeys } from '../../keys/index.ts';
import { FileSystemBackend } from './file-system-backend.ts';
import { MemoryBackend } from './memory-backend.ts';
import type { StateBackend } from './state-backend.ts';
import { ZkBackend } from './zk-backend.ts';

const PACKAGE = 'org.apache.hadoop.yarn.server.resourcemanager.recovery.';

/** Without recovery nothing is stored. @throws JavaException for an unknown class */
export function openBackend(process: HadoopProcess, owner: string): StateBackend {
  const { conf, log, sys } = process;
  const name = conf.read(yarnKeys['yarn.resourcemanager.recovery.enabled'])
    ? conf.read(yarnKeys['yarn.resourcemanager.store.class'])
    : `${PACKAGE}NullRMStateStore`;
  log.info('recovery.RMStateStoreFactory', `Using RMStateStore implementation - class ${name}`);

  switch (name) {
    case `${PACKAGE}ZKRMStateStore`:
      return new ZkBackend(process, owner);
    case `${PACKAGE}FileSystemRMStateStore`:
      return new FileSystemBackend(process);
    case `${PACKAGE}MemoryRMStateStore`:
    case `${PACKAGE}NullRMStateStore`:
      return new MemoryBackend();
    case `${PACKAGE}LeveldbRMStateStore`:
      throw new JavaException(JAVA.unsupported, recordRefusal(sys, 'ResourceManager', name));
    default: {
      const cause = `java.lang.ClassNotFoundException: Class ${name} not found`;
      throw new JavaException('java.lang.RuntimeException', cause);
    }
  }
}
