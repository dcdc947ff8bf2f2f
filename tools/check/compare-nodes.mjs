/**
 * Checks that a few scenarios have the same trace hash inline under the first given Node, and in threads
 * under each of the others.
 * Plain JavaScript, so that any Node runs it: `node tools/check/compare-nodes.mjs node path/to/node22`.
 */

import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

const MAIN = 'dist/cli/main.js';
const LAB = 'clusters/ha-hdfs/lab.yaml';
/** These scenarios use the streams and the `http` module of the Node that runs them. */
const NODE_PROGRAMS = 'test/fixtures/node/every-node.yaml';
/** The first scenarios of this folder, in order of their names. */
const FOLDER = 'clusters/zk-ensemble';
const MOST = 1;

const files = readdirSync(FOLDER)
  .filter((name) => name.endsWith('.yaml') && name !== 'cluster.yaml')
  .sort()
  .slice(0, MOST)
  .map((name) => join(FOLDER, name))
  .concat(LAB, NODE_PROGRAMS);

/** The trace hash of each scenario under this Node, by name. */
function hashes(node, executor) {
  const parameters = [MAIN, 'run', ...files, '--executor', executor, '--reporter', 'json'];
  let stdout;
  try {
    stdout = execFileSync(node, parameters, { encoding: 'utf8', maxBuffer: 1 << 28 });
  } catch (error) {
    stdout = error.stdout;
  }
  return JSON.parse(stdout).scenarios.map(({ name, traceHash }) => `${traceHash}  ${name}`);
}

const nodes = process.argv.slice(2);
let expected;
let differ = nodes.length < 2;
const plays = nodes.map((node, at) => [node, at === 0 ? 'inline' : 'threads']);
for (const [node, executor] of plays) {
  const version = execFileSync(node, ['--version'], { encoding: 'utf8' }).trim();
  const found = hashes(node, executor).join('\n');
  process.stdout.write(`${version}, ${executor}\n${found}\n`);
  expected ??= found;
  if (found !== expected || found === '') {
    process.stdout.write(`${version}, ${executor}, differs\n`);
    differ = true;
  }
}
process.exitCode = differ ? 1 : 0;
