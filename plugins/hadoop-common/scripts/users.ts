/** The users of daemons: `HDFS_NAMENODE_USER` and similar variables of `hadoop-env.sh`. */

import { accountOf, loginEnvironment } from '../../zookeeper/api.ts';
import { complain, type HadoopScript } from './hadoop-config.ts';

/** `hadoop_build_custom_subcmd_var`: `HDFS_ZKFC_USER`. */
function userVariable(program: string, command: string): string {
  return `${program}_${command}_USER`.toUpperCase();
}

/** `hadoop_need_reexec`: whether root must run the command as another user. */
export function needsOtherUser(script: HadoopScript, command: string): boolean {
  const { sys, variables, isReexecuted, name } = script;
  const user = variables.get(userVariable(name, command));
  return sys.user === 'root' && !isReexecuted && user !== '' && user !== variables.get('USER');
}

/** `hadoop_verify_user_perm`: prints an error if only another user may run the command. */
export function refuseUser({ sys, variables, name }: HadoopScript, command: string): boolean {
  const user = variables.get(userVariable(name, command));
  if (user === '' || user === variables.get('USER')) return false;
  complain(sys, `ERROR: ${command} can only be executed by ${user}.`);
  return true;
}

/** `hadoop_uservar_su`: root may start daemons only if the user variable is set. */
export async function runAsDaemonUser(
  { sys, variables, name: program }: HadoopScript,
  command: string,
  argv: readonly string[],
): Promise<number> {
  const line = argv.map((word) => `'${word}'`).join(' ');
  if (sys.user !== 'root') {
    const options = { env: variables.environment() };
    return (await sys.spawnProgram('bash', ['bash', '-c', line], options).exited).code;
  }

  const variable = userVariable(program, command);
  const user = variables.get(variable);
  if (user === '') {
    complain(sys, `ERROR: Attempting to operate on ${program} ${command} as root`);
    return sys.fail(1, `ERROR: but there is no ${variable} defined. Aborting operation.`);
  }

  const account = accountOf(sys, user);
  if (!account) {
    return sys.fail(1, `ERROR: Refusing to run as root: ${user} account is not found. Aborting.`);
  }

  const child = sys.spawnProgram('bash', ['-bash', '-c', line], {
    env: loginEnvironment(account),
    cwd: sys.disk.exists(account.home) ? account.home : '/',
    user: account.name,
  });
  return (await child.exited).code;
}
