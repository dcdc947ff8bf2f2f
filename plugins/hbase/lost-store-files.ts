/** An open region never looks at its store files again, so only the trace shows that a command has removed them. */

import type { PluginDefinition, TraceEvent } from '../../core/plugin/index.ts';
import { touchesFolder } from '../zookeeper/api.ts';
import { CAVEATS } from './caveats.ts';
import { layoutBelow } from './fs/layout.ts';
import { FIRST_SEQUENCE_ID } from './regionserver/store-file.ts';

/** Matches the entries of a region's directory that are not column families. */
const NO_FAMILY = /^\/(\.|recovered\.edits(\/|$))/;

interface OpenRegion {
  readonly host: string;
  readonly pid: number;
  readonly folder: string;
}

export const watchStoreFiles: NonNullable<PluginDefinition['watchCaveats']> = (on, report) => {
  const open = new Map<string, OpenRegion>();
  const hasFiles = new Map<string, boolean>();

  on('hbase/flushed', ({ data }) => hasFiles.set(String(data.region), true));
  on('hbase/region-opened', ({ host, pid, data }) => {
    if (data.root === undefined) return;
    const region = String(data.region);
    // With another parent znode, the key of hbase:meta has a suffix.
    const [encodedName] = region.split(' ');
    const folder = `${layoutBelow(String(data.root)).table(String(data.table))}/${encodedName}`;
    open.set(region, { host, pid, folder });

    // A new region that begins with edits has the files of a parent or a snapshot.
    if (!hasFiles.has(region)) hasFiles.set(region, Number(data.seq) > FIRST_SEQUENCE_ID);
  });

  const close = (region: string, { host, pid }: TraceEvent) => {
    const server = open.get(region);
    if (server?.host === host && server.pid === pid) open.delete(region);
  };
  on('hbase/region-closed', (event) => close(String(event.data.region), event));
  on('process/exited', (event) => {
    for (const region of open.keys()) close(region, event);
  });

  const checkDeletion = (event: TraceEvent) => {
    for (const [region, { folder }] of open) {
      if (hasFiles.get(region) && deletesStoreFiles(event, folder))
        report(CAVEATS.storeFileLoss, event);
    }
  };
  on('process/exited', checkDeletion);
  on('terminal/waits', checkDeletion);
};

function deletesStoreFiles({ host, deletion }: TraceEvent, regionFolder: string): boolean {
  if (!deletion) return false;

  const paths = deletion.paths.filter(
    ({ path }) => !NO_FAMILY.test(path.slice(regionFolder.length)),
  );
  return touchesFolder({ ...deletion, host, paths }, regionFolder);
}
