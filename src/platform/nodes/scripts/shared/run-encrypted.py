"""Decrypts a script, runs it, and prints its output encrypted. encryption.ts is the other side.

Arguments, in base64: the run's public key, the script's key wrapped for each node, and the encrypted script.
If none of the wrapped keys is for this node, it runs nothing and prints its own public key.
"""

from __future__ import annotations

import base64
import fcntl
import hashlib
import os
import subprocess
import sys
import zlib
from ctypes import addressof, byref, c_char_p, c_long, c_size_t, c_void_p, create_string_buffer

from lib import openssl
from lib.openssl import IV_BYTES, TAG_BYTES, call, create

# /run is in memory, so the key is in no disk image, and a reboot replaces it.
KEY_FILE = '/run/rke2-action.key'
WRAPPED_BYTES = 40
# From OpenSSL's evp.h.
EVP_PKEY_EC = 408


def to_der(name: str, key: c_void_p) -> bytes:
    der = create_string_buffer(1024)
    length = call(name, key, byref(c_void_p(addressof(der))))
    return der.raw[:length]


def from_der(name: str, der: bytes) -> c_void_p:
    return create(name, None, byref(c_char_p(der)), c_long(len(der)))


def generate_key() -> bytes:
    context, key = create('EVP_PKEY_CTX_new_id', EVP_PKEY_EC, None), c_void_p()
    call('EVP_PKEY_keygen_init', context)
    call('EVP_PKEY_CTX_ctrl_str', context, b'ec_paramgen_curve', b'P-256')
    call('EVP_PKEY_keygen', context, byref(key))
    return to_der('i2d_PrivateKey', key)


def load_key() -> c_void_p:
    with open(os.open(KEY_FILE, os.O_RDWR | os.O_CREAT, 0o600), 'r+b') as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        der = file.read()
        if not der:
            der = generate_key()
            file.write(der)
    return from_der('d2i_AutoPrivateKey', der)


def agree(own: c_void_p, other: bytes) -> bytes:
    context, secret = create('EVP_PKEY_CTX_new', own, None), create_string_buffer(32)
    call('EVP_PKEY_derive_init', context)
    call('EVP_PKEY_derive_set_peer', context, from_der('d2i_PUBKEY', other))
    call('EVP_PKEY_derive', context, secret, byref(c_size_t(len(secret))))
    return secret.raw


def derive(secret: bytes, algorithm: bytes) -> bytes:
    """The Concat KDF of RFC 7518, section 4.6.2, for a key of 256 bits."""
    counter, length, bits = (number.to_bytes(4, 'big') for number in (1, len(algorithm), 256))
    return hashlib.sha256(counter + secret + length + algorithm + bytes(8) + bits).digest()


def unwrap(key: bytes, wrapped: bytes) -> bytes:
    """The key of the script, or nothing if it was not wrapped for this node."""
    for start in range(0, len(wrapped), WRAPPED_BYTES):
        cipher = openssl.start('EVP_aes_256_wrap', key, b'', False)
        try:
            return openssl.update(cipher, wrapped[start : start + WRAPPED_BYTES])
        except ValueError:
            continue
    return b''


def decrypt(key: bytes, message: bytes) -> bytes:
    iv, encrypted, tag = message[:IV_BYTES], message[IV_BYTES:-TAG_BYTES], message[-TAG_BYTES:]
    return zlib.decompress(b''.join(openssl.decrypt(key, iv, [encrypted], tag)))


def run(script: bytes) -> subprocess.CompletedProcess[bytes]:
    # Python adds a locale to its own environment, which would change how the script counts and sorts.
    with open('/proc/self/environ', 'rb') as file:
        variables = [entry.partition(b'=') for entry in file.read().split(b'\0') if entry]
    # On stdin, the script and its settings are in no list of processes.
    return subprocess.run(
        ['bash', '-c', 'eval "$(cat)" </dev/null'],
        input=script,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        env={name: value for name, _, value in variables},
        check=False,
    )


def main(sender: bytes = b'', wrapped: bytes = b'', message: bytes = b'') -> int:
    try:
        own = load_key()
    except OSError as error:
        print('cannot write ' + KEY_FILE + ': ' + str(error.strerror))
        return 1
    secret = sender and agree(own, sender)
    key = unwrap(derive(secret, b'ECDH-ES+A256KW'), wrapped)
    if not key:
        print('{"nodeKey":"' + base64.b64encode(to_der('i2d_PUBKEY', own)).decode() + '"}')
        return 0
    ended = run(decrypt(key, message))
    reply = b''.join(
        openssl.encrypt(derive(secret, b'A256GCM'), [zlib.compress(ended.stdout)], message[:IV_BYTES])
    )
    print('encrypted:' + base64.b64encode(reply).decode())
    # A shell reports a signal in this way.
    return ended.returncode if ended.returncode >= 0 else 128 - ended.returncode


sys.exit(main(*map(base64.b64decode, sys.argv[1:])))
