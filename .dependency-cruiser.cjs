/** Which file may import which: see the layers in docs/contributing/architecture.md. */

/** From the lowest layer to the highest. Directories of one layer do not import each other. */
const LAYERS = [
  ['core/base'],
  ['core/simulator'],
  ['core/workers', 'core/stdlib'],
  ['core/zookeeper'],
  ['core/plugin'],
  ['core/result'],
  ['core/rules'],
  ['core/scenario'],
  ['core/timeline'],
  ['core/trace'],
  ['core/runner'],
  ['report'],
  ['features/run', 'features/machine', 'features/source-files'],
  ['features/live', 'features/compose'],
  [
    'features/config',
    'features/import',
    'features/serve',
    'features/services',
    'features/apache',
    'features/why',
  ],
  ['features/project'],
  ['features/compare', 'features/trials'],
  ['features/changes'],
  ['features/assess', 'features/explore', 'features/rehearse', 'features/interactive'],
  ['features/test-api'],
  ['cli'],
];

const inAnyOf = (directories) => `^(${directories.join('|')})/`;
const SOURCE = inAnyOf(['core', 'report', 'features', 'cli', 'plugins', 'ui']);

const downwards = LAYERS.slice(0, -1).map((layer, number) => ({
  name: `layer-${number}-imports-only-lower-layers`,
  from: { path: inAnyOf(layer) },
  to: { path: inAnyOf(LAYERS.slice(number).flat()), pathNot: '^$1/' },
}));

const rules = [
  ...downwards,
  {
    name: 'core-knows-no-feature',
    comment: 'This also holds for a new directory that has no layer yet.',
    from: { path: '^(core|report)/' },
    to: { path: '^features/' },
  },
  {
    name: 'core-knows-no-report',
    comment: 'The runner is given a RunExplainer instead.',
    from: { path: '^core/' },
    to: { path: '^report/' },
  },
  {
    name: 'diagnosis-and-redaction-stand-alone',
    comment: 'They import neither each other nor the reporters.',
    from: { path: inAnyOf(['report/diagnosis', 'report/redaction']) },
    to: { path: '^report/', pathNot: '^$1/' },
  },
  {
    name: 'the-machine-knows-no-scenario',
    from: { path: '^features/machine/' },
    to: { path: inAnyOf(['core/scenario', 'core/timeline', 'core/runner']) },
  },
  {
    name: 'only-compose-reads-its-fields',
    comment: 'All others use the typed values of ComposeProject.',
    from: { path: SOURCE, pathNot: '^features/compose/' },
    to: { path: '^features/compose/fields/' },
  },
  {
    name: 'nothing-imports-the-command-line',
    from: { path: SOURCE, pathNot: '^cli/' },
    to: { path: '^cli/' },
  },
  {
    name: 'no-circles',
    comment: 'Not even imports of types go round in a circle.',
    from: { path: [SOURCE, '^bench/'] },
    to: { circular: true },
  },
  {
    name: 'core-imports-no-plugin',
    comment: 'Core loads plugins by name.',
    from: { path: '^(core|report|features|cli)/' },
    to: { path: '^plugins/' },
  },
  {
    name: 'plugins-use-public-modules',
    comment: 'A plugin imports the public modules of core, and the api.ts of other plugins.',
    from: { path: '^plugins/([^/]+)/' },
    to: {
      path: '^(core|report|features|cli|plugins)/',
      pathNot: [
        '^core/plugin/(index|internal|zookeeper|zookeeper-engine|kerberos|real)\\.ts$',
        // Shared with the built-in plugins only.
        '^core/stdlib/(java|http)/index\\.ts$',
        '^plugins/[^/]+/(api|public/index)\\.ts$',
        '^core/plugin/guest\\.ts$',
        // The form of a strict rule.
        '^core/rules/rule\\.ts$',
        '^plugins/$1/',
      ],
    },
  },
  {
    name: 'plugins-are-deterministic',
    comment: 'The only built-in module for plugins is node:crypto, for its hashes.',
    // The plugin `node` makes deterministic modules out of the real ones.
    from: { path: '^plugins/', pathNot: '^plugins/node/' },
    to: { dependencyTypes: ['core'], pathNot: '^(node:)?crypto$' },
  },
  {
    name: 'only-pages-import-pages',
    from: { path: '^(core|report|features|cli|plugins)/' },
    to: { path: '^ui/' },
  },
  {
    name: 'only-tests-import-tests',
    from: { path: SOURCE },
    to: { path: '^(test|tools|bench)/' },
  },
  {
    name: 'threads-start-fast',
    comment: 'What runs in threads loads neither the YAML parser nor the command line.',
    from: {
      path: '^(core/(simulator|workers|zookeeper|timeline|trace|runner)|report/diagnosis|features/run)/',
    },
    to: { path: 'node_modules/(yaml|commander|tinyglobby|jiti)/' },
  },
  { name: 'nothing-unresolved', from: {}, to: { couldNotResolve: true } },
];

module.exports = {
  forbidden: rules.map((rule) => ({ severity: 'error', ...rule })),
  options: {
    tsPreCompilationDeps: true,
    doNotFollow: { path: 'node_modules' },
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'default', 'types'],
      extensions: ['.ts', '.js', '.json'],
    },
  },
};
