/** The setting `serverCnxnFactory`: NIO or Netty. Only Netty supports TLS. */

import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';

export const NETTY_FACTORY = 'org.apache.zookeeper.server.NettyServerCnxnFactory';
const NIO_FACTORY = 'org.apache.zookeeper.server.NIOServerCnxnFactory';

export function usesNetty({ connectionFactory }: QuorumConfig): boolean {
  return connectionFactory === NETTY_FACTORY;
}

/** Validates `serverCnxnFactory`. @returns the Java exception that aborts start-up, or undefined if it is valid */
export function factoryProblem(config: QuorumConfig): string | undefined {
  const { connectionFactory: name, secureClientPort } = config;
  const isKnown = name === undefined || usesNetty(config) || name === NIO_FACTORY;
  if (!isKnown) {
    return `java.io.IOException: Couldn't instantiate ${name}\nCaused by: java.lang.ClassNotFoundException: ${name}`;
  }
  if (secureClientPort === 0 || usesNetty(config)) return undefined;
  return "java.lang.UnsupportedOperationException: SSL isn't supported in NIOServerCnxn";
}
