/** Holds the older output of real processes, which checks and steps can still read, so that memory stays flat. */

import { closeSync, mkdtempDisposableSync, openSync, readSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ByteSource, PageStore } from '../../../core/simulator/kernel/page-store.ts';
import { withoutTraps } from '../../../core/workers/traps.ts';

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** Its callers are simulated processes, for which I/O is otherwise forbidden. */
export class PageFile implements PageStore {
  /** Most runs never need the file. */
  private descriptor: number | undefined;
  private size = 0;
  private takesPages = true;

  /** On a full disk, the pages stay in memory. */
  store(page: Uint8Array): ByteSource | undefined {
    if (!this.takesPages) return undefined;
    try {
      withoutTraps(() => this.append(page));
    } catch {
      this.takesPages = false;
      return undefined;
    }

    this.size += page.length;
    return this.pageAt(this.size - page.length, page.length);
  }

  /** A flood piles up before the simulation reads any of it. So its lines wait here, and are read back on demand. */
  storeLines(batch: { readonly lines: readonly string[] }): void {
    const page = this.store(Buffer.from(batch.lines.join('\n')));
    if (!page) return;
    Object.defineProperty(batch, 'lines', {
      get: () => decoder.decode(page.subarray()).split('\n'),
    });
  }

  close(): void {
    // Output may still arrive, and the descriptor's number may soon stand for another file.
    this.takesPages = false;
    if (this.descriptor !== undefined) closeSync(this.descriptor);
  }

  private append(page: Uint8Array): void {
    this.descriptor ??= openNameless();
    writeFileSync(this.descriptor, page);
  }

  /** A method of its own, since a closure in `store` would keep the page alive. */
  private pageAt(position: number, length: number): ByteSource {
    const subarray = (start?: number, end?: number) => {
      const page = new Uint8Array(length);
      withoutTraps(() => readSync(this.descriptor!, page, 0, length, position));
      return page.subarray(start, end);
    };
    return { length, subarray };
  }
}

/** The output is not masked, so the file loses its name at once: nothing of it outlives the process. */
function openNameless(): number {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'quorate-output-'));
  return openSync(join(directory.path, 'pages'), 'a+');
}
