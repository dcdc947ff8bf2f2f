/**
 * A power failure with `torn` tore no write, so the run says nothing about how the software copes with half a record.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import type { FileTear, TearObstacle } from '../../simulator/host/records/torn-writes.ts';
import type { Example, Rule } from '../rule.ts';
import { misplacedOption } from './misplaced-option.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `files` are those that had unsynced data on one host. */
    'tear-attempt': { files: readonly FileTear[]; isOfRealProcess: boolean };
  }
}

/** Each finishes the sentence "it tore nothing, because …". */
export const TEAR_OBSTACLES: Readonly<Record<TearObstacle, (file: string) => Text>> = {
  'divides-sector': (file) =>
    msg`[tear-divides-sector] the size of the last record in ${file} divides 512 bytes, so such records never span two sectors`,
  'in-first-sector': (file) =>
    msg`[tear-in-first-sector] the last write to ${file} lies within its first sector of 512 bytes`,
  'not-an-append': (file) => msg`[tear-not-an-append] the last write to ${file} was not an append`,
};

export const nothingTorn: Rule = {
  code: 'check/nothing-torn',
  effect: 'doubts',
  isAboutAllRuns: true,
  message: '`torn` tore no write, because {why}',
  hint: 'Run a workload that writes during the cut, or remove `torn`. A write can tear if it appends to a file that is not empty, and its size does not divide 512.',
  judge: {
    'tear-attempt'({ files, isOfRealProcess }, { notesHere }) {
      // `torn` together with `synced` has its own note.
      if (notesHere().some(({ code }) => code === misplacedOption.code)) return undefined;
      if (files.some(({ outcome }) => outcome === 'torn')) return 'withdrawn';

      const [first] = files;
      const why = first
        ? TEAR_OBSTACLES[first.outcome as TearObstacle](first.file)
        : msg`[tear-all-synced] no file had unsynced data`;
      // The usual advice is a trigger at a call, and those of a real process are not seen.
      const hint = isOfRealProcess
        ? msg`[hang-before-tear] First make an append wait for its fsync, by a \`disk\` fault with \`is: hung\`, and then cut the power. The size of the record must not divide 512.`
        : undefined;
      return { facts: { why }, hint };
    },
  },
};

export function examples(): Example[] {
  const attempt = { kind: 'tear-attempt', files: [], isOfRealProcess: false } as const;
  const log = (outcome: FileTear['outcome']) => ({ file: 'log.1', outcome });
  return [
    {
      shows: 'everything was synced',
      observation: attempt,
      gives: { says: 'because no file had unsynced data' },
    },
    {
      shows: 'the write was an overwrite',
      observation: { ...attempt, files: [log('not-an-append')] },
      gives: { says: 'log.1 was not an append' },
    },
    {
      shows: 'the write fits in one sector',
      observation: { ...attempt, files: [log('in-first-sector')] },
      gives: { says: 'log.1 lies within its first sector' },
    },
    {
      shows: 'no record spans two sectors',
      observation: { ...attempt, files: [log('divides-sector')] },
      gives: { says: 'log.1 divides 512 bytes' },
    },
    {
      shows: 'a real process gets other advice',
      observation: { ...attempt, isOfRealProcess: true },
      gives: { says: '`is: hung`' },
    },
    {
      shows: 'one torn file is enough',
      observation: { ...attempt, files: [log('not-an-append'), log('torn')] },
      gives: 'withdrawal',
    },
    {
      shows: 'the step already has a note on its options',
      earlier: [
        { kind: 'ignored-fault-option', option: 'torn', why: 'of `synced`', isHarmless: true },
      ],
      observation: attempt,
      gives: 'nothing',
    },
    {
      shows: 'a note of another rule does not replace this one',
      earlier: [{ kind: 'client-data-spared', host: 'm1' }],
      observation: attempt,
      gives: { says: 'tore no write' },
    },
  ];
}
