/**
 * A power failure loses unsynced data only on the isolated disk. If a service has written elsewhere, on this
 * machine or in the writable layer of its container, that data is safer than it would be on a real host.
 *
 * Decided in features/services/outside-data/shared-files.ts and features/services/outside-data/spared-data.ts.
 */

import { msg } from '../../../core/base/errors/message.ts';
import { unique, uniqueBy } from '../../../core/base/util/lists.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    /** The files that were written before a power failure, outside the isolated disk. */
    'files-spared': { host: string; paths: readonly string[]; isInContainer: boolean };
    /** A member has started while its working directory had a file from this run or an earlier one. */
    'file-shared': { path: string };
  }
}

import { dirname } from 'node:path';

const MAX_NAMED_FILES = 5;

export const dataOutsideDisk: Rule = {
  code: 'check/data-outside-disk',
  effect: 'doubts',
  message:
    'a real process on {host} has written {file} outside its data directory, where a power failure loses nothing',
  hint: "If the file holds the service's data, move it to the data directory.",
  judge: {
    'files-spared'({ host, paths, isInContainer }) {
      const [file] = paths;
      if (file === undefined) return undefined;
      if (!isInContainer) return { facts: { host, file } };

      // One file from each directory comes first, since a crowd of logs could hide the data.
      const files = formatList(
        unique([...uniqueBy(paths, dirname), ...paths]),
        'and',
        MAX_NAMED_FILES,
      );
      return {
        message: msg`[data-in-layer] a container on ${host} has written ${files} outside its own volumes, where a power failure loses nothing`,
        hint: msg`[add-volume] If a file holds the service's data, add its directory to \`volumes\`.`,
      };
    },

    'file-shared': ({ path }) => ({
      message: msg`[data-in-project] a member may have loaded ${path}, which a run has written to the working directory that all hosts and runs share`,
      hint: msg`[use-data-directory] Make the service keep its data in \`\${{ data }}\`, and delete the file.`,
    }),
  },
};

export function examples(): Example[] {
  const spared = { kind: 'files-spared', host: 'm1', isInContainer: false } as const;
  return [
    {
      shows: 'a file in the scratch directory',
      observation: { ...spared, paths: ['dump.rdb'] },
      gives: { says: 'on m1 has written dump.rdb' },
    },
    {
      shows: 'the directories of a container come first',
      observation: { ...spared, isInContainer: true, paths: ['/log/a', '/log/b', '/db/c'] },
      gives: { says: '`/log/a`, `/db/c` and `/log/b` outside its own volumes' },
    },
    {
      shows: 'a file in the working directory',
      observation: { kind: 'file-shared', path: 'dump.rdb' },
      gives: { says: 'may have loaded dump.rdb' },
    },
    {
      shows: 'all data is on the disk',
      observation: { ...spared, paths: [] },
      gives: 'nothing',
    },
  ];
}
