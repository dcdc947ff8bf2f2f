/** Invariant: epochs never decrease, and the writer's epoch never exceeds the promised epoch. */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { type Deletion, onDeletion, resolvePath } from '../../linux/api.ts';
import { defineInvariant, type EventWith } from '../trace.ts';
import { JournalStates } from './journal-states.ts';
import { type Fail, journalCopyKey } from './journals.ts';

interface Epochs {
  readonly host: string;
  readonly directory: string;
  /** Whether a command has deleted the promise since the journal was last opened. */
  mayBeWiped?: boolean;
  promised: number;
  writer: number;
}

/** Each directory has its own epochs. If a move lets an old writer in, `one-writer` reports that. */
type State = JournalStates<Epochs>;

function noEpochs(event: TraceEvent): Epochs {
  return { host: event.host, directory: String(event.data.directory), promised: 0, writer: 0 };
}

function checkWriterEpoch(
  epochs: Epochs,
  writer: number,
  event: EventWith<'journal'>,
  fail: Fail,
): void {
  if (writer < epochs.writer) {
    fail(
      msg`[last-writer-epoch] the last writer on ${event.host} is of epoch ${writer}, after one of ${epochs.writer}`,
    );
  }
  if (writer > epochs.promised) {
    fail(
      msg`[writer-epoch-promised] ${event.host} has a writer of epoch ${writer}, and has promised only ${epochs.promised}`,
    );
  }
  epochs.writer = writer;
}

/** A wiped JournalNode cannot keep its promise. If it then obeys an old writer, `one-writer` reports that. */
function recordWipe(state: State, { host, paths, emptiedFolders }: Deletion): void {
  const gone = [
    ...emptiedFolders,
    ...paths.flatMap(({ store, path }) => (store === 'file' ? path : [])),
  ];
  for (const copy of state.values()) {
    const current = resolvePath('/', `${copy.directory}/current`);
    const isWiped = gone.includes(current) || gone.includes(`${current}/last-promised-epoch`);
    if (copy.host === host && isWiped) copy.mayBeWiped = true;
  }
}

export const epochsGrow = defineInvariant({
  summary:
    'promised epochs and writer epochs never decrease, and no writer epoch exceeds the promised one',
  start: (): State => new JournalStates(journalCopyKey, ['namespaceId', 'directory'], noEpochs),
  afterLoss: (state) => state.resetAll(),
  background: onDeletion(recordWipe),
  on: {
    formatted: (state, event) => {
      state.select(event);
      state.reset(event);
    },
    'journal-opened': (state, event, fail) => {
      state.select(event);
      if (state.of(event).mayBeWiped) state.reset(event);
      const epochs = state.of(event);
      const { promised } = event.data;
      if (promised < epochs.promised) {
        fail(
          msg`[starts-promise-after] ${event.host} starts with promise ${promised}, after it has promised ${epochs.promised}`,
        );
      }
      epochs.promised = promised;
      checkWriterEpoch(epochs, event.data.writer, event, fail);
    },
    'epoch-promised': (state, event, fail) => {
      const epochs = state.of(event);
      const { epoch } = event.data;
      if (epoch <= epochs.promised) {
        fail(
          msg`[promises-epoch-after] ${event.host} promises epoch ${epoch}, after it has promised ${epochs.promised}`,
        );
      }
      epochs.promised = epoch;
    },
    'segment-started': (state, event, fail) => {
      checkWriterEpoch(state.of(event), event.data.epoch, event, fail);
    },
    'recovery-accepted': (state, event, fail) => {
      const { promised } = state.of(event);
      const { epoch } = event.data;
      if (epoch > promised) {
        fail(
          msg`[accepts-recovery-epoch] ${event.host} accepts a recovery of epoch ${epoch}, and has promised only ${promised}`,
        );
      }
    },
  },
});
