/** The connection to an engine in a worker. The worker starts on first use, and loads files on demand. */

import { wrap } from 'comlink';
import { PAGE_ELEMENT_IDS, type PageData } from '../../report/web/embedded.ts';
import type { Engine, LoadResult, OpenOptions } from '../engine/protocol.ts';
import { t } from './language/language.ts';

export class EngineConnection {
  private started: Engine | undefined;
  /** Loaded files by path. The key `undefined` stands for all files. */
  private readonly known = new Map<string | undefined, Promise<LoadResult>>();

  constructor(
    private files: PageData['files'],
    private options: OpenOptions,
    private readonly onCrash: (message: string) => void,
  ) {}

  get engine(): Engine {
    if (!this.started) {
      this.started = startEngine(this.onCrash);
      this.replace(this.files);
    }
    return this.started;
  }

  replace(files: PageData['files'], changes: OpenOptions = {}): void {
    this.files = files;
    this.options = { ...this.options, ...changes };
    this.known.clear();
    // Messages arrive in order, so later requests need not wait for the answer.
    void this.started?.open(files, this.options, []);
  }

  read(file?: string): Promise<LoadResult> {
    const { engine } = this;
    const opened = this.known.get(file) ?? engine.read(file === undefined ? undefined : [file]);
    this.known.set(file, opened);
    return opened;
  }
}

/** A callback that is passed to the returned engine must be wrapped with `proxy`. */
function startEngine(onCrash: (message: string) => void): Engine {
  const worker = new Worker(addressOfEngine());
  worker.onerror = (event) => onCrash(event.message || t('the engine did not start'));
  return wrap<Engine>(worker) as unknown as Engine;
}

/** Returns the URL of the engine script, which is embedded in the page or is the file `engine.js` next to it. */
function addressOfEngine(): string {
  const text = document.getElementById(PAGE_ELEMENT_IDS.engine)?.textContent;
  if (!text) return 'engine.js';
  return URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
}
