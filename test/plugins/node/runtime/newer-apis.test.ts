/** A program sees the APIs of Node 20.19, and the report says so if it needs a newer one. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../../../features/test-api/index.ts';
import { project, scenarioOf } from '../support.ts';

test.each([
  ['require("fs").globSync("*")', ['fs.globSync']],
  ['import { glob } from "node:fs"; glob("*")', ['fs.glob']],
  ['const util = require("util"); util.debounce(() => {}, 5)', ['util.debounce']],
  ['new WebSocket("ws://m2")', ['WebSocket']],
  ['require("module").enableCompileCache?.()', []],
  ['const timer = {}; timer.unref()', []],
])('`%s` is reported as needing %j', async (text, apis) => {
  const file = text.startsWith('import') ? 'app.mjs' : 'app.js';
  const script = join(project({ [file]: text }), file);
  const { result } = await play(scenarioOf({ script }, [{ host: 'm1', run: 'App' }]));
  expect((result.caveats ?? []).map(({ name }) => name)).toEqual(apis);
});
