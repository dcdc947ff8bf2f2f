/** One writer per epoch, and a JournalNode accepts nothing below its promised epoch. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventWith } from '../trace.ts';
import { JournalStates, mapPerNamespace } from './journal-states.ts';
import { type Fail, journalCopyKey } from './journals.ts';

interface Writers {
  /** Epoch -> host of the writer. */
  readonly writers: JournalStates<Map<number, string>>;
  /** The highest epoch that a JournalNode has promised, in any directory. */
  readonly promises: JournalStates<{ epoch: number }>;
}

function checkPromisedEpoch(state: Writers, event: EventWith<'epoch'>, fail: Fail): void {
  const promised = state.promises.of(event).epoch;
  const { epoch } = event.data;
  if (epoch < promised) {
    fail(
      msg`[listens-epoch-although] ${event.host} listens to epoch ${epoch} although it has promised ${promised}`,
    );
  }
}

export const oneWriter = defineInvariant({
  summary:
    'each epoch has one writer, and a JournalNode rejects epochs lower than the one it promised',
  start: (): Writers => ({
    writers: mapPerNamespace(),
    promises: new JournalStates(journalCopyKey, ['namespaceId'], () => ({ epoch: 0 })),
  }),
  afterLoss({ promises, writers }) {
    promises.resetAll();
    writers.resetAll();
  },
  background: { 'journal-opened': ({ promises }, event) => promises.select(event) },
  on: {
    'writer-epoch': ({ writers }, event, fail) => {
      const { epoch } = event.data;
      const other = writers.of(event).get(epoch);
      if (other !== undefined)
        fail(
          msg`[becomes-writer-epoch] ${event.host} becomes the writer of epoch ${epoch}, as ${other} did`,
        );
      writers.of(event).set(epoch, event.host);
    },
    formatted: ({ promises, writers }, event) => {
      promises.select(event);
      promises.reset(event);
      writers.reset(event);
    },
    'epoch-promised': ({ promises }, event) => {
      const promise = promises.of(event);
      promise.epoch = Math.max(promise.epoch, event.data.epoch);
    },
    'edit-accepted': checkPromisedEpoch,
    'segment-started': checkPromisedEpoch,
    'recovery-accepted': checkPromisedEpoch,
  },
});
