/** Keeps the latest output of each host's members, for whoever looks into a live run. */

import { hostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import type { LogPage } from '../../live/control/live-members.ts';
import type { OutputSource } from '../output/output.ts';

/** A log keeps at least this much. It is trimmed when it has twice as much. */
const KEPT_CHARACTERS = 1_000_000;

interface Log {
  readonly lines: string[];
  droppedLines: number;
  characters: number;
}

export class RecentLogs {
  private readonly logs = new Map<string, Log>();

  constructor(private readonly cluster: ClusterModel) {}

  /** A host without roles has the output of all its processes, such as a job's. */
  append({ host, program }: OutputSource, lines: readonly string[]): void {
    const { roles } = hostPlan(this.cluster, host);
    if (roles.length > 0 && !roles.includes(program)) return;

    const log = this.logOf(host);
    for (const line of lines) {
      log.lines.push(line);
      log.characters += line.length + 1;
    }
    if (log.characters > 2 * KEPT_CHARACTERS) trim(log);
  }

  read(host: string, from: number): LogPage {
    const { lines, droppedLines } = this.logOf(host);
    return {
      lines: lines.slice(Math.max(0, from - droppedLines)),
      next: droppedLines + lines.length,
    };
  }

  private logOf(host: string): Log {
    return this.logs.getOrInsertComputed(host, () => ({
      lines: [],
      droppedLines: 0,
      characters: 0,
    }));
  }
}

function trim(log: Log): void {
  let count = 0;
  while (log.characters - log.lines[count]!.length > KEPT_CHARACTERS)
    log.characters -= log.lines[count++]!.length + 1;
  log.lines.splice(0, count);
  log.droppedLines += count;
}
