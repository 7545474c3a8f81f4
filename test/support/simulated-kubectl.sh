#!/usr/bin/env bash
# kubectl for a simulated cluster, whose objects are files in the current folder.
if [[ -e error ]]; then
  cat error >&2
  exit 1
fi
case $* in
*" apply "*) sed 's/.*"data"://; s/}$//' >record ;;
*.data.serial*) [[ ! -e record ]] || sed 's/.*"serial":"\([0-9]*\)".*/\1/' record ;;
*"--raw /api/v1/nodes") [[ ! -e nodes ]] || cat nodes ;;
*configmap*) [[ ! -e record ]] || echo "record $(<record)" ;;
*persistentvolumes*) [[ ! -e volume ]] || echo "volume $(<volume)" ;;
esac
