/** `recipes`: example programs that use ZooKeeper as applications do. */

import { definePlugin } from '../../core/plugin/index.ts';
import { configuration } from './configuration.ts';
import { events } from './events.ts';
import { ignoreLostLock } from './faults/ignore-lost-lock.ts';
import { invariants } from './invariants/index.ts';
import { messagesPerRelease } from './measures/messages-per-release.ts';
import { configReader } from './roles/configuration-centre.ts';
import { lockUser } from './roles/exclusive-lock.ts';
import { heartbeat, heartbeatMonitor } from './roles/heartbeat.ts';
import { masterCandidate } from './roles/master.ts';
import { idMaker } from './roles/naming.ts';
import { listener } from './roles/notification.ts';
import { taskMonitor, taskWorker } from './roles/progress.ts';
import { sharedReader, sharedWriter } from './roles/shared-lock.ts';

export default definePlugin({
  name: 'recipes',
  summary: 'Common ZooKeeper recipes: configuration, naming, locks, elections and more',
  version: '1.0.0',
  requires: { zookeeper: '^1' },
  configuration,
  events,
  roles: {
    'config-reader': configReader,
    'id-maker': idMaker,
    listener,
    heartbeat,
    'heartbeat-monitor': heartbeatMonitor,
    'task-worker': taskWorker,
    'task-monitor': taskMonitor,
    'master-candidate': masterCandidate,
    'lock-user': lockUser,
    'shared-reader': sharedReader,
    'shared-writer': sharedWriter,
  },
  faults: { 'recipes/ignore-lost-lock': ignoreLostLock },
  invariants,
  // The recipes keep their state in ZooKeeper.
  redundancy: { check: () => ({ holds: true, saw: '' }) },
  measures: { 'messages-per-release': messagesPerRelease },
});
