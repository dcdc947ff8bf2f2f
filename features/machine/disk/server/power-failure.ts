/** Applies a power failure to the names and files of one disk, and says what it has lost. */

import { uniqueBy } from '../../../../core/base/util/lists.ts';
import type {
  DiskLimit,
  FileLoss,
  FileSystemRules,
  UndoneChange,
} from '../../../../core/result/result.ts';
import type { DeviceFaults } from '../../../../core/simulator/host/disk/faults.ts';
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
  readonly reliesOnSyncfs: boolean;
  readonly faults: DeviceFaults;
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

interface NamedCut extends FileCut {
  readonly inode: Inode;
  readonly path: string;
  /** Negative if the file has become shorter. */
  readonly grownBytes: number;
  readonly isKeptByExt4: boolean;
  readonly hasFailedSync: boolean;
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
    const { fileSystem, names, journal, dirtyFiles } = this.parts;
    const pathsBefore = names.paths();
    const limits = this.limitsMet();
    const wasAtRisk = journal.pending.length > 0 || dirtyFiles.size > 0;

    const lostChanges = this.undoNames();
    const paths = new Map([...pathsBefore, ...names.paths()]);
    const undoneNames = lostChanges.map((change) => this.describeChange(change, paths));

    const newestFirst = [...paths].sort(([a], [b]) => Number(b.modifiedNs - a.modifiedNs));
    const cuts = newestFirst
      .filter(([inode]) => inode.file)
      .map(([inode, path]) => this.cutFile(inode, path));
    journal.reset();

    // A file that has replaced another may have lost both its data and its name to that one.
    const damaged = uniqueBy(
      cuts.filter(({ lostBytes }) => lostBytes > 0),
      ({ path }) => path,
    );
    const undone = [...undoneNames, ...(fileSystem ? cuts.flatMap(undoneTruncation) : [])];
    const hasKeptAll = this.damage !== 'plain' && wasAtRisk && damaged.length + undone.length === 0;

    return {
      losses: damaged.map((cut) => this.describeLoss(cut)),
      tears: cuts.flatMap(({ path, tear }) => (tear ? { file: path, outcome: tear } : [])),
      ...(fileSystem && { fileSystem }),
      ...(undone.length > 0 && { undone }),
      ...(limits.length > 0 && { limits }),
      ...(hasKeptAll && { hasKeptAll }),
      ...staleCacheAfter(lostChanges, cuts),
    };
  }

  /** Returns the changes that are lost, the latest first. */
  private undoNames(): NameChange[] {
    const lostChanges = this.pickLostChanges().toReversed();
    for (const change of lostChanges) this.parts.names.undo(change);
    for (const inode of lostChanges.flatMap(inodesOf))
      if (inode.links > 0) this.parts.onNamed(inode);
    return lostChanges;
  }

  private limitsMet(): DiskLimit[] {
    const { fileSystem, journal, dirtyFiles } = this.parts;
    const isMet: Record<DiskLimit, boolean> = {
      'names-survive': !fileSystem && journal.hasUnsyncedDirectory({ isCommitted: false }),
      'kept-by-ext4': fileSystem === 'ext4' && journal.hasUnsyncedDirectory({ isCommitted: true }),
      'early-write-back': [...dirtyFiles].some((file) => file.wasWrittenBackEarly),
      'relies-on-syncfs': this.parts.reliesOnSyncfs,
      'no-rename': this.parts.faults.isWaitingForRename,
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

  private cutFile(inode: Inode, path: string): NamedCut {
    const { fileSystem, journal } = this.parts;
    const file = inode.file!;
    const { size: sizeBefore, hasFailedSync } = file;
    const isKeptByExt4 = fileSystem === 'posix' && file.isSafeOnExt4(journal.committedUs);

    const cut = this.parts.charging(inode, () => this.loseWrites(file));
    return { ...cut, inode, path, grownBytes: file.size - sizeBefore, isKeptByExt4, hasFailedSync };
  }

  private loseWrites(file: StoredFile): FileCut {
    const { fileSystem, random } = this.parts;
    const tears = this.damage !== 'plain';
    const halvesRecord = this.damage === 'fixed-tear' && file.endsWithShortAppend();
    if (fileSystem && !halvesRecord) return file.cutByPages(this.survivalOf(file));
    return file.cut(survivorDraw(random, { keepsNone: true, tears }), 0, tears);
  }

  private survivalOf(file: StoredFile): Survival {
    const { fileSystem, journal, random } = this.parts;
    const { damage } = this;
    const choice = ({ plain: 'least', 'fixed-tear': 'disorder', 'drawn-tear': this.draw } as const)[
      damage
    ];
    if (fileSystem === 'ext4') return { committedUs: journal.committedUs, fileSystem, choice };

    // Under POSIX, each file has its own journal, as it were.
    const { syncedUs, unsyncedTimesUs } = file;
    const timesUs = [syncedUs, ...unsyncedTimesUs.filter((timeUs) => timeUs > syncedUs)];
    const isDrawn = damage === 'drawn-tear' && this.draw(1) === 0;
    const latestUs = damage === 'plain' ? syncedUs : timesUs.at(-1)!;
    return { committedUs: isDrawn ? random.pick(timesUs) : latestUs, fileSystem: 'posix', choice };
  }

  private describeLoss(cut: NamedCut): FileLoss {
    const { path, lostBytes, lostPages, isKeptByExt4, hasFailedSync } = cut;
    if (!this.parts.fileSystem) return { path, lostBytes };

    const pages = lostPages.map(({ start, end }) => ({
      first: start / PAGE_BYTES,
      last: end / PAGE_BYTES - 1,
    }));
    return {
      path,
      lostBytes,
      pages,
      ...(isKeptByExt4 && { isKeptByExt4 }),
      ...(hasFailedSync && { hasFailedSync }),
    };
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

function undoneTruncation({ path, grownBytes, isKeptByExt4 }: NamedCut): UndoneChange[] {
  return grownBytes > 0
    ? [{ kind: 'truncation', path, ...(isKeptByExt4 && { isKeptByExt4 }) }]
    : [];
}

function staleCacheAfter(
  lostChanges: readonly NameChange[],
  cuts: readonly NamedCut[],
): StaleCache {
  const changedNames = lostChanges.flatMap(({ entries }) => entries.map(({ place }) => place));
  const changedFiles = cuts.filter(
    ({ lostBytes, grownBytes }) => lostBytes > 0 || grownBytes !== 0,
  );

  const changed = [
    ...changedFiles.map(({ inode }) => inode),
    ...lostChanges.flatMap(inodesOf),
    ...changedNames.map(({ directory }) => directory),
  ];
  return { changed, changedNames };
}
