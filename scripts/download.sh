#!/usr/bin/env bash
# Functions that download a file and report the progress.

# shellcheck source=scripts/progress.sh
source "$(dirname "${BASH_SOURCE[0]}")/progress.sh"
# Gives up on a site that sends almost nothing for 20 s.
curl=(curl --fail --show-error --location --retry 3 --connect-timeout 10 --speed-limit 1000 --speed-time 20)

# download_with_progress TASK URL FILE: downloads URL to FILE, and reports the progress under the name TASK.
download_with_progress() {
  progress "$1" by-time "downloading ${2##*/}"
  "${curl[@]}" --progress-bar --output "$3" "$2" 2>&1 | report_percent "$1" "${2##*/}" || return
  progress "$1" 100
}

# report_percent TASK FILE: turns curl's progress bar on stdin into progress reports. Prints curl's last error, if any.
report_percent() {
  local line last=-1 error=""
  while IFS= read -r -d $'\r' line || [[ -n $line ]]; do
    if [[ $line =~ ([0-9]+)[.,][0-9]%  ]]; then
      ((BASH_REMATCH[1] == last)) || progress "$1" "${BASH_REMATCH[1]}" "downloading $2 (${BASH_REMATCH[1]}%)"
      last=${BASH_REMATCH[1]}
    fi
    [[ $line != *curl:* ]] || error=curl:${line#*curl:}
  done
  [[ -z $error ]] || say "${error%$'\n'}"
}

fail_download() {
  fail "$1 could not be downloaded; run the same command again to resume, or use --offline to build from source instead"
}

fail_checksum() {
  fail "$1 does not match its published checksum and is not used: the file was changed in transit or at its source; run the same command again, or use --offline to build from source instead"
}
