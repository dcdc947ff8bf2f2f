/** env and printenv: print the environment. env also runs a command in a modified environment. */

import { addScenarioVariable } from '../../../core/plugin/internal.ts';
import { command } from '../lib/command.ts';
import { execAsChild } from '../lib/relay.ts';

export const env = command({
  name: 'env',
  summary: 'Prints the environment, or runs a command in a modified environment',
  usage: 'env [-i] [-u NAME] [NAME=VALUE]... [COMMAND [ARG]...]',
  options: {
    flags: 'i',
    values: 'u',
    long: { 'ignore-environment': 'i', unset: 'u' },
    ordered: true,
    usageCode: 125,
  },
  async main(sys, options) {
    const environment = new Map(options.has('i') ? [] : sys.env);
    for (const { value } of options.values) environment.delete(value);
    const argv = [...options.operands];
    while (argv[0]?.includes('=')) {
      const [name = '', value = ''] = argv.shift()!.split(/=(.*)/s);
      environment.set(name, value);
      addScenarioVariable(sys, name);
    }
    const describe = (word: string, reason: string) => `‘${word}’: ${reason}`;
    if (argv.length > 0) return execAsChild(sys, 'env', argv, { env: environment }, describe);
    for (const [name, value] of environment) sys.print(`${name}=${value}`);
    return 0;
  },
});

export const printenv = command({
  name: 'printenv',
  summary: 'Prints environment variables',
  usage: 'printenv [NAME]...',
  options: { usageCode: 2 },
  main(sys, { operands }) {
    if (operands.length === 0) for (const [name, value] of sys.env) sys.print(`${name}=${value}`);
    const values = operands.map((name) => sys.env.get(name));
    for (const value of values) if (value !== undefined) sys.print(value);
    return values.includes(undefined) ? 1 : 0;
  },
});
