/** Prints the globals and built-in module exports of this Node as JSON, and whether each is trapped for plugins. */

import { builtinModules } from 'node:module';
import { trapAllNodeApis, trapCommonNodeApis } from '../../core/workers/forbidden-calls.ts';
import { describe, resolveOwner } from './describe.cjs';

/** Globals that mix pure members with others. */
const NAMESPACES = ['Atomics', 'Date', 'Intl', 'Math', 'Temporal', 'Temporal.Now'];
const ALIASES = ['assert/strict', 'inspector/promises', 'path/posix', 'path/win32', 'sys'];

const modules = builtinModules
  .filter((name) => !name.startsWith('_') && !ALIASES.includes(name))
  .map((name) => (name.startsWith('node:') ? name : `node:${name}`));

/** Leaves out private members, and constants such as `O_RDONLY`. */
function namesOf(owner) {
  const holder = resolveOwner(owner) ?? {};
  const isConstant = (name) => name === name.toUpperCase() && Object(holder[name]) !== holder[name];
  const names = modules.includes(owner) ? Object.keys(holder) : Object.getOwnPropertyNames(holder);
  return names.filter((name) => !name.startsWith('_') && !isConstant(name));
}

function implementationOf({ owner, name }) {
  const { get, value } = Object.getOwnPropertyDescriptor(resolveOwner(owner), name);
  return get ?? value;
}

const apis = ['globalThis', ...NAMESPACES, ...modules]
  .flatMap((owner) => namesOf(owner).map((name) => ({ owner, name })))
  .map((api) => ({ ...api, ...describe(api) }))
  .filter(({ isPresent }) => isPresent);
const before = apis.map(implementationOf);
trapCommonNodeApis(() => undefined);
trapAllNodeApis();
const isTrapped = (api, at) => !Object.is(implementationOf(api), before[at]);
process.stdout.write(
  JSON.stringify(apis.map((api, at) => ({ ...api, isTrapped: isTrapped(api, at) }))),
);
