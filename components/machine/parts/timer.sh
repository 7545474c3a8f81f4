#!/usr/bin/env bash
# Manages a systemd service and its timer.

# write_units UNIT SERVICE TIMER: writes both unit files. Returns 0 if either changed.
write_units() {
  local changed=no
  if update_file "/etc/systemd/system/$1.service" 0644 "$2"; then changed=yes; fi
  if update_file "/etc/systemd/system/$1.timer" 0644 "$3"; then changed=yes; fi
  [[ $changed == yes ]]
}

start_timer() {
  systemctl daemon-reload
  systemctl enable --quiet "$1.timer"
  systemctl restart "$1.timer"
}

remove_timer() {
  systemctl disable --quiet --now "$1.timer"
  rm --force "/etc/systemd/system/$1".{timer,service}
  systemctl daemon-reload
}
