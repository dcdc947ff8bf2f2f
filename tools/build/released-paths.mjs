/**
 * The paths in `dist` under which earlier releases had their entry points. Scripts and symbolic links name them,
 * so the build writes each entry point there too.
 */

/** Today's entry point -> its released paths, all without the extension. */
export const RELEASED_PATHS = {
  'cli/command-line': ['core/cli/command-line'],
  'cli/main': ['core/cli/main'],
  'cli/settings/define': ['core/cli/settings/define'],
  'core/workers/host-thread': ['core/executor/host-thread'],
  'features/import/index': ['core/import/index'],
  'features/real/compare/compare': ['core/real/compare/compare'],
  'features/run/host-factory': ['core/runner/host-factory', 'core/scenario/run/world'],
  'features/run/pool/run-worker': ['core/runner/pool/run-worker', 'core/pool/run-worker'],
  'features/run/run': ['core/runner/run', 'core/scenario/run/run'],
  'features/serve/serve-worker': ['core/serve/serve-worker'],
  'features/test-api/index': ['core/play/index'],
  'report/index': ['core/report/index'],
};
