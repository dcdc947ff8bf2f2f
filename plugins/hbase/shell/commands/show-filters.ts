/** `show_filters`: the names that `FILTER` knows, in the order of a real shell. */

import type { ShellCommand } from '../command.ts';
import { javaObject } from '../results.ts';

const FILTERS = `DependentColumn KeyOnly ColumnCountGet SingleColumnValue Prefix
  SingleColumnValueExclude FirstKeyOnly ColumnRange ColumnValue Timestamps Family Qualifier
  ColumnPrefix Row MultipleColumnPrefix InclusiveStop Page Value ColumnPagination`.split(/\s+/);

export const showFilters: ShellCommand = {
  takes: [0, 0],
  about: 'List the names of filters.',
  examples: ['show_filters'],
  run(shell) {
    for (const name of FILTERS) shell.console.line(`${name}Filter`);
    return javaObject(shell, 'JavaUtil::HashMap::KeySet');
  },
};
