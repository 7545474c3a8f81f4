#!/usr/bin/env bash
# Installs the binaries of an etcd release.

# install_etcd_programs NAME...: installs the named binaries (etcd, etcdctl, etcdutl). Skips a binary if the configured
# version is already installed.
install_etcd_programs() {
  local wanted name folder=/usr/local/lib/pulumi-kubeadm/etcd-release.new missing=()
  wanted=$(download etcd)
  for name in "$@"; do
    has_etcd_program "$name" || missing+=("$name")
  done
  ((${#missing[@]} > 0)) || return 0
  claim "${missing[@]}"
  rm --recursive --force "$folder"
  unpack etcd "$folder"
  for name in "${missing[@]}"; do
    # Empty the file that records the binary's version. If the installation is interrupted, the next run then repeats
    # it.
    install -D --mode 0644 /dev/null "/usr/local/lib/pulumi-kubeadm/$name"
    install -D --mode 0755 "$folder"/*/"$name" "/usr/local/bin/$name"
    put_file "/usr/local/lib/pulumi-kubeadm/$name" 0644 "$wanted"
  done
  rm --recursive --force "$folder"
}

has_etcd_program() {
  [[ -x /usr/local/bin/$1 && $(installed_release "$1") == "$(download etcd)" ]]
}

installed_release() {
  cat "/usr/local/lib/pulumi-kubeadm/$1" 2>/dev/null || true
}
