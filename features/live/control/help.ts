/** The response to `GET /` of the control endpoint. */

export const HELP = `A cluster served by quorate. Everything here happens inside the simulation.

POST /step    runs one scenario step, sent as application/json or application/yaml:
                curl -H 'content-type: application/yaml' \\
                  --data '{ fault: kill, process: leader of zookeeper }' <this address>/step
              200: passed, 422: failed, 400: invalid. The response has the details
GET  /hosts   the daemons of each host, their states, and the client addresses
GET  /trace   the last events, as JSON lines; ?from=<n> starts at the nth. The header
              Quorate-Next has the value for the next request
GET  /events  the last events as text; ?host=<name> filters, &count=<n> limits them
GET  /why     the causes of the last change, back to a step; ?host=<name> filters
GET  /shell   information for \`quorate shell --attach\`

Each path follows the token in this address. With --token, send the header
"Authorization: Bearer <token>" instead.
`;
