/** Colon commands that look into real members. */

import { type ColonCommand, resolveHost, throwUsage } from './colon-command.ts';

const DEFAULT_LINES = 20;
const FOLLOW_WORDS = ['follow', '-f', '--follow'];

export const MEMBER_COMMANDS: readonly ColonCommand[] = [
  {
    name: 'logs',
    usage: ':logs [db] [20] [follow]',
    about: 'Show the last lines of a real member; with `follow`, also new ones until Ctrl-C',
    needsMembers: true,
    read(argument, context) {
      const words = argument.split(/\s+/).filter(Boolean);
      const follows = words.some((word) => FOLLOW_WORDS.includes(word));
      const digits = words.find((word) => /^\d+$/.test(word));
      const [name, more] = words.filter((word) => word !== digits && !FOLLOW_WORDS.includes(word));
      if (more !== undefined) throwUsage(this, 'takes a host, a number and `follow`');

      const host = name && resolveHost(name, context);
      return { kind: 'logs', host, count: Number(digits ?? DEFAULT_LINES), follows };
    },
  },
  {
    name: 'exec',
    usage: ':exec db [psql -U app]',
    about: "Run a program in a real member's container, with a terminal; by default, `sh`",
    needs: 'needs a host',
    needsMembers: true,
    read(argument, context) {
      const [, name = '', line] = /^(\S+)\s*(.*)$/s.exec(argument) ?? [];
      return { kind: 'exec', host: resolveHost(name, context), line: line || 'sh' };
    },
  },
];
