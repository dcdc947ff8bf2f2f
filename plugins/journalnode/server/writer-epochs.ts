/** A journal's fencing state: promised and writer epochs, last IPC serial number, and committed txid. */

import { illegalArgument, ioError } from '../../../core/stdlib/java/index.ts';
import type { JavaException } from '../../hadoop-common/api.ts';
import { INVALID_TXID } from '../edits/segment-name.ts';
import { isMutantOn } from '../mutants.ts';
import type { RequestInfo } from '../protocol.ts';
import { traceOf } from '../trace.ts';
import type { JournalContext } from './journal-context.ts';
import { outOfSync } from './journal-exceptions.ts';
import { BestEffortLongFile, PersistentLongFile } from './persistent-long-file.ts';

export class WriterEpochs {
  private promisedFile!: PersistentLongFile;
  private writerFile!: PersistentLongFile;
  private committedFile!: BestEffortLongFile;
  private lastCall = { epoch: 0, number: -1 };

  constructor(private readonly journal: JournalContext) {}

  reload(): void {
    this.lastCall = { epoch: 0, number: -1 };
    const { sys } = this.journal.host;
    const { current } = this.journal.storage;
    this.promisedFile = new PersistentLongFile(sys, `${current}/last-promised-epoch`);
    this.writerFile = new PersistentLongFile(sys, `${current}/last-writer-epoch`);
    this.committedFile?.close();
    this.committedFile = new BestEffortLongFile(sys, `${current}/committed-txid`, INVALID_TXID);
  }

  get promised(): number {
    return this.promisedFile.get();
  }

  /** The error if the promised epoch file is corrupt, in which case the JournalNode accepts no new writer. */
  get damage(): JavaException | undefined {
    return this.promisedFile.damage;
  }

  /** The error if any of the three files is corrupt, in which case no write or recovery is accepted. */
  get anyDamage(): JavaException | undefined {
    return this.damage ?? this.writerFile.damage ?? this.committedFile.damage;
  }

  get lastWriter(): number {
    return this.writerFile.get();
  }

  /** {@link INVALID_TXID} if no writer has reported it. */
  get committedTxId(): number {
    return this.committedFile.get();
  }

  set committedTxId(txid: number) {
    this.committedFile.set(txid);
  }

  /** Rejects all writers with a lower epoch from now on. @throws SystemError */
  async promise(epoch: number, client: string): Promise<void> {
    const { host, id } = this.journal;
    this.journal.say(
      `Updating lastPromisedEpoch from ${this.promised} to ${epoch} for client /${client}`,
    );
    if (isMutantOn(host.sys, 'forget-promise')) this.promisedFile.setInMemory(epoch);
    else await this.promisedFile.set(epoch);
    traceOf(host.sys).observe('epoch-promised', { journal: id, epoch, from: client });
    host.changed();
  }

  /** Called when a writer with this epoch starts a segment. @throws SystemError */
  async becomeWriter(epoch: number, client: string): Promise<void> {
    if (this.lastWriter === epoch) return;
    this.journal.say(
      `Updating lastWriterEpoch from ${this.lastWriter} to ${epoch} for client /${client}`,
    );
    await this.writerFile.set(epoch);
  }

  /**
   * Accepts a writer with the promised epoch, or with a newer one, which it then promises. Within an
   * epoch, the serial number of the call must grow, and the committed txid must not fall.
   * @param isLax enables a deliberate bug for tests: stale epochs are accepted too. @throws JavaException
   */
  async admit(request: RequestInfo, from: string, isLax = false): Promise<void> {
    const { host, id, suffix } = this.journal;
    const { epoch, ipcSerialNumber: call, committedTxId: committed } = request;
    const { promised, committedTxId: known, anyDamage } = this;
    if (anyDamage) throw anyDamage;

    if (epoch > promised) await this.promise(epoch, from);
    else if (epoch < promised) {
      if (isLax) return;
      traceOf(host.sys).observe('writer-rejected', { journal: id, epoch, promised, from });
      throw ioError(
        `IPC's epoch ${epoch} is less than the last promised epoch ${promised}${suffix}`,
      );
    }

    const before = this.lastCall.epoch === epoch ? this.lastCall.number : -1;
    if (call <= before) {
      const text = `IPC serial ${call} from client /${from} was not higher than prior highest IPC serial ${before}`;
      throw outOfSync(text + suffix);
    }

    this.lastCall = { epoch, number: call };
    if (committed > Math.max(known, -1)) this.committedTxId = committed;
    else if (committed >= 0 && committed < known) {
      const text = `Client trying to move committed txid backward from ${known} to ${committed}`;
      throw illegalArgument(text + suffix);
    }
  }
}
