"""Decrypts a script, runs it, and prints its output encrypted. encryption.ts is the other side.

Arguments, in base64: the run's public key, the script's key wrapped for each node, and the encrypted script.
If none of the wrapped keys is for this node, it runs nothing and prints its own public key.
"""

import _hashlib
import base64
import fcntl
import hashlib
import os
import subprocess
import sys
import zlib
from ctypes import CDLL, addressof, byref, c_char_p, c_int, c_long, c_size_t, c_void_p, create_string_buffer

# /run is in memory, so the key is in no disk image, and a reboot replaces it.
KEY_FILE = '/run/rke2-action.key'
IV_BYTES, TAG_BYTES, WRAPPED_BYTES = 12, 16, 40
# From OpenSSL's evp.h.
EVP_PKEY_EC, ALLOW_WRAP, GET_TAG, SET_TAG = 408, 1, 0x10, 0x11

# Python has no AES, and the openssl command has no GCM. This is the OpenSSL library behind Python's hashes.
openssl = CDLL(getattr(_hashlib, '__file__', None))


def call(name: str, *arguments: object) -> int:
    result = int(getattr(openssl, name)(*arguments))
    if result <= 0:
        raise ValueError(name + ' failed')
    return result


def create(name: str, *arguments: object) -> c_void_p:
    function = getattr(openssl, name)
    function.restype = c_void_p
    pointer = function(*arguments)
    if not pointer:
        raise ValueError(name + ' failed')
    return c_void_p(pointer)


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


def start_cipher(name: str, key: bytes, iv: bytes, encrypts: bool) -> c_void_p:
    cipher = create('EVP_CIPHER_CTX_new')
    openssl.EVP_CIPHER_CTX_set_flags(cipher, ALLOW_WRAP)
    call('EVP_CipherInit_ex', cipher, create(name), None, key, iv or None, encrypts)
    return cipher


def finish_cipher(cipher: c_void_p, data: bytes) -> bytes:
    """Raises ValueError if the data was changed, or is for another key."""
    result, length = create_string_buffer(len(data) + 32), c_int()
    call('EVP_CipherUpdate', cipher, result, byref(length), data, len(data))
    call('EVP_CipherFinal_ex', cipher, create_string_buffer(32), byref(c_int()))
    return result.raw[: length.value]


def unwrap(key: bytes, wrapped: bytes) -> bytes:
    """The key of the script, or nothing if it was not wrapped for this node."""
    for start in range(0, len(wrapped), WRAPPED_BYTES):
        cipher = start_cipher('EVP_aes_256_wrap', key, b'', False)
        try:
            return finish_cipher(cipher, wrapped[start : start + WRAPPED_BYTES])
        except ValueError:
            continue
    return b''


def decrypt(key: bytes, message: bytes) -> bytes:
    cipher = start_cipher('EVP_aes_256_gcm', key, message[:IV_BYTES], False)
    call('EVP_CIPHER_CTX_ctrl', cipher, SET_TAG, TAG_BYTES, message[-TAG_BYTES:])
    return zlib.decompress(finish_cipher(cipher, message[IV_BYTES:-TAG_BYTES]))


def encrypt(key: bytes, text: bytes, associated: bytes) -> bytes:
    iv, tag = os.urandom(IV_BYTES), create_string_buffer(TAG_BYTES)
    cipher = start_cipher('EVP_aes_256_gcm', key, iv, True)
    call('EVP_CipherUpdate', cipher, None, byref(c_int()), associated, len(associated))
    encrypted = finish_cipher(cipher, zlib.compress(text))
    call('EVP_CIPHER_CTX_ctrl', cipher, GET_TAG, TAG_BYTES, tag)
    return iv + encrypted + tag.raw


def run(script: bytes) -> 'subprocess.CompletedProcess[bytes]':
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
    reply = encrypt(derive(secret, b'A256GCM'), ended.stdout, message[:IV_BYTES])
    print('encrypted:' + base64.b64encode(reply).decode())
    # A shell reports a signal in this way.
    return ended.returncode if ended.returncode >= 0 else 128 - ended.returncode


sys.exit(main(*map(base64.b64decode, sys.argv[1:])))
