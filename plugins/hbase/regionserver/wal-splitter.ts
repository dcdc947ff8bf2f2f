/** `WALSplitter`: splits a dead server's WAL by region, into `recovered.edits` files. */

import { fileName, urlEncoded } from '../fs/layout.ts';
import type { RemoteError } from '../protocols/client-service.ts';
import type { SplitWal } from '../protocols/servers.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { remoteError } from '../server/remote-error.ts';
import { Workers } from '../server/workers.ts';
import { readEdits, type WalEntry } from './store-file.ts';

const DIGITS = 19;

export class WalSplitter {
  private readonly workers: Workers;

  constructor(private readonly server: HBaseServer) {
    this.workers = new Workers(server.read('hbase.regionserver.wal.max.splitters'));
  }

  /** @param done called when the split has finished, with the error if it failed */
  submit(wal: SplitWal, done: (error?: RemoteError) => Promise<void>): void {
    this.workers.run(async () => {
      await this.split(wal).then(
        () => done(),
        (error: unknown) => done(remoteError(error)),
      );
    });
  }

  async split({ path, flushed }: Omit<SplitWal, 'procId'>): Promise<void> {
    const { fs, log, sys } = this.server;
    if (!(await fs.exists(path))) return;
    log.info('wal.WALSplitter', `Splitting ${fs.qualify(path)}`);
    await fs.recoverLease(path);
    const all = await readEdits(fs, path);
    const unflushed = all.filter(({ seq, region }) => seq > (flushed[region] ?? 0));
    const regions = new Map(unflushed.map(({ region }): [string, WalEntry[]] => [region, []]));
    for (const entry of unflushed) regions.get(entry.region)!.push(entry);
    for (const entries of regions.values()) await this.writeRecovered(path, entries);
    const edits = unflushed.length;
    const what = `Processed ${edits} edits across ${regions.size} Regions; skipped=${all.length - edits}`;
    log.info('wal.WALSplitter', `${what}; WAL=${fs.qualify(path)}`);
    sys.observe('log-split', { path, edits, regions: regions.size });
  }

  /**
   * Writes one region's edits to a file named after their last sequence id. Two WALs can end with the same
   * edit if a failed write was retried in a new WAL. The file with more edits is then kept.
   */
  private async writeRecovered(log: string, entries: readonly WalEntry[]): Promise<void> {
    const { fs, serverName } = this.server;
    const last = entries.at(-1)!;
    const folder = `${fs.layout.table(last.table)}/${last.region}`;
    // The region may have been deleted or merged since.
    if (!(await fs.exists(folder))) return;
    const name = String(last.seq).padStart(DIGITS, '0');
    const target = `${folder}/recovered.edits/${name}`;
    const temporary = `${target}-${fileName(log)}-${urlEncoded(serverName)}.temp`;
    await fs.write(temporary, entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''));
    while (!(await fs.move(temporary, target))) {
      const isLonger = (await readEdits(fs, target)).length < entries.length;
      await fs.delete(isLonger ? target : temporary);
      if (!isLonger) return;
    }
  }
}
