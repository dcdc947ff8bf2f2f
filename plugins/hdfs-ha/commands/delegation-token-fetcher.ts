/** `org.apache.hadoop.hdfs.tools.DelegationTokenFetcher` (`hdfs fetchdt`): a delegation token in a file. */

import { type System, SystemError } from '../../../core/plugin/index.ts';
import {
  describeException,
  GENERIC_USAGE,
  identifierText,
  JavaException,
  readTokenFile,
  type Token,
  tokensText,
} from '../../hadoop-common/api.ts';
import { cancelToken, getDelegationToken } from '../client/delegation-token.ts';
import { DistributedFileSystem } from '../client/distributed-file-system.ts';
import { hdfsTool } from './hdfs-tool.ts';

const USAGE = `fetchdt <opts> <token file>
Options:
  --webservice <url>  not modelled
  --renewer <name>    who may renew the new token
  --cancel            end the token in the file
  --renew             extend the token in the file
  --print [--verbose] show the token in the file

`;

export const tokenFetcher = hdfsTool({
  summary: 'Gets, renews and cancels delegation tokens: hdfs fetchdt',
  usage: 'hdfs fetchdt [--renewer NAME | --renew | --cancel | --print] FILE',
  async run({ sys, conf, log }, args) {
    const line = parse(args);
    const [path] = line.files;
    if (path === undefined || line.files.length > 1 || line.isWrong) {
      sys.stderr.write(`ERROR: Must specify exactly one token file\n${USAGE}${GENERIC_USAGE}`);
      log.info('util.ExitUtil', 'Exiting with status 1: ExitException');
      return 1;
    }
    try {
      const fs = DistributedFileSystem.of(sys, conf);
      if (line.renewer === undefined && line.action) {
        for (const token of readTokenFile(sys, path)) await use(fs, token, line);
        return 0;
      }
      const token = await getDelegationToken(fs.client, line.renewer ?? '');
      if (token) save(sys, path, token);
      else sys.stderr.write(`ERROR: Failed to fetch token from ${fs.uri}\n`);
      return 0;
    } catch (error) {
      if (error instanceof SystemError) {
        return sys.fail(1, `Exception in thread "main" java.io.FileNotFoundException: ${path}`);
      }
      if (!(error instanceof JavaException)) throw error;
      return sys.fail(1, `Exception in thread "main" ${describeException(error)}`);
    }
  },
});

interface Line {
  readonly files: readonly string[];
  readonly renewer: string | undefined;
  readonly action: 'renew' | 'cancel' | 'print' | undefined;
  readonly isVerbose: boolean;
  readonly isWrong: boolean;
}

function parse(args: readonly string[]): Line {
  const words = args.map((word) => word.replace(/^--?(?=[a-z])/, '--'));
  const at = words.indexOf('--renewer');
  const rest = words.filter((_, index) => at < 0 || (index !== at && index !== at + 1));
  const options = rest.filter((word) => word.startsWith('--'));
  const action = (['renew', 'cancel', 'print'] as const).find((name) =>
    options.includes(`--${name}`),
  );
  return {
    files: rest.filter((word) => !word.startsWith('--')),
    renewer: at < 0 ? undefined : words[at + 1],
    action,
    isVerbose: options.includes('--verbose'),
    isWrong: options.some((word) => !/^--(renew|cancel|print|verbose)$/.test(word)),
  };
}

async function use(fs: DistributedFileSystem, token: Token, { action, isVerbose }: Line) {
  const { identifier, service } = token;
  const { kind, sequence, owner, renewer } = identifier;
  const name = owner.replace(/[/@].*/, '');
  const shown = isVerbose
    ? identifierText(identifier)
    : `${kind} token ${sequence} for ${name} with renewer ${renewer}`;
  if (action === 'print') fs.client.sys.print(`Token (${shown}) for ${service}`);
  else if (action === 'cancel') await cancelToken(fs.client, token);
  else await fs.client.namenode.renewDelegationToken({ identifier });
}

function save(sys: System, path: string, token: Token): void {
  const file = path.startsWith('/') ? path : `${sys.cwd}/${path}`;
  sys.disk.write(file, tokensText([token]));
  sys.disk.chmod(file, 0o600);
}
