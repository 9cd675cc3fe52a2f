import { expect, test } from '@jest/globals'
import { checkTraffic } from '../../../../src/features/drain/drain-scripts.ts'
import { runScript } from '../../../actions/verify-ha/checks/run-script.ts'

/** An openssl to which this server shows the certificate `own`, and the load balancer's second address whatever `second` prints. */
const openssl = (
  second: string,
) => `show() { printf '%s\\n' '-----BEGIN CERTIFICATE-----' "$1" '-----END CERTIFICATE-----' "session $RANDOM"; }
case "$*" in
*127.0.0.1:6443*) show own;;
*192.0.2.5:6443*) show other;;
*192.0.2.6:6443*) echo >>"$0.count"; count=$(wc -l <"$0.count"); ${second};;
esac`

test.each([
  ['other servers answer', 'show other', false],
  [
    'the last connection to one address ends here',
    'if ((count == 5)); then show own; else show other; fi',
    true,
  ],
  ['one address does not answer', 'exit 1', false],
])('%s', async (_, second, reached) => {
  const { answer } = await runScript(checkTraffic({ dnsName: 'nlb.example', addresses: [] }, 5), {
    getent: `printf '%s STREAM nlb.example\\n' 192.0.2.5 192.0.2.6`,
    openssl: openssl(second),
  })
  expect(answer).toEqual({ reached })
})
