/** The handles of the files that the processes of a host have open. */

/** A process that was not killed with its host, such as one on another host, may keep a file open for ever. */
const MAX_CLOSE_WAIT_MS = 3_000;

export class OpenFiles {
  private readonly handles = new Set<number>();
  private lastHandle = 0;
  private lastHandleOfEarlierBoots = 0;
  private onAllClosed: (() => void) | undefined;

  get count(): number {
    return this.handles.size;
  }

  open(): number {
    this.handles.add(++this.lastHandle);
    return this.lastHandle;
  }

  close(handle: number): void {
    this.handles.delete(handle);
    if (this.handles.size === 0) this.onAllClosed?.();
  }

  isFromEarlierBoot(handle: number): boolean {
    return handle <= this.lastHandleOfEarlierBoots;
  }

  /** Resolves when the killed processes have closed their files. The kernel has then sent all pages that they had mapped. */
  async endBoot(): Promise<void> {
    if (this.handles.size > 0) {
      const timer = setTimeout(() => this.onAllClosed!(), MAX_CLOSE_WAIT_MS);
      await new Promise<void>((resolve) => {
        this.onAllClosed = resolve;
      });
      clearTimeout(timer);
    }

    this.handles.clear();
    this.lastHandleOfEarlierBoots = this.lastHandle;
  }
}
