"""Calls the OpenSSL library behind Python's hashes. Python has no AES, and the openssl command has no GCM."""

from __future__ import annotations

import _hashlib
import os
from collections.abc import Iterable, Iterator
from ctypes import CDLL, byref, c_int, c_void_p, create_string_buffer

IV_BYTES, TAG_BYTES = 12, 16
# From OpenSSL's evp.h.
ALLOW_WRAP, GET_TAG, SET_TAG = 1, 0x10, 0x11

library = CDLL(getattr(_hashlib, '__file__', None))


def call(name: str, *arguments: object) -> int:
    result = int(getattr(library, name)(*arguments))
    if result <= 0:
        raise ValueError(name + ' failed')
    return result


def create(name: str, *arguments: object) -> c_void_p:
    function = getattr(library, name)
    function.restype = c_void_p
    pointer = function(*arguments)
    if not pointer:
        raise ValueError(name + ' failed')
    return c_void_p(pointer)


def start(name: str, key: bytes, iv: bytes, encrypts: bool) -> c_void_p:
    cipher = create('EVP_CIPHER_CTX_new')
    library.EVP_CIPHER_CTX_set_flags(cipher, ALLOW_WRAP)
    call('EVP_CipherInit_ex', cipher, create(name), None, key, iv or None, encrypts)
    return cipher


def update(cipher: c_void_p, data: bytes) -> bytes:
    result, length = create_string_buffer(len(data) + 32), c_int()
    call('EVP_CipherUpdate', cipher, result, byref(length), data, len(data))
    return result.raw[: length.value]


def finish(cipher: c_void_p) -> None:
    call('EVP_CipherFinal_ex', cipher, create_string_buffer(32), byref(c_int()))


def encrypt(key: bytes, blocks: Iterable[bytes], associated: bytes = b'') -> Iterator[bytes]:
    """Encrypts with AES-256-GCM. Yields the IV, the encrypted blocks and the tag."""
    iv, tag = os.urandom(IV_BYTES), create_string_buffer(TAG_BYTES)
    cipher = start('EVP_aes_256_gcm', key, iv, True)
    call('EVP_CipherUpdate', cipher, None, byref(c_int()), associated, len(associated))
    yield iv
    for block in blocks:
        yield update(cipher, block)
    finish(cipher)
    call('EVP_CIPHER_CTX_ctrl', cipher, GET_TAG, TAG_BYTES, tag)
    yield tag.raw


def decrypt(key: bytes, iv: bytes, blocks: Iterable[bytes], tag: bytes) -> Iterator[bytes]:
    """Raises ValueError after the last block if the data was changed, or is for another key. Use none of it before that."""
    cipher = start('EVP_aes_256_gcm', key, iv, False)
    call('EVP_CIPHER_CTX_ctrl', cipher, SET_TAG, TAG_BYTES, tag)
    for block in blocks:
        yield update(cipher, block)
    finish(cipher)
