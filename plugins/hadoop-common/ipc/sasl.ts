/**
 * How a connection begins if the client uses Kerberos (`RpcSaslProto`), with frames of their own:
 *   client  SASL, 'NEGOTIATE'
 *   server  SASL, 'NEGOTIATE', its principal | SASL, 'SIMPLE'
 *   client  SASL, 'INITIATE', ticket, clock | SASL, 'TOKEN', delegation token
 *   server  SASL, 'SUCCESS' | SASL, 'ERROR', class of the exception, message
 * The header and the calls follow, as without Kerberos.
 */

/** `AuthProtocol.SASL`. It takes the place of the user in a client's frame, and of the call id in a response. */
export const SASL = -33;

export type SaslState = 'NEGOTIATE' | 'SIMPLE' | 'INITIATE' | 'TOKEN' | 'SUCCESS' | 'ERROR';

export const SASL_EXCEPTION = 'javax.security.sasl.SaslException';
export const MECHANISMS = '[TOKEN, KERBEROS]';
