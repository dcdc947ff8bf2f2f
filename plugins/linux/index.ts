/** `linux`: the base of every host: a shell and its commands, ssh, faults and checks. */

import { definePlugin } from '../../core/plugin/index.ts';
import { withQueries } from '../../core/plugin/internal.ts';
import { BASICS_RULES, expectations, faults } from '../basics/api.ts';
import { advice } from './advice.ts';
import { COMMANDS, SSHD } from './commands/index.ts';
import { events } from './events.ts';
import { baseImage } from './image.ts';
import { serviceUsersInScripts } from './lib/named-folders.ts';
import { QUERIES } from './queries.ts';
import { LINUX_RULES } from './rules/index.ts';

export default definePlugin({
  name: 'linux',
  summary: 'Linux hosts: a shell, ssh, common commands, and host and network faults',
  version: '1.0.0',
  roles: {
    sshd: {
      summary: SSHD.summary,
      jvm: false,
      startup: SSHD.startup,
      states: [],
      main: SSHD.main,
    },
  },
  commands: withQueries(
    QUERIES,
    Object.fromEntries(COMMANDS.map((command) => [command.name, command])),
  ),
  services: ['sshd'],
  events,
  advice,
  faults,
  expectations,
  strictRules: [...BASICS_RULES, ...LINUX_RULES],
  image: {
    bare(host, { hosts }) {
      const installed = COMMANDS.filter(({ name }) => !host.absentPrograms?.includes(name));
      return baseImage(host, hosts, [...installed, SSHD], serviceUsersInScripts(host));
    },
  },
});
