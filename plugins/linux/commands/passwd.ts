/** passwd and chpasswd. They check their input but store nothing, since hosts accept every password. */

import type { System } from '../../../core/plugin/index.ts';
import { readAccounts } from '../lib/accounts.ts';
import { command } from '../lib/command.ts';
import { CommandError, NotModelled } from '../lib/errors.ts';
import { linesOf, readText } from '../lib/files.ts';
import { expectOperands } from '../lib/options.ts';

const TOKEN_ERROR = 'Authentication token manipulation error';
const EMPTY_PASSWORD = 'No password has been supplied.\n';
const MAX_ATTEMPTS = 3;

export const passwd = command({
  name: 'passwd',
  summary: 'Asks for a new password; every password stays valid',
  usage: 'passwd [USER]',
  async main(sys, { operands }) {
    const [user = sys.user] = expectOperands(operands, 0, 1);
    if (!isUser(sys, user)) throw new CommandError(`user '${user}' does not exist`);
    if (sys.user !== 'root') {
      if (user === sys.user) throw new NotModelled('checking the current password');
      throw new CommandError(`You may not view or modify password information for ${user}.`);
    }

    if (!(await askForPassword(sys)))
      throw new CommandError(`${TOKEN_ERROR}\npasswd: password unchanged`, 10);
    sys.stderr.write('passwd: password updated successfully\n');
  },
});

export const chpasswd = command({
  name: 'chpasswd',
  summary: 'Reads lines of USER:PASSWORD; every password stays valid',
  usage: 'chpasswd',
  async main(sys) {
    let code = 0;
    for (const [index, line] of linesOf(await readText(sys, '-')).entries()) {
      const [, user, password] = /^([^:]*):(.*)$/s.exec(line) ?? [];
      if (user === undefined)
        code = sys.fail(1, `chpasswd: line ${index + 1}: missing new password`);
      else if (sys.user !== 'root' || !isUser(sys, user) || !password) {
        if (!password && isUser(sys, user)) sys.stderr.write(EMPTY_PASSWORD.repeat(MAX_ATTEMPTS));
        sys.stderr.write(
          `chpasswd: (user ${user}) pam_chauthtok() failed, error:\n${TOKEN_ERROR}\n`,
        );
        code = sys.fail(1, `chpasswd: (line ${index + 1}, user ${user}) password not changed`);
      }
    }

    return code;
  },
});

function isUser(sys: System, user: string): boolean {
  return readAccounts(sys).some(({ name }) => name === user);
}

/** @returns whether the same password was typed twice */
async function askForPassword({ stdin, stderr }: System): Promise<boolean> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const answers: string[] = [];
    for (const prompt of ['New password: ', 'Retype new password: ']) {
      stderr.write(prompt);
      const answer = await stdin.readLine();
      if (answer === undefined) {
        stderr.write('Password change has been aborted.\n');
        return false;
      }
      answers.push(answer);
    }

    if (answers[0] !== answers[1]) {
      stderr.write('Sorry, passwords do not match.\n');
      return false;
    }
    if (answers[0] !== '') return true;
    stderr.write(EMPTY_PASSWORD);
  }

  return false;
}
