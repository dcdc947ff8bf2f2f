/**
 * The paths in `dist` under which earlier releases had their entry points. Scripts and symbolic links name them,
 * so the build writes each entry point there too.
 */

/** Today's entry point -> its released path, both without the extension. */
export const RELEASED_PATHS = {
  'cli/main': 'core/cli/main',
  'cli/command-line': 'core/cli/command-line',
  'cli/settings/define': 'core/cli/settings/define',
  'core/runner/host-factory': 'core/scenario/run/world',
  'core/runner/pool/run-worker': 'core/pool/run-worker',
  'core/runner/run': 'core/scenario/run/run',
  'core/workers/host-thread': 'core/executor/host-thread',
  'features/import/index': 'core/import/index',
  'features/real/compare/compare': 'core/real/compare/compare',
  'features/serve/serve-worker': 'core/serve/serve-worker',
  'features/test-api/index': 'core/play/index',
  'report/index': 'core/report/index',
};
