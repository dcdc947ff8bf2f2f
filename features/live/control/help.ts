/** The response to `GET /` of the control endpoint. */

export const HELP = `A cluster served by quorate.

POST /step      runs one scenario step, sent as application/json or application/yaml:
                  curl -H 'content-type: application/yaml' \\
                    --data '{ fault: kill, process: leader of zookeeper }' <this address>/step
                200: passed, 422: failed, 400: invalid. The response has the details
GET  /hosts     the daemons of each host, their states, and the local addresses
GET  /log       the output of a real member: ?host=<name>; &from=<n> starts at the nth line.
                The header Quorate-Next has the value for the next request
GET  /scenario  the steps that have passed, as a scenario to save at ?path=<file>
GET  /trace     the last events, as JSON lines; ?from=<n> works as for /log
GET  /events    the last events as text; ?host=<name> filters, &count=<n> limits them
GET  /why       the causes of the last change, back to a step; ?host=<name> filters
GET  /shell     for \`quorate shell --attach\`, as is POST /exec

Each path follows the token in this address. With --token, send the header
"Authorization: Bearer <token>" instead.
`;
