/** `--keep-logs`: saves the programs' output and the workloads' histories. Masking is slow, so it waits until the run is over. */

import { join } from 'node:path';
import { createParentDirectory, replaceFile } from '../../core/base/output/write-file.ts';
import { getOrCreate } from '../../core/base/util/maps.ts';
import { formatJepsenHistory } from '../../core/plugin/history/jepsen/format.ts';
import type { WorkloadHistories } from '../../core/timeline/workloads/histories.ts';
import { maskSecrets, type SecretMask } from '../../report/redaction/secret-mask.ts';
import { createLogDirectory } from '../real/machine/kept-logs.ts';
import { maskedHistory } from './masked-history.ts';
import type { OutputSource } from './output.ts';

export class KeptOutput {
  /** Unset until the run starts. */
  histories: WorkloadHistories | undefined;
  private readonly directory: string;
  /** By the path of the log. */
  private readonly logs = new Map<string, (readonly string[])[]>();

  /** @throws QuorateError command-line/unwritable */
  constructor(parent: string, scenarioFile: string) {
    this.directory = createLogDirectory(parent, scenarioFile);
  }

  add({ host, program }: OutputSource, lines: readonly string[]): void {
    getOrCreate(this.logs, join(this.directory, host, `${program}.log`), () => []).push(lines);
  }

  /** @throws QuorateError command-line/unwritable */
  save(mask: SecretMask): void {
    for (const [path, batches] of this.logs) {
      const lines = batches.flat().map((line) => `${maskSecrets(mask.inData(line))}\n`);
      createParentDirectory(path);
      replaceFile(path, lines.join(''));
    }
    for (const { name, model, operations } of this.histories?.recorded ?? []) {
      const text = formatJepsenHistory(maskedHistory(operations, mask), model);
      replaceFile(join(this.directory, `${name}.history.json`), text);
    }
  }
}
