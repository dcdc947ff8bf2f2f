/** Trace events of the user's programs. */

import { t } from '../../core/plugin/index.ts';

const role = t.text({ about: 'the name of the program' });
const text = t.text({ about: 'the line' });

export const events = {
  printed: t.event({ role, text }, ({ text }) => `prints "${text}"`, { importance: 'low' }),
  polled: t.event(
    {
      role,
      outcome: t.oneOf(['answered', 'failed', 'timeout'], { about: 'how the poll ended' }),
      text: t.text({ about: 'the line that shows the new state, or else the start of the answer' }),
    },
    ({ outcome, text }) => {
      if (outcome === 'timeout') return 'does not answer the poll in time';
      return outcome === 'answered' ? `answers "${text}"` : `fails the poll${text && `: ${text}`}`;
    },
    { importance: 'low' },
  ),
  health: t.event(
    {
      role,
      status: t.oneOf(['starting', 'healthy', 'unhealthy', 'unchecked'], {
        about: 'what its healthcheck or its ports show; `unchecked` if it has neither',
      }),
      why: t.text({ about: 'why it is not healthy' }),
    },
    ({ status, why }) => `is ${status}${why && `: ${why}`}`,
  ),
  acted: t.event(
    { role, state: t.text({ about: 'the state under `exclusive`' }), text },
    ({ state, text }) => `acts as ${state}: "${text}"`,
    { importance: 'high' },
  ),
  quit: t.event(
    { role, status: t.int({ about: 'the exit status of the real process' }) },
    ({ status }) => `exits with status ${status}, although no step has stopped it`,
    { importance: 'low' },
  ),
  'adapter-failed': t.event(
    { role, why: t.text({ about: 'what happened to the adapter' }) },
    ({ role, why }) => `gives up, because the adapter ${role} ${why}`,
    { importance: 'high' },
  ),
  crashed: t.event(
    {
      role,
      error: t.text({
        about: 'the name and the message of the error, or the last error line of a real process',
      }),
      place: t.text({ about: 'file and line; empty if the error has no stack' }),
      status: t.int({ about: 'the exit status of a real process', optional: true }),
      first: t.text({
        about: 'the first line of a real process that reached no state, if it is not the error',
        optional: true,
      }),
    },
    ({ error, place, status, first }) =>
      status === undefined
        ? `does not catch ${error}${place && ` (${place})`}`
        : `crashes with status ${status}${error && ` after ${first ? `"${first}" … ` : ''}"${error}"`}`,
    { importance: 'high' },
  ),
};
