/** `kadmin.local`: changes the database of the KDC on its host. */

import { type CommandDefinition, SystemError } from '../../../core/plugin/index.ts';
import { recordRefusal, splitList } from '../../../core/plugin/internal.ts';
import { Krb5Conf } from '../../../core/plugin/kerberos.ts';
import { DATABASE, readDatabase } from '../database.ts';
import type { Kadmin } from './admin.ts';
import { RequestError } from './admin.ts';
import { ABSENT_REQUESTS, REQUESTS } from './requests.ts';

const NAME = 'kadmin.local';
const PROMPT = `${NAME}:  `;

export const kadminLocal: CommandDefinition = {
  summary: "Manages the KDC's principals, passwords and keytabs",
  usage: `${NAME} [-q REQUEST] [REQUEST...]`,
  repl: { prompt: /kadmin(\.local)?: / },
  startup: { minMs: 5, maxMs: 20 },
  async main(sys, args) {
    const [first, query = ''] = args;
    if (/^-[rpdemx]$/.test(first ?? '')) return sys.fail(1, recordRefusal(sys, NAME, first!));
    if (first?.startsWith('-') && (first !== '-q' || args.length > 2)) return sys.usage() - 1;

    const isDirect = first !== undefined && first !== '-q';
    const realm = Krb5Conf.load(sys.disk).defaultRealm ?? '';
    if (!isDirect)
      sys.print(`Authenticating as principal ${sys.user}/admin@${realm} with password.`);

    try {
      const admin = { sys, realm, database: readDatabase(sys), isQuiet: isDirect };
      if (isDirect) return await run(admin, args);
      if (first === '-q') return await run(admin, wordsOf(query));
      return await converse(admin);
    } catch (error) {
      if (!(error instanceof SystemError) || error.subject !== DATABASE) throw error;
      const why = `Cannot open DB2 database '${DATABASE}': No such file or directory`;
      return sys.fail(1, `${NAME}: ${why} while initializing ${NAME} interface`);
    }
  },
};

/** Reads requests until `quit`. */
async function converse(admin: Kadmin): Promise<number> {
  const { sys } = admin;
  for (;;) {
    if (sys.stdin.interactive) sys.stdout.write(PROMPT);
    const line = await sys.stdin.readLine();
    const words = wordsOf(line ?? 'quit');
    if (/^(q|quit|exit)$/.test(words[0] ?? '')) return 0;
    if (words.length > 0) await run(admin, words);
  }
}

/** Returns 1 for an unknown or unmodelled request, and 0 for any other, even if it fails. */
async function run(admin: Kadmin, [name = '', ...args]: readonly string[]): Promise<number> {
  const request = REQUESTS.find(({ names }) => names.includes(name));
  if (splitList(ABSENT_REQUESTS).includes(name))
    return admin.sys.fail(1, recordRefusal(admin.sys, NAME, name));
  if (!request) return admin.sys.fail(1, `${NAME}: Command not found ${name}`);
  try {
    await request.run(admin, args);
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    admin.sys.stderr.write(`${error.message}\n`);
  }
  return 0;
}

/** Splits at blanks outside of quotes. */
function wordsOf(line: string): string[] {
  const words = line.match(/(?:"[^"]*"?|'[^']*'?|[^\s"'])+/g) ?? [];
  return words.map((word) => word.replace(/"([^"]*)"?|'([^']*)'?/g, '$1$2'));
}
