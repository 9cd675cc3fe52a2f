import { MIRROR_NAME } from '../../local-cloud/src/machines/mirror.ts'

/** Only the proxy knows this name. It has the local cloud's releases, over TLS. */
export const RELEASES = 'https://releases.company.test/rke2'

const ORIGIN = `const [https, http, fs] = ['https', 'http', 'fs'].map(require)
const tls = { key: fs.readFileSync('origin.key'), cert: fs.readFileSync('origin.crt') }
https.createServer(tls, (request, response) =>
  http.get('http://${MIRROR_NAME}' + request.url, (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers))),
).listen(443, '127.0.0.1')`

/** Starts Squid from /opt/squid. It opens every TLS connection, and gives clients a certificate from the company's CA, which this prints. */
export const START_SQUID = `set -e
cd /opt/squid
certificate() { name=$1; shift; openssl req -x509 -newkey rsa:2048 -nodes -days 2 -keyout $name.key -out $name.crt "$@" 2>/dev/null; }
certificate company -subj /CN=Company -addext keyUsage=critical,keyCertSign
certificate origin -subj /CN=releases.company.test -addext subjectAltName=DNS:releases.company.test
echo '127.0.0.1 releases.company.test' >hosts
cat >origin.js <<'END'
${ORIGIN}
END
cat >squid.conf <<'END'
http_port 3128 ssl-bump tls-cert=/opt/squid/company.crt tls-key=/opt/squid/company.key
acl tls port 443
ssl_bump bump tls
sslcrtd_program /opt/squid/usr/lib/squid/security_file_certgen -s /opt/squid/certificates -M 4MB
tls_outgoing_options cafile=/opt/squid/origin.crt
http_access allow all
http_upgrade_request_protocols websocket allow all
hosts_file /opt/squid/hosts
cache deny all
cache_effective_user nobody
access_log stdio:/opt/squid/access.log
cache_log /opt/squid/cache.log
mime_table /dev/null
icon_directory /opt/squid/usr/share/squid/icons
error_directory /opt/squid/usr/share/squid-langpack/en
unlinkd_program /opt/squid/usr/lib/squid/unlinkd
pid_filename none
pinger_enable off
END
export LD_LIBRARY_PATH=$(echo /opt/squid/usr/lib/*-linux-gnu)
usr/lib/squid/security_file_certgen -c -s certificates -M 4MB >/dev/null 2>&1
chown -R nobody .
setsid /opt/local-cloud/node origin.js </dev/null >origin.log 2>&1 &
setsid usr/sbin/squid* -N -f squid.conf </dev/null >squid.log 2>&1 &
if ! curl -sS --retry 20 --retry-delay 1 --retry-all-errors -o /dev/null --cacert company.crt -x 127.0.0.1:3128 ${RELEASES} 2>/dev/null; then
  tail squid.log cache.log origin.log
  exit 1
fi
cat company.crt`
