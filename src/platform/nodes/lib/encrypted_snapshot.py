"""A snapshot as it is in a bucket. snapshot-encryption.ts describes the format."""

from __future__ import annotations

import os
from collections.abc import Iterator
from typing import IO

from lib import openssl

HEADER = b'rke2-action backup 1\n'
BLOCK_BYTES = 1 << 20


def blocks_of(file: IO[bytes], end: int) -> Iterator[bytes]:
    for at in range(file.tell(), end, BLOCK_BYTES):
        yield file.read(min(BLOCK_BYTES, end - at))


def encrypt(key: str, source: IO[bytes], target: IO[bytes]) -> None:
    target.write(HEADER)
    target.writelines(
        openssl.encrypt(bytes.fromhex(key), blocks_of(source, os.fstat(source.fileno()).st_size))
    )


def is_encrypted(file: IO[bytes]) -> bool:
    file.seek(0)
    return file.read(len(HEADER)) == HEADER


def decrypt(key: str, source: IO[bytes], target: IO[bytes]) -> None:
    """Raises OSError if the snapshot was changed."""
    end = source.seek(-openssl.TAG_BYTES, os.SEEK_END)
    tag = source.read()
    source.seek(len(HEADER))
    iv = source.read(openssl.IV_BYTES)
    try:
        target.writelines(openssl.decrypt(bytes.fromhex(key), iv, blocks_of(source, end), tag))
    except ValueError:
        raise OSError('the downloaded snapshot differs from the one that was checked') from None
    target.flush()
