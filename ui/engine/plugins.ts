/** Loads plugins in the page: the built-in ones, and a user's plugins that were bundled with it. */

import { resolve } from 'node:path';
import { msg } from '../../core/base/errors/message.ts';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { registerReloader } from '../../core/plugin/loading/fresh-plugin.ts';
import { type PluginSource, validatePlugin } from '../../core/plugin/loading/plugin-source.ts';
import { BUILT_IN_PLUGINS, NODE_ONLY_PLUGIN } from '../../core/plugin/loading/reserved.ts';
import { didYouMean } from '../../core/plugin/values/names.ts';

const BUILT_IN_MODULES: Readonly<Record<string, () => Promise<{ readonly default: unknown }>>> = {
  linux: () => import('../../plugins/linux/index.ts'),
  kerberos: () => import('../../plugins/kerberos/index.ts'),
  zookeeper: () => import('../../plugins/zookeeper/index.ts'),
  recipes: () => import('../../plugins/recipes/index.ts'),
  'hadoop-common': () => import('../../plugins/hadoop-common/index.ts'),
  journalnode: () => import('../../plugins/journalnode/index.ts'),
  'hdfs-ha': () => import('../../plugins/hdfs-ha/index.ts'),
  hbase: () => import('../../plugins/hbase/index.ts'),
  'yarn-ha': () => import('../../plugins/yarn-ha/index.ts'),
  mapreduce: () => import('../../plugins/mapreduce/index.ts'),
};

/** The user's plugins by file name, as compiled by report/web/own-plugins.ts. */
const { ownPlugins: USER_PLUGINS = {}, ownPluginPaths: ORIGINAL_PATHS = {} } = globalThis as {
  ownPlugins?: Readonly<Record<string, () => { readonly default: unknown }>>;
  /** Their absolute paths on the machine that built the page, by which a cluster may name them. */
  ownPluginPaths?: Readonly<Record<string, string>>;
};

/** `folder`: the base of relative plugin paths. */
export function createPluginSource(folder: string): PluginSource {
  return {
    resolve(specifier, baseDir) {
      if (Object.hasOwn(BUILT_IN_MODULES, specifier) || Object.hasOwn(USER_PLUGINS, specifier))
        return specifier;
      if (specifier === NODE_ONLY_PLUGIN) {
        throw new QuorateError('plugin/not-in-browser', { name: specifier });
      }

      const path = resolve(baseDir, specifier);
      const packageNames = [specifier, `quorate-plugin-${specifier}`];
      const userPluginFile = Object.keys(USER_PLUGINS).find(
        (file) =>
          resolve(folder, file) === path ||
          ORIGINAL_PATHS[file] === path ||
          packageNames.some((name) => file.includes(`node_modules/${name}/`)),
      );
      if (userPluginFile !== undefined) return userPluginFile;

      const builtIn = BUILT_IN_PLUGINS.map((plugin) => `\`${plugin}\``).join(', ');
      const hint = didYouMean(specifier, BUILT_IN_PLUGINS);
      const detail = hint ?? msg`[page-made-without] this page was built without it`;
      throw new QuorateError('plugin/unknown', { name: specifier, builtIn }, detail);
    },
    async load(resolved) {
      if (Object.hasOwn(BUILT_IN_MODULES, resolved)) {
        return validatePlugin((await BUILT_IN_MODULES[resolved]!()).default, resolved);
      }
      const evaluate = USER_PLUGINS[resolved]!;
      return registerReloader(validatePlugin(evaluate().default, resolved), evaluate);
    },
  };
}

/** Loads plugins whose names are already resolved. */
export const PLUGINS = createPluginSource('/');
