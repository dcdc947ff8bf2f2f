/** `translate_hbase_exceptions`: the shell's messages for the exceptions of HBase. */

import { JavaException } from '../../hadoop-common/api.ts';
import { HBASE_EXCEPTION as X } from '../protocols/exceptions.ts';
import { FilterNotModelled } from '../protocols/row-filter.ts';
import { RubyError } from './ruby/errors.ts';
import { rubyToString, type Value } from './ruby/values.ts';

const REMOTE_WRAPPER = 'org.apache.hadoop.hbase.ipc.RemoteWithExtrasException';

const TEXTS: Readonly<Record<string, (error: JavaException, first: string) => string | undefined>> =
  {
    [X.tableNotFound]: (error, first) => `Unknown table ${oneWord(error) ?? first}!`,
    [X.tableNotEnabled]: (_error, first) => `Table ${first} is disabled!`,
    [X.tableNotDisabled]: ({ message }) => `Table ${message} should be disabled!`,
    [X.namespaceNotFound]: ({ message }) => `Unknown namespace ${message}!`,
    [X.quotaExceeded]: ({ message }) => message,
    [X.rpcThrottling]: ({ message }) => message.slice(0, 1).toUpperCase() + message.slice(1),
    [X.snapshotMissing]: (_error, first) => `Unknown snapshot ${first}!`,
    [X.doNotRetry]: (error) =>
      error.message.endsWith('quota support disabled')
        ? 'Quota Support disabled. Please enable in configuration.'
        : undefined,
    [X.tableExists]: (error, first) => `Table already exists: ${oneWord(error) ?? first}!`,
  };

/** @returns undefined for errors that are bugs of the simulation */
export function toRubyError(error: unknown, args: readonly Value[]): RubyError | undefined {
  if (error instanceof RubyError) return error;
  if (!(error instanceof JavaException)) return undefined;
  const translated = TEXTS[error.javaClass]?.(error, rubyToString(args[0] ?? null));
  return translated === undefined
    ? new UnhandledException(error)
    : new RubyError('RuntimeError', translated);
}

/** An exception that the shell does not translate. */
class UnhandledException extends RubyError {
  constructor(private readonly exception: JavaException) {
    // The message of an exception that a server has sent starts with its class.
    const message = exception.remote ? exception.text : exception.message;
    const missing = exception instanceof FilterNotModelled ? exception.filter : undefined;
    super(`Unhandled Java exception: ${exception.javaClass}`, message, missing);
  }

  /** JRuby prints the root cause twice. For a server's exception, that is the wrapper in which it arrived. */
  override get fatalText(): string {
    const { javaClass, remote } = this.exception;
    const rootClass = remote ? REMOTE_WRAPPER : javaClass;
    const title = remote ? `${REMOTE_WRAPPER}(${javaClass})` : javaClass;
    return `Unhandled Java exception: ${title}: ${this.message}\n${rootClass}: ${this.message}`;
  }
}

function oneWord({ message }: JavaException): string | undefined {
  return /\s/.test(message) || message === '' ? undefined : message;
}
