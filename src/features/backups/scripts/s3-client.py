# Calls S3 with the machine's own role. Included after sign-request.py.
import base64, hashlib, io, os, re, time, urllib.error, urllib.parse, urllib.request
from http.client import HTTPException

bucket_regions = {}

def sha256_of(file):
    digest = hashlib.sha256()
    for block in iter(lambda: file.read(1 << 20), b''):
        digest.update(block)
    return digest.hexdigest()

def xml_values(text, tag):
    return re.findall('<%s>(.*?)</%s>' % (tag, tag), text, re.S)

def encryption_headers(bucket):
    """Names the bucket's default encryption, because its policy may demand that. Without the headers, S3 applies the same default."""
    try:
        rule = s3('GET', bucket, query={'encryption': ''}, attempts=1).decode()
    except SystemExit:
        return {}
    tags = {'x-amz-server-side-encryption': 'SSEAlgorithm', 'x-amz-server-side-encryption-aws-kms-key-id': 'KMSMasterKeyID'}
    return {header: value for header, tag in tags.items() for value in xml_values(rule, tag) if value}

def s3_request(method, bucket, key, query, file):
    headers = encryption_headers(bucket) if method == 'PUT' else {}
    region, domain, keys = caller()
    region = bucket_regions.get(bucket, region)
    url = '%s/%s/%s' % (ssm_endpoint(region, domain, 's3'), bucket, urllib.parse.quote(key))
    if query:
        url += '?' + urllib.parse.urlencode(sorted(query.items()), quote_via=urllib.parse.quote)
    file.seek(0)
    digest = sha256_of(file)
    headers['x-amz-content-sha256'] = digest
    if method == 'PUT':
        # A bucket with Object Lock takes no upload without a checksum.
        headers.update({'content-length': str(file.tell()), 'content-type': 'application/octet-stream',
                        'x-amz-checksum-sha256': base64.b64encode(bytes.fromhex(digest)).decode()})
    file.seek(0)
    headers = signed_headers(method, url, headers, digest, (region, 's3'), keys)
    return urllib.request.Request(url, file if method == 'PUT' else None, headers, method=method)

def s3(method, bucket, key='', query=None, file=None, consume=lambda response: response.read(), attempts=7):
    """By default retries for half a minute, also if access is denied: a changed role takes seconds until it works everywhere."""
    for attempt in range(attempts):
        try:
            with OPENER.open(s3_request(method, bucket, key, query, file or io.BytesIO()), timeout=60) as response:
                return consume(response)
        except urllib.error.HTTPError as error:
            text = error.read().decode(errors='replace')
            fault = ': '.join(xml_values(text, 'Code') + xml_values(text, 'Message')) or 'HTTP %d' % error.code
            if error.headers['x-amz-bucket-region']:
                bucket_regions[bucket] = error.headers['x-amz-bucket-region']
            if error.code == 404:
                break
        except (OSError, HTTPException) as error:
            fault = str(error)
        if attempt < attempts - 1:
            time.sleep(0.5 * 2**attempt)
    raise SystemExit('%s s3://%s/%s: %s' % (method, bucket, key, fault))

def s3_names(bucket, folder):
    names, query = [], {'list-type': '2', 'prefix': folder + '/', 'delimiter': '/'}
    while True:
        page = s3('GET', bucket, query=query).decode()
        names += map(os.path.basename, xml_values(page, 'Key'))
        more = xml_values(page, 'NextContinuationToken')
        if not more:
            return names
        query['continuation-token'] = more[0]
