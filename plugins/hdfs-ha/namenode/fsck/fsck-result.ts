/** `NamenodeFsck.Result`: the counters and report of `fsck`, for either replicated or erasure-coded blocks. */

import type { System } from '../../../../core/plugin/index.ts';
import { assumeLaterValues } from '../../../../core/plugin/internal.ts';
import { floatText } from '../../../../core/stdlib/java/index.ts';
import { isHadoop2, isHadoopSince, linesSince } from '../../../hadoop-common/api.ts';

const STARS = `  ${'*'.repeat(32)}`;

/** The labels of the report, which differ for replicated and erasure-coded blocks. */
export const REPLICATED = {
  title: 'Replicated Blocks:',
  blocks: 'block',
  damaged: 'BLOCKS',
  unreadable: "UNDER MIN REPL'D BLOCKS",
  minimal: 'Minimally replicated blocks:\t',
  over: 'Over-replicated blocks:\t',
  under: 'Under-replicated blocks:\t',
  misplaced: 'Mis-replicated blocks:\t\t',
  average: 'Average block replication:\t',
  replicas: 'Missing replicas:\t\t',
};

export const ERASURE_CODED: typeof REPLICATED = {
  title: 'Erasure Coded Block Groups:',
  blocks: 'block group',
  damaged: 'BLOCK GROUPS',
  unreadable: 'UNRECOVERABLE BLOCK GROUPS',
  minimal: 'Minimally erasure-coded block groups:\t',
  over: 'Over-erasure-coded block groups:\t',
  under: 'Under-erasure-coded block groups:\t',
  misplaced: 'Unsatisfactory placement block groups:\t',
  average: 'Average block group size:\t',
  replicas: 'Missing internal blocks:\t',
};

export class FsckResult {
  files = 0;
  size = 0;
  blocks = 0;
  /** The number of blocks under construction, which are not checked. */
  unfinishedBlocks = 0;
  openFiles = 0;
  openSize = 0;
  openBlocks = 0;
  replicas = 0;
  expectedReplicas = 0;
  minReplicated = 0;
  underReplicated = 0;
  overReplicated = 0;
  misReplicated = 0;
  missingReplicas = 0;
  missingBlocks = 0;
  missingSize = 0;
  corruptBlocks = 0;
  corruptSize = 0;
  corruptFiles = 0;
  queuedForReplication = 0;
  /** The replicas on DataNodes that are out of service, by their names in the report. */
  readonly outOfService = {
    Decommissioned: 0,
    Decommissioning: 0,
    EnteringMaintenance: 0,
    InMaintenance: 0,
  };

  constructor(
    private readonly sys: System,
    private readonly words: typeof REPLICATED,
    private readonly minReplication: number,
  ) {}

  get isHealthy(): boolean {
    return this.missingBlocks === 0 && this.corruptBlocks === 0;
  }

  /** @param defaultReplication only for replicated blocks */
  report(defaultReplication?: number): string {
    const lines = [
      this.words.title,
      this.totalSize(),
      ` Total files:\t${this.files}${this.openFilesRemark()}`,
      ...this.blockLines(defaultReplication),
    ];
    return `${lines.join('\n')}\n`;
  }

  /** Hadoop 2 has a single section, which includes the directories. */
  hadoop2Lines(dirs: number, defaultReplication: number): string[] {
    return [
      this.totalSize(),
      ` Total dirs:\t${dirs}`,
      ` Total files:\t${this.files}`,
      ` Total symlinks:\t\t0${this.openFilesRemark()}`,
      ...this.blockLines(defaultReplication),
    ];
  }

  /** For Hadoop 2, a block without replicas is also corrupt. */
  private get reportedCorruptBlocks(): number {
    return this.corruptBlocks + (isHadoop2(this.sys) ? this.missingBlocks : 0);
  }

  private blockLines(defaultReplication: number | undefined): string[] {
    const { sys, words, blocks, replicas, missingReplicas, expectedReplicas } = this;
    const average = blocks > 0 ? Math.fround(replicas) / Math.fround(blocks) : 0;
    const missing = expectedReplicas > 0 ? ` ${share(missingReplicas, expectedReplicas)}` : '';
    const outOfService = Object.entries(this.outOfService).flatMap(([state, count]) =>
      count > 0 ? ` ${state}Replicas:\t${count}` : [],
    );

    const showsOutOfService = outOfService.length > 0 && this.hasValuesOf('2.8');
    // The summary of Hadoop 2 keeps its own layout, even in a vendor's build.
    const showsQueue = !isHadoop2(sys) && this.hasValuesOf('3.3');

    return [
      this.totalBlocks(),
      ...this.damage(),
      ` ${words.minimal}${this.of(this.minReplicated)}`,
      ` ${words.over}${this.of(this.overReplicated)}`,
      ` ${words.under}${this.of(this.underReplicated)}`,
      ` ${words.misplaced}${this.of(this.misReplicated)}`,
      ...(defaultReplication === undefined
        ? []
        : [` Default replication factor:\t${defaultReplication}`]),
      ` ${words.average}${floatText(average)}`,
      ...linesSince(sys, '3.0', ` Missing ${words.blocks}s:\t\t${this.missingBlocks}`),
      ` Corrupt ${words.blocks}s:\t\t${this.reportedCorruptBlocks}`,
      ` ${words.replicas}${missingReplicas}${missing}`,
      ...(showsOutOfService ? outOfService : []),
      ...(showsQueue ? [` Blocks queued for replication:\t${this.queuedForReplication}`] : []),
    ];
  }

  /** Not `printsLaterValue`, which would ask who started the NameNode instead of the command. */
  private hasValuesOf(release: string): boolean {
    return isHadoopSince(this.sys, release) || assumeLaterValues(this.sys, 'fsck');
  }

  private totalSize(): string {
    const open = this.openSize > 0 ? ` (Total open files size: ${this.openSize} B)` : '';
    return ` Total size:\t${this.size} B${open}`;
  }

  private openFilesRemark(): string {
    return this.openFiles > 0 ? ` (Files currently being written: ${this.openFiles})` : '';
  }

  private totalBlocks(): string {
    const { openBlocks, blocks, words } = this;
    const name = words.blocks;
    const average = blocks > 0 ? ` (avg. ${name} size ${Math.floor(this.size / blocks)} B)` : '';
    const open = openBlocks > 0 ? ` (Total open file ${name}s (not validated): ${openBlocks})` : '';
    return ` Total ${name}s (validated):\t${blocks}${average}${open}`;
  }

  private damage(): string[] {
    const { sys, words } = this;
    const under = this.blocks - this.minReplicated - this.unfinishedBlocks;
    if (this.corruptFiles === 0 && under === 0) return [];

    const lines = [STARS];
    if (under > 0) {
      lines.push(`  ${words.unreadable}:\t${this.of(under)}`);
      const minimum = isHadoopSince(sys, '3.1')
        ? 'MINIMAL BLOCK REPLICATION'
        : 'dfs.namenode.replication.min';
      if (words === REPLICATED) lines.push(`  ${minimum}:\t${this.minReplication}`);
    }
    if (this.corruptFiles > 0) {
      lines.push(`  CORRUPT FILES:\t${this.corruptFiles}`);
      if (this.missingSize > 0) {
        lines.push(`  MISSING ${words.damaged}:\t${this.missingBlocks}`);
        lines.push(`  MISSING SIZE:\t\t${this.missingSize} B`);
      }
      if (this.reportedCorruptBlocks > 0) {
        lines.push(`  CORRUPT ${words.damaged}: \t${this.reportedCorruptBlocks}`);
        lines.push(...linesSince(sys, '3.0', `  CORRUPT SIZE:\t\t${this.corruptSize} B`));
      }
    }

    return [...lines, STARS];
  }

  private of(count: number): string {
    return this.blocks > 0 ? `${count} ${share(count, this.blocks)}` : String(count);
  }
}

/** Formats a percentage: `(9.090909 %)`. */
function share(part: number, whole: number): string {
  return `(${floatText(Math.fround(part * 100) / Math.fround(whole))} %)`;
}
