/**
 * The frames of the SASL handshake (`RpcSaslProto`), which opens a connection if the client uses Kerberos:
 *   client  SASL, 'NEGOTIATE'
 *   server  SASL, 'NEGOTIATE', its principal | SASL, 'SIMPLE'
 *   client  SASL, 'INITIATE', ticket, clock | SASL, 'TOKEN', delegation token
 *   server  SASL, 'SUCCESS' | SASL, 'ERROR', class of the exception, message
 * The header and the calls follow, as without Kerberos.
 */

/** Marks a SASL frame (`AuthProtocol.SASL`). Replaces the user in a client's frame and the call id in a response. */
export const SASL = -33;

export type SaslState = 'NEGOTIATE' | 'SIMPLE' | 'INITIATE' | 'TOKEN' | 'SUCCESS' | 'ERROR';

export const SASL_EXCEPTION = 'javax.security.sasl.SaslException';
export const MECHANISMS = '[TOKEN, KERBEROS]';
