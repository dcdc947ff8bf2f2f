/** The checks that a user's plugin gets when it loads. The built-in plugins get them only here. */

import { expect, test } from 'vitest';
import { loadPluginsFrom } from '../../../core/plugin/loading/plugin-source.ts';
import { registrationErrors } from '../../../core/plugin/loading/registration.ts';
import { BUILT_IN_PLUGINS } from '../../../core/plugin/loading/reserved.ts';
import { validatePluginShape } from '../../../core/plugin/loading/shape.ts';
import { DIST } from '../../support/built-in.ts';

test.each(BUILT_IN_PLUGINS)('%s is valid with only the plugins that it requires', async (name) => {
  const plugins = await loadPluginsFrom(DIST, [name], '.');
  const own = plugins.find((plugin) => plugin.name === name)!;
  expect(validatePluginShape(own, name)).toEqual([]);
  expect(registrationErrors(plugins, [own])).toEqual([]);
  expect(registrationErrors(plugins, [{ ...own, requires: { linux: '^9' } }])).toHaveLength(1);
});
