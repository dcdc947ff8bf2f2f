/**
 * `--keep-logs`: saves the programs' output as it arrives, and their files, their data and the workloads' histories at
 * the end. `complete.ts` adds what depends on the final verdict.
 */

import { join, posix, relative } from 'node:path';
import { createParentDirectory, replaceFile } from '../../../core/base/output/write-file.ts';
import { unique } from '../../../core/base/util/lists.ts';
import { SECRET_MASK } from '../../../core/base/util/secret-names.ts';
import { formatJepsenHistory } from '../../../core/plugin/history/jepsen/format.ts';
import type { OmittedFile, RealFault } from '../../../core/result/result.ts';
import { timestampAt, undoneMs, type WallClock } from '../../../core/result/wall-clock.ts';
import { KEPT_RUN_MARKER } from '../../../core/scenario/kept-run-marker.ts';
import type { WorkloadHistories } from '../../../core/timeline/workloads/histories.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { createLogDirectory } from '../../machine/tools/kept-logs.ts';
import type { MemberLaunch, StartedCommands } from '../members/started-commands.ts';
import { maskedHistory } from '../secrets/masked-history.ts';
import { copyData } from './data-copy.ts';
import { KeptLogs } from './kept-logs.ts';
import { KEPT_PATH } from './layout.ts';

interface EndedRun {
  readonly commands: StartedCommands;
  readonly faults: readonly RealFault[];
  readonly clock: WallClock | undefined;
  readonly keepsData: boolean;
  /** Returns a path at which Quorate itself can read a member's directory. */
  readonly reach: (directory: string) => string;
}

export class KeptOutput {
  /** Unset until the run starts. */
  histories: WorkloadHistories | undefined;
  readonly directory: string;
  readonly omitted: OmittedFile[] = [];
  readonly logs: KeptLogs;

  /** @throws QuorateError command-line/unwritable */
  constructor(
    parent: string,
    scenarioFile: string,
    private readonly knownSecrets: SecretMask,
  ) {
    this.directory = createLogDirectory(parent, scenarioFile);
    this.logs = new KeptLogs(this.directory, knownSecrets);
    this.write(KEPT_RUN_MARKER, 'Quorate does not search the subdirectories for scenarios.\n');
  }

  /** Call when all processes have ended. What cannot be written goes into `omitted`, so that the verdict survives. */
  save({ commands, faults, clock, keepsData, reach }: EndedRun): void {
    this.logs.close();
    this.omitted.push(...this.logs.failures);

    const mask = new SecretMask(this.knownSecrets, commands.all);
    const context = {
      faults: mask
        .inData(faults)
        .map((fault) => ({ ...fault, endMs: fault.endMs && undoneMs(fault.endMs) })),
      timestampAt: clock && ((ms: number) => timestampAt(clock, ms)),
    };
    for (const { name, model, operations } of this.histories?.recorded ?? []) {
      const history = maskedHistory(operations, mask);
      this.write(KEPT_PATH.history(name), formatJepsenHistory(history, model));
      this.write(KEPT_PATH.historyWithFaults(name), formatJepsenHistory(history, model, context));
    }

    for (const member of commands.firstLaunches) {
      const { files } = member.launch;
      const readMasked = mask.reader((name) => files[name]);
      for (const name of Object.keys(files))
        this.write(posix.join(KEPT_PATH.files(member), name), readMasked(name)!);
    }

    if (keepsData) this.saveData(commands.firstLaunches, mask, reach);
  }

  private saveData(
    members: readonly MemberLaunch[],
    mask: SecretMask,
    reach: EndedRun['reach'],
  ): void {
    const files = members.map(({ launch }) => new Map(Object.entries(launch.files)));
    const secrets = unique([...new SecretMask(mask, ...files).spellings].flat());
    const sourcesByCopy = new Map(
      members.flatMap((member) => [
        [KEPT_PATH.data(member), member.launch.dataDirectory] as const,
        [KEPT_PATH.scratch(member), member.launch.directory] as const,
      ]),
    );

    const storesFromOutside = members
      .flatMap(({ launch }) => launch.container?.stores ?? [])
      .filter(({ seed }) => seed?.kind === 'machine' && seed.isOutsideProject);

    for (const [copy, source] of sourcesByCopy) {
      const foreign = storesFromOutside.map(({ path }) => relative(source, path));
      for (const { path, why } of copyData(reach(source), join(this.directory, copy), {
        secrets,
        foreign,
      })) {
        const maskedPath = secrets.reduce(
          (text, secret) => text.replaceAll(secret, SECRET_MASK),
          path,
        );
        this.omitted.push({ path: posix.join(copy, maskedPath), why: mask.inData(why) });
      }
    }
  }

  private write(path: string, text: string): void {
    try {
      createParentDirectory(join(this.directory, path));
      replaceFile(join(this.directory, path), text);
    } catch (error) {
      this.omitted.push({ path, why: (error as Error).message, isError: true });
    }
  }
}
