/** One writer per epoch, and a JournalNode accepts nothing below its promised epoch. */

import { defineInvariant, type TraceEvent } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { type Fail, journalCopyKey, journalOf, numberField } from './journals.ts';

interface Writers {
  /** Journal and epoch -> process of the writer. */
  readonly writers: Map<string, string>;
  /** Storage -> highest promised epoch. */
  readonly promises: Map<string, number>;
}

function checkPromisedEpoch(state: Writers, event: TraceEvent, fail: Fail): void {
  const promised = state.promises.get(journalCopyKey(event)) ?? 0;
  const epoch = numberField(event, 'epoch');
  if (epoch < promised) {
    fail(
      msg`[listens-epoch-although] ${event.host} listens to epoch ${epoch} although it has promised ${promised}`,
    );
  }
}

export const oneWriter = defineInvariant({
  summary:
    'each epoch has one writer, and a JournalNode rejects epochs lower than the one it promised',
  start: (): Writers => ({ writers: new Map(), promises: new Map() }),
  on: {
    'writer-epoch': ({ writers }, event, fail) => {
      const epoch = numberField(event, 'epoch');
      const key = `${journalOf(event)} ${epoch}`;
      const other = writers.get(key);
      if (other !== undefined)
        fail(
          msg`[becomes-writer-epoch] ${event.host} becomes the writer of epoch ${epoch}, as ${other} did`,
        );
      writers.set(key, event.host);
    },
    formatted: ({ promises, writers }, event) => {
      promises.delete(journalCopyKey(event));
      for (const key of [...writers.keys()]) {
        if (key.startsWith(`${journalOf(event)} `)) writers.delete(key);
      }
    },
    'epoch-promised': ({ promises }, event) => {
      const before = promises.get(journalCopyKey(event)) ?? 0;
      promises.set(journalCopyKey(event), Math.max(before, numberField(event, 'epoch')));
    },
    'edit-accepted': checkPromisedEpoch,
    'segment-started': checkPromisedEpoch,
    'recovery-accepted': checkPromisedEpoch,
  },
});
