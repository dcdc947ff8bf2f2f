/**
 * Writes the configuration files of dynamic reconfiguration: `zoo.cfg.dynamic.next` for a proposed membership,
 * `zoo.cfg.dynamic.<version>` for a committed one, and `zoo.cfg`, which points to the committed file.
 */

import { type System, SystemError } from '../../simulator/host/system.ts';
import { lastOfEach, readProperties } from '../../stdlib/formats/properties.ts';
import { concurrentMapOrder } from '../../stdlib/java/index.ts';
import type { QuorumVerifier } from '../quorum-verifier.ts';
import type { Logger } from '../server/logger.ts';
import { replaceFile } from '../storage/files.ts';

type FileStep = (done: (error?: SystemError) => void) => void;

/** Lines that move from `zoo.cfg` to the dynamic file. */
const DYNAMIC_KEYS = /^(server\.|group|weight|dynamicConfigFile|peerType)/;
const CLIENT_PORT = /^clientPort/;

export class ConfigFiles {
  private readonly steps: FileStep[] = [];
  private isBusy = false;

  constructor(
    private readonly sys: System,
    private readonly path: string,
    private readonly logger: Logger,
  ) {}

  /** Backs up a `zoo.cfg` that still contains the membership. */
  backup(): void {
    const text = this.sys.disk.readText(this.path);
    this.enqueue(this.replaceStep(`${this.path}.bak`, () => text));
  }

  writeNext(verifier: QuorumVerifier, done: () => void): void {
    this.enqueue(this.replaceStep(`${this.path}.dynamic.next`, () => dynamicText(verifier, true)));
    this.enqueue((written) => {
      done();
      written();
    });
  }

  /** Writes a committed membership. `endsProposal` is true if no newer membership has been proposed. */
  activate(verifier: QuorumVerifier, erasesClientPort: boolean, endsProposal: boolean): void {
    const { disk } = this.sys;
    const dynamic = `${this.path}.dynamic.${verifier.version.toString(16)}`;
    this.enqueue(this.replaceStep(dynamic, () => dynamicText(verifier, false)));
    this.enqueue(
      this.replaceStep(this.path, () =>
        staticText(disk.readText(this.path), dynamic, erasesClientPort),
      ),
    );
    if (!endsProposal) return;

    const next = `${this.path}.dynamic.next`;
    this.enqueue((done) => {
      if (disk.exists(next)) disk.remove(next);
      done();
    });
  }

  private replaceStep(path: string, text: () => string): FileStep {
    return (done) => replaceFile(this.sys.disk, path, text(), done);
  }

  private enqueue(step: FileStep): void {
    this.steps.push(step);
    if (!this.isBusy) this.next();
  }

  /** Runs the next queued disk step. A write error is logged and ignored, as in the real server. */
  private next(): void {
    const step = this.steps.shift();
    this.isBusy = step !== undefined;
    if (step === undefined) return;

    const done = (error?: SystemError): void => {
      if (error) this.logger.error('QuorumPeer', `Error closing file: ${error.message}`);
      this.next();
    };

    try {
      step(done);
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      done(error);
    }
  }
}

/** Returns the content of a dynamic configuration file: sorted lines without a trailing newline. */
function dynamicText(verifier: QuorumVerifier, keepsVersion: boolean): string {
  const lines = verifier.text
    .split('\n')
    .filter((line) => keepsVersion || !line.startsWith('version'));
  return lines.sort().join('\n');
}

/** Returns `zoo.cfg` without the keys that moved to the dynamic file, in the order of `java.util.Properties`. */
function staticText(text: string, dynamic: string, erasesClientPort: boolean): string {
  const table = lastOfEach(readProperties(text));
  const kept = concurrentMapOrder(readProperties(text).map(({ key }) => key)).filter(
    (key) => !DYNAMIC_KEYS.test(key) && !(erasesClientPort && CLIENT_PORT.test(key)),
  );
  const lines = kept.map((key) => `${key}=${table.get(key)?.value.trim()}\n`);
  return `${lines.join('')}dynamicConfigFile=${dynamic}\n`;
}
