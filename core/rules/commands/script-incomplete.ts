/**
 * A command could not do its job on the simulated host: a program is missing, a feature is not modelled, or it cannot
 * reach a real process. That is called a gap. It does not matter whether anything used the result: a script whose `sed`
 * is refused goes on, ends with status 0, and has changed nothing.
 *
 * A program that the cluster lists under `absent-programs` is no gap, and neither is an error that the step expects
 * (core/timeline/assertions/gaps.ts). The note only informs if the plugin that runs the script declares that its result
 * does not matter.
 */

import { isMessage, msg, type Text } from '../../base/errors/message.ts';
import type { Observation } from '../../base/observation.ts';
import type { Note } from '../../result/note.ts';
import type { Gap } from '../../simulator/host/records/gaps.ts';
import type { Suggestion } from '../plugin-code/spelling.ts';
import { applySuggestion } from '../plugin-code/spelling.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** A script of a daemon or workload needed a program or feature. `notFound` is set for a program. */
    'program-unavailable': Suggestion & { name: string; notFound?: string | undefined };
    /** A gap that belongs to no step in the user's files. */
    'gap-outside-step': {
      name: string;
      notFound: string;
      isInStartStage: boolean;
      isRemoved?: boolean;
    };
    /** A gap of a step that has passed. `roles` are those of all hosts, and `realPrograms` run as real processes. */
    'command-gap': {
      gap: Gap;
      host: string;
      commandLine: string;
      roles: readonly string[];
      realPrograms: readonly string[];
    };
    /** A real client has exited with a status by which a shell says that it could not run a command. */
    'client-cannot-run': { program: string; host: string; status: number };
  }
}

const BRACKETED_LETTER = /\[(\w)\]/g;
/** A real process is listed under its program's name, but its sockets are not. */
const SOCKET_TOOLS = ['ss', 'netstat', 'lsof', 'fuser'];

export const scriptIncomplete: Rule = {
  code: 'check/script-incomplete',
  effect: 'doubts',
  message:
    'its script needs `{name}`, which the simulated host lacks, so the real script may behave differently',
  hint: 'Provide it as a shell script on the host, or as a plugin command. If the result does not matter, waive this note with `without`.',
  judge: {
    'program-unavailable': ({ name, notFound, ...suggestion }) => ({
      facts: { name, ...(notFound !== undefined && { notFound }) },
      ...applySuggestion(suggestion),
    }),

    'gap-outside-step'({ name, notFound, isInStartStage }) {
      // An operation that could not run has an unknown outcome, and an unknown `delete` can explain any lost write.
      if (!isInStartStage) return { facts: { name, notFound } };

      return {
        message: msg`[gap-in-start] starting the cluster needs \`${name}\`, which the simulated host lacks, so the real daemons may start differently`,
        hint: msg`[gap-in-start-hint] Look for it in the start commands and in files such as \`hadoop-env.sh\`. If your hosts lack it too, list it under \`absent-programs\`. If its result does not matter, add \`without: { warning: check/script-incomplete, because: … }\` to the cluster. Otherwise, use a copy of the file that has the result in its place.`,
      };
    },

    'command-gap'(observation) {
      const [message, hint] = describeGap(observation) ?? [];
      return message !== undefined && { message, hint };
    },

    // A step that expects a refusal would otherwise accept the failure of a client that is not installed.
    'client-cannot-run': ({ program, host, status }) => ({
      message: msg`[client-cannot-run] ${program} on ${host} exited with status ${status}, which means that the shell could not find or execute a command`,
      hint: msg`[install-client] Install it, on the machine or in the program's image, or correct the command. If the status is intended, waive this note with \`without\`.`,
    }),
  },
};

/** Whether the note is about a single step or the start stage, as opposed to the script of a daemon or workload. */
export function isStepGap({ code, message }: Note): boolean {
  return code === scriptIncomplete.code && isMessage(message) && message.code.startsWith('gap-');
}

export function isStartGap({ message }: Note): boolean {
  return isMessage(message) && message.code === 'gap-in-start';
}

function describeGap(
  observation: Observation<'command-gap'>,
): readonly [message: Text, hint: Text] | undefined {
  const { gap, realPrograms } = observation;

  switch (gap.kind) {
    case 'missing':
      return [
        msg`[gap-missing] \`${gap.name}\` is missing or not executable, so it did not run`,
        gap.offPath
          ? msg`[gap-off-path-hint] On ${gap.offPath.host}, it is installed but not on the PATH. A command that \`ssh\` or \`sudo\` starts does not get the PATH of a login. Write \`${gap.offPath.path}\`.`
          : msg`[gap-missing-hint] Check its name, and for a real tool, its \`command\` under \`programs\`. If your hosts lack it too, list it under \`absent-programs\`. Otherwise, \`write\` a script that stands in for it.`,
      ];
    case 'refused':
      return [
        msg`[gap-refused] ${gap.name} is not modelled, so the step did not do all that it says`,
        msg`[use-command-modelled] Use a command that is modelled, or expect \`not modelled\` in its output.`,
      ];
    case 'simplified':
      return [
        msg`[gap-simplified] ${gap.name} is not modelled, so a real host may give another result`,
        msg`[gap-simplified-hint] Change the command, or waive this note with \`without\` if the result does not matter.`,
      ];
    case 'limit':
      return [
        msg`[gap-limit] \`${gap.setting}\` is not enforced, so no process runs into this limit`,
        msg`[gap-limit-hint] Remove the limit, and inject the failure that it would cause as a fault.`,
      ];
    case 'usage':
      return [
        msg`[gap-usage] ${gap.tool} failed because it rejected its arguments, so it has tried nothing`,
        msg`[gap-usage-hint] Correct the command. To test the usage error itself, run the command on its own and expect its text.`,
      ];
    case 'redirect': {
      const client = realPrograms.find((name) => gap.argv.includes(name));
      if (client === undefined) return undefined;
      return [
        msg`[gap-redirect] ${client} did not run, because a redirection failed on the simulated disk`,
        msg`[gap-redirect-hint] Pass a real file as an argument, or create a simulated one with \`write\`.`,
      ];
    }
    case 'port':
      return [
        msg`[gap-port] a simulated command cannot reach a real process at ${`${gap.host}:${gap.port}`}, so it is always refused`,
        msg`[gap-port-hint] Declare the port as the program's \`http\`, or use a real client from \`programs\`.`,
      ];
    case 'unseen':
      if (asksAboutKnownName(gap, observation)) return undefined;
      return [
        msg`[gap-unseen] \`${gap.tool}\` does not see the real processes on ${gap.host}, nor their sockets`,
        msg`[gap-unseen-hint] Use a \`process\` check, or a real client from \`programs\`.`,
      ];
    case 'unseen-file':
      return [
        msg`[gap-unseen-file] \`rm\` has removed nothing at ${gap.path}, since it does not see the files of the real processes on ${gap.host}`,
        msg`[gap-unseen-file-hint] Declare a real program for that, such as \`Wipe: { command: 'rm -r "\${{ data }}"/*' }\`.`,
      ];
    default:
      return undefined;
  }
}

/** The simulation knows the answer if the command asks about one of its roles, programs or ports. */
function asksAboutKnownName(
  gap: Extract<Gap, { kind: 'unseen' }>,
  { commandLine, roles, realPrograms }: Observation<'command-gap'>,
): boolean {
  const visibleNames = SOCKET_TOOLS.includes(gap.tool)
    ? roles.filter((role) => !realPrograms.includes(role))
    : [...roles, ...realPrograms];

  // `grep [N]ameNode` is the usual way to leave out grep itself.
  const words = (gap.wanted ?? commandLine).replace(BRACKETED_LETTER, '$1').split(/[^\w-]+/);
  return [...visibleNames, ...gap.knownPorts].some((name) => words.includes(String(name)));
}

export function examples(): Example[] {
  const command = {
    kind: 'command-gap',
    host: 'm1',
    commandLine: '',
    roles: ['NameNode', 'redis'],
    realPrograms: ['redis'],
  } as const;
  const unseen = { kind: 'unseen', host: 'm1', tool: 'ps', knownPorts: [8020] } as const;
  const outside = { kind: 'gap-outside-step', name: 'nproc', notFound: 'nproc' } as const;
  return [
    {
      shows: 'a health script needs a missing program',
      observation: { kind: 'program-unavailable', name: 'smartctl' },
      gives: { says: 'its script needs `smartctl`' },
    },
    {
      shows: "a user's plugin says that its result does not matter",
      observation: { kind: 'program-unavailable', name: 'smartctl', isMinor: true },
      gives: { says: 'its script needs `smartctl`', isMinor: true },
    },
    {
      shows: 'it also names the program that was meant',
      observation: {
        kind: 'program-unavailable',
        name: 'smartcl',
        isMinor: true,
        meant: 'smartctl',
      },
      gives: { says: '`smartctl`?' },
    },
    {
      shows: 'an operation of a workload needs a missing program',
      observation: { ...outside, isInStartStage: false },
      gives: { says: 'needs `nproc`' },
    },
    {
      shows: 'so does `hadoop-env.sh`',
      observation: { ...outside, isInStartStage: true },
      gives: { says: 'starting the cluster needs `nproc`' },
    },
    {
      shows: 'a real client is not installed',
      observation: { kind: 'client-cannot-run', program: 'psql', host: 'c1', status: 127 },
      gives: { says: 'psql on c1 exited with status 127' },
    },
    {
      shows: "a step's program is missing",
      observation: { ...command, gap: { kind: 'missing', name: 'psql' } },
      gives: { says: '`psql` is missing' },
    },
    {
      shows: 'it is only off the PATH',
      observation: {
        ...command,
        gap: { kind: 'missing', name: 'hdfs', offPath: { host: 'm2', path: '/opt/hdfs' } },
      },
      gives: { says: 'On m2, it is installed but not on the PATH' },
    },
    {
      shows: 'an option is refused',
      observation: { ...command, gap: { kind: 'refused', name: 'sed -z' } },
      gives: { says: 'did not do all that it says' },
    },
    {
      shows: 'a result is simplified',
      observation: { ...command, gap: { kind: 'simplified', name: 'a trap' } },
      gives: { says: 'may give another result' },
    },
    {
      shows: 'a limit is not enforced',
      observation: { ...command, gap: { kind: 'limit', setting: 'ulimit -n 9' } },
      gives: { says: '`ulimit -n 9` is not enforced' },
    },
    {
      shows: 'a usage error passes for the expected failure',
      observation: { ...command, gap: { kind: 'usage', tool: 'hdfs' } },
      gives: { says: 'hdfs failed because it rejected' },
    },
    {
      shows: 'a real port is out of reach',
      observation: { ...command, gap: { kind: 'port', host: 'm2', port: 6379 } },
      gives: { says: 'real process at m2:6379' },
    },
    {
      shows: 'a real client cannot read a simulated file',
      observation: { ...command, gap: { kind: 'redirect', argv: ['redis'] } },
      gives: { says: 'redis did not run' },
    },
    {
      shows: 'a simulated command would fail alike on a real host',
      observation: { ...command, gap: { kind: 'redirect', argv: ['cat'] } },
      gives: 'nothing',
    },
    {
      shows: '`ps` cannot know what else runs',
      observation: { ...command, commandLine: 'ps ax | grep nginx', gap: unseen },
      gives: { says: '`ps` does not see the real processes on m1' },
    },
    {
      shows: 'it knows the roles',
      observation: { ...command, commandLine: 'ps ax | grep [N]ameNode', gap: unseen },
      gives: 'nothing',
    },
    {
      shows: 'it lists a real process by its program',
      observation: { ...command, roles: [], gap: { ...unseen, wanted: 'redis' } },
      gives: 'nothing',
    },
    {
      shows: "`ss` does not list that one's sockets",
      observation: { ...command, gap: { ...unseen, tool: 'ss', wanted: 'redis' } },
      gives: { says: '`ss` does not see' },
    },
    {
      shows: 'it lists those of a simulated role',
      observation: { ...command, gap: { ...unseen, tool: 'ss', wanted: 'NameNode' } },
      gives: 'nothing',
    },
    {
      shows: 'it knows the simulated ports',
      observation: { ...command, gap: { ...unseen, tool: 'ss', wanted: ':8020' } },
      gives: 'nothing',
    },
    {
      shows: 'a gap of another rule',
      observation: { ...command, gap: { kind: 'clock' } },
      gives: 'nothing',
    },
  ];
}
