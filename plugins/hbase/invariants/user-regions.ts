/** Finds the users' regions that a new installation lacks, although nobody has given them up. */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import { coversFile, type Deletion } from '../../zookeeper/api.ts';
import { layoutBelow } from '../fs/layout.ts';
import { OpenRegions } from '../measures/open-regions.ts';
import type { EventOf } from '../trace.ts';

interface UserRegion {
  readonly table: string;
  readonly folder: string;
}

export class UserRegions {
  private readonly open = new OpenRegions();
  /** The regions that must survive, by name. */
  private readonly wanted = new Map<string, UserRegion>();

  /** Takes the events of `OpenRegions.kinds`. */
  follow(event: TraceEvent): void {
    OpenRegions.on[event.kind]?.(this.open, event);
    if (event.kind === 'hbase/region-opened') this.opened(event as EventOf<'region-opened'>);
  }

  private opened({ data }: EventOf<'region-opened'>): void {
    if (data.root === undefined) return;
    const region = String(data.region);
    const table = String(data.table);
    const folder = `${layoutBelow(String(data.root)).table(table)}/${region}`;
    if (!table.startsWith('hbase:')) this.wanted.set(region, { table, folder });
  }

  acceptLoss(): void {
    this.wanted.clear();
  }

  /** Returns each region only once. */
  takeLeftBehind(): UserRegion[] {
    const left = [...this.wanted].filter(([name]) => this.open.isRetired(name));
    for (const [name] of left) this.wanted.delete(name);
    return left.map(([, region]) => region);
  }

  forgetDeleted(deletion: Deletion): void {
    // A move is reported as a deletion of its source, but whoever moves data means to keep it.
    if (deletion.command.split(' ').includes('-mv')) return;
    for (const [name, { folder }] of this.wanted)
      if (coversFile(deletion, folder)) this.wanted.delete(name);
  }
}
