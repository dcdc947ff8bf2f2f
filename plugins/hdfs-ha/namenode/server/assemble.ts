/** Creates the parts of a NameNode process. Nothing is loaded or served yet. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { type DaemonProcess, RackMapping } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { isMutantOn } from '../../mutants.ts';
import { traceOf } from '../../trace.ts';
import { FSEditLog } from '../edit-log/fs-edit-log.ts';
import { createJournalSets } from '../edit-log/journals.ts';
import { HAContext } from '../ha/ha-context.ts';
import { FSImage } from '../image/fs-image.ts';
import { exposeDamageViews } from '../namesystem/damage-views.ts';
import { exposeDataNodes } from '../namesystem/datanodes-view.ts';
import { Namesystem } from '../namesystem/namesystem.ts';
import { exposePaths } from '../namesystem/path-view.ts';
import { exposeRedundancy } from '../namesystem/redundancy-view.ts';
import { readSettings } from '../namesystem/settings.ts';
import { exposeWrites } from '../namesystem/writes-view.ts';
import type { NodeConf } from '../startup/node-conf.ts';
import { NNStorage } from '../storage/nn-storage.ts';
import type { NameNodeCore } from './core.ts';
import { GroupCache } from './group-cache.ts';
import type { NameNodeParts } from './parts.ts';

export const NAMENODE_LOGGER = 'namenode.NameNode';

/** `reads: 'local'` is for tools that must not access the shared edits. */
export function createNameNodeParts(
  daemon: DaemonProcess,
  node: NodeConf,
  options: { readonly reads: 'shared' | 'local' } = { reads: 'shared' },
): NameNodeParts {
  if (node.sharedEdits !== undefined && !node.haEnabled) {
    throw ioError(
      'Invalid configuration: a shared edits dir must not be specified if HA is not enabled.',
    );
  }

  const { sys, log, rpc } = daemon;
  const storage = createStorage(daemon, node);
  const abort = createAbort(daemon, node);
  const editLog = createEditLog({ sys, log, rpc, node, abort }, storage, options.reads);
  const image = new FSImage(sys, node.conf, log, storage, editLog);
  const groups = new GroupCache(sys, node.conf);

  const namesystem = new Namesystem(sys, readSettings(node.conf), {
    log,
    haEnabled: node.haEnabled,
    editLog: () => editLog,
    state: () => context.state,
    namespaceInfo: () => storage.namespaceInfo,
    saveNamespace: (timeWindowMs, txGap) => context.saveNamespace(timeWindowMs, txGap),
    rollbackImage: {
      exists: () => storage.hasRollbackImage,
      save: () => context.saveImage('IMAGE_ROLLBACK'),
      release: () => image.releaseRollbackImages(),
    },
    rollEditLog: () => context.rollEditLog(),
    restoreFailedStorage: (isOn) => context.restoreFailedStorage(isOn),
    racks: RackMapping.of(daemon, node.conf),
    groupsOf: (user) => groups.groupsOf(user),
    forgetGroups: () => groups.clear(),
  });

  const core: NameNodeCore = { sys, log, rpc, node, image, namesystem, abort };
  const context = new HAContext(core);
  exposeViews(namesystem, context, editLog);
  exposeDamageViews(namesystem, storage);
  sys.inspectFiles?.({ directories: () => storage.usable.map(NNStorage.current), areCopies: true });
  return { core, context, namesystem, rpcServers: [], startedMs: sys.clock.wall() };
}

function createStorage(daemon: DaemonProcess, node: NodeConf): NNStorage {
  const { sys, log } = daemon;
  const storage = new NNStorage(sys, log, { images: node.nameDirs, edits: node.editsDirs });
  if (node.conf.read(hdfsKeys['dfs.namenode.name.dir.restore'])) storage.setRestoring(true);

  daemon.atExit(() => storage.unlock());
  return storage;
}

function createAbort(daemon: DaemonProcess, node: NodeConf): NameNodeCore['abort'] {
  const { sys } = daemon;
  const journalNodes = node.sharedEdits?.match(/[\w.-]+:\d+/g) ?? [];

  return (why) => {
    traceOf(sys).observe(
      'aborted',
      { why: typeof why === 'string' ? why : why.text },
      journalNodes,
    );
    sys.soon(() => daemon.terminate(1, why));
    return sys.forever();
  };
}

function createEditLog(
  { sys, log, rpc, node, abort }: Omit<NameNodeCore, 'image' | 'namesystem'>,
  storage: NNStorage,
  reads: 'shared' | 'local',
): FSEditLog {
  const onLostJournal = async (why: string): Promise<void> => {
    if (!isMutantOn(sys, 'ignore-lost-journal')) await abort(why);
  };
  const journals = createJournalSets({
    sys,
    log,
    rpc,
    node,
    terminate: onLostJournal,
    namespaceInfo: () => storage.namespaceInfo,
  });

  return new FSEditLog(sys, {
    journals: reads === 'local' ? { read: journals.local, write: journals.local } : journals,
    terminate: onLostJournal,
    beforeSegment: () => storage.restoreRemovedDirs(),
    log,
  });
}

/** Lets checks read the NameNode's state. */
function exposeViews(namesystem: Namesystem, context: HAContext, editLog: FSEditLog): void {
  const isServing = () => context.state === 'active';
  exposePaths(namesystem, isServing);
  exposeDataNodes(namesystem, isServing);
  exposeWrites(namesystem);
  exposeRedundancy(namesystem, editLog, () => context.readsEdits);
}
