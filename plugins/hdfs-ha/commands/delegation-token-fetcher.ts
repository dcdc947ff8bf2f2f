/** `org.apache.hadoop.hdfs.tools.DelegationTokenFetcher` (`hdfs fetchdt`): a delegation token in a file. */

import { type System, SystemError } from '../../../core/plugin/index.ts';
import {
  describeException,
  formatTokenFile,
  formatTokenIdentifier,
  GENERIC_USAGE,
  JavaException,
  readTokenFile,
  type Token,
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

const ACTIONS = ['--renew', '--cancel', '--print'];

export const tokenFetcher = hdfsTool({
  summary: 'Fetches, renews and cancels delegation tokens: hdfs fetchdt',
  usage: 'hdfs fetchdt [--renewer NAME | --renew | --cancel | --print] FILE',
  async run({ sys, conf, log }, args) {
    const words = args.map((word) => word.replace(/^--?(?=[a-z])/, '--'));
    const at = words.indexOf('--renewer');
    const [, renewer] = at < 0 ? [] : words.splice(at, 2);
    const options = words.filter((word) => word.startsWith('--'));
    const [path, ...more] = words.filter((word) => !word.startsWith('--'));
    const isValid = options.every((word) => word === '--verbose' || ACTIONS.includes(word));
    if (path === undefined || more.length > 0 || !isValid) {
      sys.stderr.write(`ERROR: Must specify exactly one token file\n${USAGE}${GENERIC_USAGE}`);
      log.info('util.ExitUtil', 'Exiting with status 1: ExitException');
      return 1;
    }

    try {
      const fs = DistributedFileSystem.of(sys, conf);
      const action = ACTIONS.find((name) => options.includes(name));
      if (renewer === undefined && action) {
        for (const token of readTokenFile(sys, path)) {
          if (action === '--print') sys.print(describe(token, options.includes('--verbose')));
          else if (action === '--cancel') await cancelToken(fs.client, token);
          else await fs.client.namenode.renewDelegationToken({ identifier: token.identifier });
        }
        return 0;
      }

      const token = await getDelegationToken(fs.client, renewer ?? '');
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

function describe({ identifier, service }: Token, isVerbose: boolean): string {
  const { kind, sequence, owner, renewer } = identifier;
  const name = owner.replace(/[/@].*/, '');
  const shown = isVerbose
    ? formatTokenIdentifier(identifier)
    : `${kind} token ${sequence} for ${name} with renewer ${renewer}`;
  return `Token (${shown}) for ${service}`;
}

function save(sys: System, path: string, token: Token): void {
  const file = path.startsWith('/') ? path : `${sys.cwd}/${path}`;
  sys.disk.write(file, formatTokenFile([token]));
  sys.disk.chmod(file, 0o600);
}
