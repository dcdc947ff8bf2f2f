/** Applies a power failure to the names and files of one disk, and says what it has lost. */

import type { DiskLimit, FileLoss, UndoneChange } from '../../../../core/result/result.ts';
import type { FileSystemRules } from '../../../../core/scenario/cluster-model.ts';
import { survivorDraw } from '../../../../core/simulator/host/disk/volatile-file.ts';
import type { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import type { CutOutcome } from '../protocol.ts';
import { PAGE_BYTES } from './extents.ts';
import type { Inode } from './inode.ts';
import type { Journal } from './journal.ts';
import { inodesOf, type NameChange, type Place, withPrerequisites } from './name-change.ts';
import { joinName, type NameTree } from './name-tree.ts';
import type { FileCut, StoredFile } from './stored-file.ts';
import type { Survival } from './surviving-writes.ts';

/** Without `torn`, as little as possible survives. Failures with it take turns between a fixed outcome and a drawn one. */
export type Damage = 'plain' | 'fixed-tear' | 'drawn-tear';

export interface PowerFailureParts {
  /** Undefined for the rules of the simulated disk. */
  readonly fileSystem: FileSystemRules | undefined;
  readonly names: NameTree;
  readonly journal: Journal;
  readonly dirtyFiles: ReadonlySet<StoredFile>;
  readonly random: RandomStream;
  /** Runs `work`, and accounts for the space that it takes or gives back. */
  charging<T>(inode: Inode, work: () => T): T;
  /** Called for an inode that has a name after a change of it was undone. */
  onNamed(inode: Inode): void;
}

/** What the kernel has cached, and is no longer true. */
export interface StaleCache {
  readonly changed: readonly Inode[];
  readonly changedNames: readonly Place[];
}

type Paths = ReadonlyMap<Inode, string>;

export class PowerFailure {
  private readonly draw = (max: number) => this.parts.random.int(0, max);

  constructor(
    private readonly parts: PowerFailureParts,
    private readonly damage: Damage,
  ) {}

  /** The files must have been written back as far as they were due. */
  strike(): CutOutcome & StaleCache {
    const { fileSystem, names, journal } = this.parts;
    const pathsBefore = names.paths();
    const limits = this.limitsMet();

    const lostChanges = [...this.pickLostChanges()];
    for (const change of lostChanges.toReversed()) names.undo(change);
    for (const inode of lostChanges.flatMap(inodesOf))
      if (inode.links > 0) this.parts.onNamed(inode);
    const paths = new Map([...pathsBefore, ...names.paths()]);
    const undone = lostChanges.map((change) => this.describeChange(change, paths)).reverse();

    const newestFirst = [...paths].sort(([a], [b]) => Number(b.modifiedNs - a.modifiedNs));
    const cuts = newestFirst
      .filter(([inode]) => inode.file)
      .map(([inode, path]) => ({ inode, path, ...this.cutFile(inode) }));
    journal.reset();

    const changedNames = lostChanges.flatMap(({ entries }) => entries.map(({ place }) => place));
    const losses = cuts
      .filter(({ lostBytes }) => lostBytes > 0)
      .map((cut) => this.describeLoss(cut));
    const tears = cuts.flatMap(({ path, tear }) => (tear ? { file: path, outcome: tear } : []));
    return {
      losses,
      tears,
      ...(tears.length > 0 && losses.length === 0 && { hasKeptAll: true }),
      ...(fileSystem && { fileSystem }),
      ...(undone.length > 0 && { undone }),
      ...(limits.length > 0 && { limits }),
      changedNames,
      changed: [
        ...cuts.filter((cut) => cut.lostBytes > 0 || cut.isResized).map(({ inode }) => inode),
        ...lostChanges.flatMap(inodesOf),
        ...changedNames.map(({ directory }) => directory),
      ],
    };
  }

  private limitsMet(): DiskLimit[] {
    const { fileSystem, journal, dirtyFiles } = this.parts;
    const isMet: Record<DiskLimit, boolean> = {
      'names-survive': !fileSystem && journal.hasUnsyncedDirectory({ isCommitted: false }),
      'kept-by-ext4': fileSystem === 'ext4' && journal.hasUnsyncedDirectory({ isCommitted: true }),
      'early-write-back': [...dirtyFiles].some((file) => file.wasWrittenBackEarly),
      // The server is only told to write everything back.
      'relies-on-syncfs': false,
    };
    return (Object.keys(isMet) as DiskLimit[]).filter((limit) => isMet[limit]);
  }

  /** Decides how far the journal has come, and returns the changes after that. */
  private pickLostChanges(): readonly NameChange[] {
    const { fileSystem, journal } = this.parts;
    if (!fileSystem) return [];
    if (this.damage === 'plain') return journal.pending;

    const isDrawn = this.damage === 'drawn-tear';
    if (fileSystem === 'posix') {
      journal.keep(withPrerequisites(journal.pending, () => !isDrawn || this.draw(1) === 0));
    } else {
      const commitUs = isDrawn ? this.drawCommitUs() : journal.stamp();
      if (commitUs > journal.committedUs) journal.commit(commitUs);
    }
    return journal.pending;
  }

  /** Half the time the commit is complete, since appended data can only tear then. */
  private drawCommitUs(): number {
    const { journal, dirtyFiles, random } = this.parts;
    if (this.draw(1) === 0) return journal.stamp();

    const timesUs = [
      journal.committedUs,
      ...journal.pending.map(({ atUs }) => atUs),
      ...[...dirtyFiles].flatMap((file) => file.unsyncedTimesUs),
    ];
    return random.pick(timesUs.filter((timeUs) => timeUs >= journal.committedUs));
  }

  private cutFile(inode: Inode): FileCut & { isResized: boolean; isKeptByExt4: boolean } {
    const { fileSystem, journal } = this.parts;
    const file = inode.file!;
    const sizeBefore = file.size;
    const isKeptByExt4 = fileSystem === 'posix' && file.isSafeOnExt4(journal.committedUs);

    const cut = this.parts.charging(inode, () => this.loseWrites(file));
    return { ...cut, isResized: file.size !== sizeBefore, isKeptByExt4 };
  }

  private loseWrites(file: StoredFile): FileCut {
    const { fileSystem, random } = this.parts;
    const tears = this.damage !== 'plain';
    const halvesRecord = this.damage === 'fixed-tear' && file.endsWithShortAppend();
    if (fileSystem && !halvesRecord) return file.cutByPages(this.survivalOf(file));
    return file.cut(survivorDraw(random, { isIsolated: true, tears }), 0, tears);
  }

  private survivalOf(file: StoredFile): Survival {
    const { fileSystem, journal, random } = this.parts;
    const { damage } = this;
    const choice = ({ plain: 'least', 'fixed-tear': 'disorder', 'drawn-tear': this.draw } as const)[
      damage
    ];
    if (fileSystem === 'ext4')
      return { committedUs: journal.committedUs, ordersAppends: true, choice };

    // Under POSIX, each file has its own journal, as it were.
    const { syncedUs, unsyncedTimesUs } = file;
    const timesUs = [syncedUs, ...unsyncedTimesUs.filter((timeUs) => timeUs > syncedUs)];
    const isDrawn = damage === 'drawn-tear' && this.draw(1) === 0;
    const latestUs = damage === 'plain' ? syncedUs : timesUs.at(-1)!;
    return { committedUs: isDrawn ? random.pick(timesUs) : latestUs, ordersAppends: false, choice };
  }

  private describeLoss(cut: FileCut & { path: string; isKeptByExt4: boolean }): FileLoss {
    const { path, lostBytes, lostPages, isKeptByExt4 } = cut;
    if (!this.parts.fileSystem) return { path, lostBytes };

    const pages = lostPages.map(({ start, end }) => ({
      first: start / PAGE_BYTES,
      last: end / PAGE_BYTES - 1,
    }));
    return { path, lostBytes, pages, ...(isKeptByExt4 && { isKeptByExt4 }) };
  }

  private describeChange({ kind, atUs, entries }: NameChange, paths: Paths): UndoneChange {
    // A directory that was both created and removed has no path, before the failure or after it.
    const [path, newPath] = entries.map(({ place: { directory, name } }) =>
      joinName(paths.get(directory) ?? '…', name),
    );
    const isKeptByExt4 = atUs <= this.parts.journal.committedUs;
    return {
      kind,
      path: path!,
      ...(newPath && { newPath }),
      ...(isKeptByExt4 && { isKeptByExt4 }),
    };
  }
}
