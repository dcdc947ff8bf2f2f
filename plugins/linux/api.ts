/** The API of `linux` for other plugins: accounts, paths, the ssh client and the shell. */

export * from './deletions.ts';
export { baseImage } from './image.ts';
export { accountOf, groupNamesOf, hasPermission, loginEnvironment } from './lib/accounts.ts';
export { compilePattern, patternChars } from './lib/glob.ts';
export {
  assignmentsOf,
  directoriesOwnedBy,
  homeFolderAliases,
  isPlainPath,
  namedFolder,
  serviceUsersInScripts,
} from './lib/named-folders.ts';
export { baseName, directoryName as dirname, joinPath, resolvePath } from './lib/paths.ts';
export { findUnmodelledConstruct, sourceFile } from './shell/source.ts';
export { Variables } from './shell/variables.ts';
export { SSHD_CONFIG, SSHD_CONFIG_PATH } from './ssh/admission.ts';
export { loginWith, SshChannel, SshFailure } from './ssh/client.ts';
export { decodeJson, type ExecRequest, type ExitReply } from './ssh/frames.ts';
export {
  formatPrivateKey,
  formatPublicKey,
  INSTALLED_KEY,
  readPrivateKey,
  type SshKey,
} from './ssh/keys.ts';
