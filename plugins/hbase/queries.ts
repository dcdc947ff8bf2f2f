/** When the plugin's commands only read. */

import { ALWAYS_A_QUERY, type Queries } from '../../core/plugin/internal.ts';

export const QUERIES: Queries = {
  hbase: ALWAYS_A_QUERY,
  HBaseFsck: (args) => args.every((word) => !/^-(fix|repair)/.test(word)),
  // The shell reports each command that `isShellQuery` rejects.
  HBaseShell: ALWAYS_A_QUERY,
};

const SHELL_QUERIES =
  /^(count|describe(_namespace)?|exists|exit|get(_\w+)?|is_\w+|list(_\w+)?|locate_region|quit|rit|scan|status|version|whoami|\w+_enabled)$/;

export function isShellQuery(command: string): boolean {
  return SHELL_QUERIES.test(command);
}
