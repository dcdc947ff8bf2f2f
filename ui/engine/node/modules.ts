/**
 * Browser replacements for the Node modules that the simulator imports. They are bundled as
 * `dist/ui/modules.js`, which report/web/engine.ts links to the engine.
 */

import * as path from 'pathe';
import * as stringWidth from 'string-width';
import * as ajv from './ajv.ts';
import * as crypto from './crypto.ts';
import './globals.ts';
import * as url from './url.ts';
import * as util from './util.ts';

export default {
  'node:crypto': crypto,
  'node:path': path,
  'node:url': url,
  'node:util': util,
  ajv,
  'ajv/dist/2019.js': ajv,
  'ajv/dist/2020.js': ajv,
  buffer: globalThis,
  process: globalThis.process,
  'string-width': stringWidth,
};
