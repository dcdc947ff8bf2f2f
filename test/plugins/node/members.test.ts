/** Each member of Node's built-in modules works in a program, or says that it is not simulated. */

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { NO_LINUX } from '../../support/system.ts';
import { printed, project, runScript, scenarioOf } from './support.ts';

const OWNERS = `{ process, performance, hooks: require('perf_hooks') }`;
const LIST = `const names = (owner) => [...Object.keys(owner), ...Object.keys(Object.getPrototypeOf(owner))];
  console.log(JSON.stringify(Object.entries(${OWNERS}).flatMap(([name, owner]) =>
    names(owner).filter((key) => owner[key] !== undefined).map((key) => [name, key, typeof owner[key]]))))`;
/** These end the process or need arguments. Other tests call them. */
const NOT_CALLED =
  /^(exit|reallyExit|abort|kill|chdir|nextTick|emitWarning|getBuiltinModule|openStdin|addUncaught\w+|\w+EventListener|dispatchEvent|importHistogram|PerformanceObserver)$/;

test.skipIf(NO_LINUX)('no public member of a built-in module is missing', async () => {
  const text = `const names = require('module').builtinModules.filter((name) => !/^_|:/.test(name));
    const typeOf = (read) => {
      try { return typeof read(); } catch (error) { return error.code; }
    };
    const isPublic = (key) => !key.startsWith('_');
    const real = process.argv[2] && JSON.parse(require('fs').readFileSync(process.argv[2], 'utf8'));
    const keysOf = (name) => real ? Object.keys(real[name] ?? {}) : Object.keys(require(name)).filter(isPublic);
    const typesOf = (name) => Object.fromEntries(keysOf(name).map((key) => [key, typeOf(() => require(name)[key])]));
    console.log(JSON.stringify(Object.fromEntries(names.map((name) => [name, typesOf(name)]))))`;
  const options = { encoding: 'utf8', stdio: 'pipe' } as const;
  const listed = execFileSync(process.execPath, [join(project({ 'a.js': text }), 'a.js')], options);
  const script = join(project({ 'app.js': text, 'real.json': listed }), 'app.js');
  const run = await play(scenarioOf({ script }, [{ host: 'm1', run: 'App real.json' }]));
  const simulated = JSON.parse(printed(run)[0]!);
  const real = Object.entries<Record<string, string>>(JSON.parse(listed));
  expect(real.length).toBeGreaterThan(45);
  const wrong = real.flatMap(([name, types]) =>
    Object.entries(types).flatMap(([key, type]) =>
      type === 'undefined' || [type, 'ERR_NOT_SIMULATED'].includes(simulated[name][key])
        ? []
        : `${name}.${key}`,
    ),
  );
  expect(wrong).toEqual([]);
});

test.skipIf(NO_LINUX)('no built-in module has a member that the real Node lacks', async () => {
  const text = `for (const name of require('module').builtinModules) {
      try { console.log(JSON.stringify([name, Object.keys(require(name))])); } catch {}
    }`;
  const lines = printed(await runScript(join(project({ 'app.js': text }), 'app.js')));
  const modules: [string, string[]][] = lines.map((line) => JSON.parse(line));
  expect(modules.length).toBeGreaterThan(45);

  // Only a process that runs a CommonJS script has `mainModule`.
  const extra = modules.flatMap(([name, keys]) =>
    keys.filter((key) => !(key in process.getBuiltinModule(name)!) && key !== 'mainModule'),
  );
  expect(extra).toEqual([]);
});

test.skipIf(NO_LINUX)('no member of `process` or `performance` throws another error', async () => {
  const list = join(project({ 'list.js': LIST }), 'list.js');
  const members: string[][] = JSON.parse(
    execFileSync(process.execPath, [list], { encoding: 'utf8' }),
  );
  expect(members.length).toBeGreaterThan(90);
  const text = `const owners = ${OWNERS};
    for (const [name, key, type] of ${JSON.stringify(members)}) {
      try {
        const value = owners[name][key];
        if (typeof value !== type) console.log(name, key, 'is', typeof value);
        else if (type === 'function' && !${NOT_CALLED}.test(key)) owners[name][key]();
      } catch (error) {
        if (error.code !== 'ERR_NOT_SIMULATED') console.log(name, key, error.message);
      }
    }
    process.setUncaughtExceptionCaptureCallback(null);
    performance.markResourceTiming({}, 'http://m1/', 'fetch');
    console.log('end')`;
  expect(printed(await runScript(join(project({ 'app.js': text }), 'app.js')))).toEqual(['end']);
});
