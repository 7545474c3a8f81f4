#!/usr/bin/env bash
# Functions that package the compiled programs as images and release archives, in the current folder. Sourced by
# build-mirror.sh, whose variables they use.
# shellcheck disable=SC2154

# shellcheck source=offline/images.sh
source "$here/images.sh"

# Builds a small root file system from distribution packages: a shell, and the tools that kube-proxy and flannel run.
make_base() {
  local tool
  extract_packages "$base_packages"
  for tool in {iptables,ip6tables}{,-save,-restore}; do
    ln -sf xtables-nft-multi "usr/sbin/$tool"
  done
  for tool in sh cp mv ls cat mkdir rm ln sleep; do
    ln -sf busybox "bin/$tool"
  done
}

# Builds the images in `kubeadm config images list`.
make_images() {
  local name names part base_layer bin=/usr/local/bin
  local kubernetes_bin=${product_of[kubernetes-$kubernetes]} etcd_bin=${product_of[$etcd]}
  make_base_layer

  # Replace kubeadm's default etcd tag with the baseline tag, and add the tag of the etcd that is built.
  names=$("$kubernetes_bin/kubeadm" config images list --kubernetes-version "v$kubernetes" | sed "s/etcd:.*/etcd:$etcd_tag/")
  names=$(printf '%s\n' "$names" "registry.k8s.io/${etcd/-/:}-0" | sort --unique)
  for name in $names; do
    part=${name##*/}
    part=${part/:/-}
    part=${part/-v/-}
    case $part in
    "kube-proxy-$kubernetes") program_image "$name" kube-proxy "$base_layer" "$kubernetes_bin/kube-proxy=$bin/kube-proxy" ;;
    kube-*"-$kubernetes")
      part=${part%-"$kubernetes"}
      program_image "$name" "$part" "" "$kubernetes_bin/$part=$bin/$part"
      ;;
    "$coredns") program_image "$name" /coredns "" "${product_of[$coredns]}/coredns=/coredns" ;;
    pause-*)
      compile_pause "${part#pause-}"
      program_image "$name" /pause "" "pause=/pause"
      rm pause
      ;;
    "${etcd%.*}".*)
      program_image "$name" etcd "" "$etcd_bin/server=$bin/etcd" "$etcd_bin/etcdctl=$bin/etcdctl" "$etcd_bin/etcdutl=$bin/etcdutl"
      ;;
    *) fail "kubeadm $kubernetes needs $name, but modules/kubernetes-$kubernetes/parts lists only $etcd and $coredns" ;;
    esac
  done
  rm "$base_layer.tar"
}

make_base_layer() {
  cp --archive --link "$base" base
  layer base
  base_layer=$layer_id
}

# compile_pause VERSION: compiles the pause binary. The Kubernetes version is left out of the binary, so that Kubernetes
# releases with the same pause version get identical binaries.
compile_pause() {
  local source
  source=$(cd "$modules/kubernetes-$kubernetes" &&
    go mod download k8s.io/kubernetes >&2 && go list -m -f '{{.Dir}}' k8s.io/kubernetes)
  gcc -Os -Wall -static -s "-DVERSION=v$1" -o pause "$source/build/pause/linux/pause.c"
}

# Writes the release files of Kubernetes and etcd, each at the HOST/PATH of its official download URL.
make_archives() {
  local etcd_bin=${product_of[$etcd]} release=${etcd#etcd-} tool folder
  for tool in kubeadm kubelet kubectl; do
    publish_file "${product_of[kubernetes-$kubernetes]}/$tool" "dl.k8s.io/release/v$kubernetes/bin/linux/$arch/$tool"
  done

  folder=github.com/etcd-io/etcd/releases/download/v$release
  tool=etcd-v$release-linux-$arch
  mkdir -p "$folder" "unpacked/$tool"
  cp "$etcd_bin/server" "unpacked/$tool/etcd"
  cp "$etcd_bin/"{etcdctl,etcdutl} "unpacked/$tool"
  compressed_tar "$folder/$tool.tar.gz" "$tool"
}

# Packages the files that all Kubernetes versions share: runc, containerd, the CNI plugins, and the images of the pod
# network and metrics-server.
make_shared() {
  local base_layer folder containerd runc flannel_bin=${product_of[flannel-$flannel]}
  for runc in "${runcs[@]}"; do
    publish_file "${product_of[runc-$runc]}/runc" "github.com/opencontainers/runc/releases/download/v$runc/runc.$arch"
  done

  for containerd in "${containerds[@]}"; do
    folder=github.com/containerd/containerd/releases/download/v$containerd
    mkdir -p "$folder" unpacked/bin
    cp "${product_of[containerd-$containerd]}/"* unpacked/bin
    compressed_tar "$folder/containerd-$containerd-linux-$arch.tar.gz" bin
  done

  folder=github.com/containernetworking/plugins/releases/download/v$cni_plugins
  mkdir -p "$folder" unpacked
  cp "${product_of[cni-plugins-$cni_plugins]}/"* unpacked
  compressed_tar "$folder/cni-plugins-linux-$arch-v$cni_plugins.tgz" .

  make_base_layer
  program_image "ghcr.io/flannel-io/flannel:v$flannel" /opt/bin/flanneld "$base_layer" \
    "$flannel_bin/flannel=/opt/bin/flanneld" "$flannel_bin/install_conf=/opt/bin/install-conf"
  program_image "ghcr.io/flannel-io/flannel-cni-plugin:v$flannel_cni_plugin" /flannel "$base_layer" \
    "${product_of[cni-flannel-$cni_flannel]}/flannel=/flannel"
  program_image "registry.k8s.io/networking/kube-network-policies:v$network_policies" /bin/netpol "" \
    "${product_of[kube-network-policies-$network_policies]}/standard=/bin/netpol"
  program_image "registry.k8s.io/metrics-server/metrics-server:v$metrics_server" /metrics-server "" \
    "${product_of[metrics-server-$metrics_server]}/metrics-server=/metrics-server"
  rm "$base_layer.tar"
}

publish_file() {
  mkdir -p "$(dirname "$2")"
  cp --link "$1" "$2"
}

# compressed_tar FILE PATH: archives unpacked/PATH as FILE, then deletes unpacked/.
compressed_tar() {
  reproducible_tar --directory unpacked "$2" | gzip --no-name --fast >"$1"
  rm -rf unpacked
}
