/** Which methods have their first argument masked in reports. */

import { expect, test } from 'vitest';
import { maskPaths } from '../../../../core/simulator/host/records/call-values.ts';

const WITH_ORDINARY_ARGUMENT = `
  getKey deleteKey putKey setKey hasKey lockKey watchKeys listKeys get_key getkey GetKey key
  getPartitionKey getByKey findByPrimaryKey getHotkey feedMonkey renameKey getRowKey
  getAuthor setAuthors findByAuthor getAuthority addCredit getCredits bypassCache addPassenger
  becomePassive passMessage passThrough tokenize unpin spin assignInstance getLogIndex logInfo
  listTokens list_secrets countLogins listApiKeys getTokenCount getTokenRanges
  createTicket getTicket closeTicket getDigest readSignature getSalt getNonce
`;

const WITH_CREDENTIAL = `
  login logIn Login relogin userlogin signIn signin authenticate auth addAuth oauth2 authorize
  authorise reauthenticate setPassword setpassword set_password checkPasswd changePwd checkPw
  setPass passPhrase verifyPasscode putSecret getSecret setCredentials setCreds saslStart
  validateToken refreshToken revokeTokens getToken getUserByToken getTokenOwner token
  listOrdersByToken listTokensWithPassword listForToken verifyOtp checkTOTP enterPin verifyPIN pin
  setApiKey setAPIKey setapikey getByApiKey addAccessKey importPrivateKey setMasterKey useSessionKey
  setSigningKey addSshKey setLicenseKey verifyKey checkKey unlockWithKey unsealKey
  validateTicket renewTicket getServiceTicket addDigest digest verifySignature setCookie checkNonce
  setSalt authorLogin setAuthorPassword bypassAuth getKeyWithToken
  setAWSKey setJwtKey setStripeKey setClusterKey enterKey submitKey connectByKey getUserByKey getUserByTicket
  consumeTicket chargeCreditCard chargeCreditcard countPasswordMatches passCheck getPasswordDigest setPassValue getSignatureOwner
  listTokenScopes countPasswordBreaches stripeKey totpKey ssoTicket setprivkey setstripekey kmsKey
`;

const namesIn = (list: string) => list.trim().split(/\s+/);
const isMasked = (method: string) => maskPaths(method, ['customer-17'])[0] !== 'customer-17';

test('a method whose name only resembles a login shows its first argument', () => {
  expect(namesIn(WITH_ORDINARY_ARGUMENT).filter(isMasked)).toEqual([]);
});

test('a method that may take a credential hides its first argument', () => {
  expect(namesIn(WITH_CREDENTIAL).filter((method) => !isMasked(method))).toEqual([]);
});
