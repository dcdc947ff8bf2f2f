/** Appends the programs' output to their logs as it arrives, so that even a run that is killed leaves them. */

import { closeSync, mkdirSync, openSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { unwritableError } from '../../../core/base/output/write-file.ts';
import type { OmittedFile, RealCommand } from '../../../core/result/result.ts';
import { withoutTraps } from '../../../core/workers/traps.ts';
import { maskSecrets, SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { OutputSource } from '../output/output.ts';
import { KEPT_PATH } from './layout.ts';

export class KeptLogs {
  /** The logs that could not be written to their end. */
  readonly failures: OmittedFile[] = [];
  /** By the path of the log. */
  private readonly descriptors = new Map<string, number>();
  private latest: { readonly mask: SecretMask; readonly commandCount: number } | undefined;

  constructor(
    private readonly directory: string,
    private readonly knownSecrets: SecretMask,
  ) {}

  /** @param commands those started so far. Their arguments can reveal further secrets */
  append(source: OutputSource, lines: readonly string[], commands: readonly RealCommand[]): void {
    const path = KEPT_PATH.log(source);
    if (this.failures.some((failure) => failure.path === path)) return;

    const mask = this.maskAfter(commands);
    const text = lines.map((line) => `${maskSecrets(mask.inData(line))}\n`).join('');
    try {
      // Output can arrive while a simulated process is waiting for a promise, and so counts as running.
      withoutTraps(() => writeFileSync(this.descriptorOf(path), text));
    } catch (error) {
      const { message } = unwritableError(join(this.directory, path), error);
      this.failures.push({ path, why: message, isError: true });
    }
  }

  close(): void {
    for (const descriptor of this.descriptors.values()) closeSync(descriptor);
    this.descriptors.clear();
  }

  private maskAfter(commands: readonly RealCommand[]): SecretMask {
    const commandCount = commands.length;
    if (this.latest?.commandCount !== commandCount)
      this.latest = { mask: new SecretMask(this.knownSecrets, commands), commandCount };
    return this.latest.mask;
  }

  private descriptorOf(path: string): number {
    return this.descriptors.getOrInsertComputed(path, () => {
      const file = join(this.directory, path);
      mkdirSync(dirname(file), { recursive: true });
      return openSync(file, 'a');
    });
  }
}
