/** Which file may import which: see the layers in docs/contributing/architecture.md. */

/** Folders of core, from the lowest layer to the highest. */
const LAYERS = [
  'errors|input|util',
  'kernel|output',
  'machine',
  'executor|java|http',
  'zookeeper|formats',
  'plugin',
  'scenario',
  'import|real|reduce',
  'report',
  'pool|serve',
  'trials|experiment|changes',
  'assess|explore|interactive',
  'play|rehearse',
  'cli',
];

const upwards = LAYERS.slice(0, -1).map((layer, number) => ({
  name: `layer-${number}-imports-upwards`,
  comment: 'A file imports only its own layer and lower ones.',
  from: { path: `^core/(${layer})/` },
  to: { path: `^core/(${LAYERS.slice(number + 1).join('|')})/` },
}));

const rules = [
  ...upwards,
  {
    name: 'commands-share-only-trials',
    from: { path: '^core/(assess|explore|rehearse)/' },
    to: { path: '^core/(assess|explore|rehearse)/', pathNot: '^core/$1/' },
  },
  {
    name: 'nothing-imports-the-command-line',
    from: { path: '^(core|plugins|ui)/', pathNot: '^core/cli/' },
    to: { path: '^core/cli/' },
  },
  {
    name: 'no-circles',
    comment: 'Not even imports of types go round in a circle.',
    from: { path: '^(core|plugins|ui)/' },
    to: { circular: true },
  },
  {
    name: 'core-imports-no-plugin',
    comment: 'Core loads plugins by name.',
    from: { path: '^core/' },
    to: { path: '^plugins/' },
  },
  {
    name: 'plugins-use-public-modules',
    comment: 'A plugin imports the public modules of core, and the api.ts of other plugins.',
    from: { path: '^plugins/([^/]+)/' },
    to: {
      path: '^(core|plugins)/',
      pathNot: [
        '^core/plugin/(index|internal|zookeeper|kerberos|real)\\.ts$',
        // Shared with the built-in plugins only.
        '^core/(java|http)/index\\.ts$',
        '^plugins/[^/]+/(api|public/index)\\.ts$',
        '^core/plugin/guest\\.ts$',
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
    from: { path: '^(core|plugins)/' },
    to: { path: '^ui/' },
  },
  {
    name: 'only-tests-import-tests',
    from: { path: '^(core|plugins|ui)/' },
    to: { path: '^(test|tools|bench)/' },
  },
  {
    name: 'threads-start-fast',
    comment: 'What runs in threads loads neither the YAML parser nor the command line.',
    from: { path: '^core/(kernel|machine|executor|zookeeper|scenario/run)/|^core/pool/run-worker' },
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
