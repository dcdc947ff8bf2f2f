/**
 * Bundles what only a browser needs: the page with its styles, `start.js`, which unpacks it, and `modules.js`, which
 * stands in for Node's own modules. The engine is in what `bundle.mjs` writes.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { rolldown } from 'rolldown';
import { globSync } from 'tinyglobby';
import { licencesIn } from './licences.mjs';

const folder = 'dist/ui';

/** Browser replacements for the Node modules that the page imports through the simulator's code. */
const INSTEAD = {
  'node:crypto': resolve('ui/engine/node/crypto.ts'),
  'node:path': 'pathe',
  'node:url': resolve('ui/engine/node/url.ts'),
  'node:util': resolve('ui/engine/node/util.ts'),
};

async function bundle(name, input) {
  const bundled = await rolldown({ input, platform: 'browser', resolve: { alias: INSTEAD } });
  const { output } = await bundled.write({
    file: `${folder}/${name}.js`,
    name,
    format: 'iife',
    strict: true,
    minify: true,
    codeSplitting: false,
    comments: false,
  });
  return output;
}

await bundle('start', fileURLToPath(import.meta.resolve('../../ui/page/start.ts')));
const modules = await bundle('modules', 'ui/engine/node/modules.ts');
const page = await bundle('page', 'ui/page/main.tsx');
writeFileSync(`${folder}/third-party.txt`, licencesIn([...modules, ...page]));

const styles = [
  'node_modules/@xterm/xterm/css/xterm.css',
  ...globSync('ui/page/styles/*.css').sort(),
];
const css = styles.map((file) => readFileSync(file, 'utf8')).join('\n');
// Without comments and indents.
const short = css.replace(/\/\*[\s\S]*?\*\//g, '').replace(/\s*\n\s*/g, '\n');
writeFileSync(`${folder}/page.css`, short.trimStart());
