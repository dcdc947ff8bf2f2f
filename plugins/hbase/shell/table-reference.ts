/** `Hbase::Table`: what `create` and `get_table` return, with commands as methods. */

import type { Shell } from './command.ts';
import { notModelled } from './ruby/errors.ts';
import type { RubyObject } from './ruby/values.ts';

const METHODS =
  /^(?:put|get|scan|count|delete|deleteall|incr|get_counter|append|get_splits|enable|disable|flush|drop|describe)$/;

export function tableReference(name: string, shell: Shell): RubyObject {
  return {
    inspected: `Hbase::Table - ${name}`,
    call(method, args) {
      const command = METHODS.test(method) ? shell.find(method) : undefined;
      if (!command) throw notModelled(`The method Hbase::Table#${method} is`);
      return shell.run(method, command, [name, ...args]);
    },
  };
}
