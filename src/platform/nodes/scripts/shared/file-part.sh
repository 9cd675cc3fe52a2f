# shellcheck shell=bash
source lib/file-part.sh
