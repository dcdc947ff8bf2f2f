/** Exceptions of YARN, which travel over RPC by their class names. */

import { JavaException } from '../../hadoop-common/api.ts';

const PACKAGE = 'org.apache.hadoop.yarn.exceptions';

export const YARN_EXCEPTIONS = {
  yarn: `${PACKAGE}.YarnException`,
  runtime: `${PACKAGE}.YarnRuntimeException`,
  applicationNotFound: `${PACKAGE}.ApplicationNotFoundException`,
  attemptNotFound: `${PACKAGE}.ApplicationAttemptNotFoundException`,
  containerNotFound: `${PACKAGE}.ContainerNotFoundException`,
  notRegistered: `${PACKAGE}.ApplicationMasterNotRegisteredException`,
  invalidMasterRequest: `${PACKAGE}.InvalidApplicationMasterRequestException`,
  invalidContainer: `${PACKAGE}.InvalidContainerException`,
  invalidService: `${PACKAGE}.InvalidAuxServiceException`,
  invalidResourceRequest: `${PACKAGE}.InvalidResourceRequestException`,
} as const;

export function yarnException(message: string): JavaException {
  return new JavaException(YARN_EXCEPTIONS.yarn, message);
}

/** A fatal error, such as invalid configuration, that makes the process exit. */
export function yarnRuntimeException(message: string): JavaException {
  return new JavaException(YARN_EXCEPTIONS.runtime, message);
}
