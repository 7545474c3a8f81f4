#!/usr/bin/env bash
# Functions that build and package each addon, sourced by build-addon.sh.
# The image names and file paths must match those in base/addonSoftware.ts.
# shellcheck disable=SC2154,SC2034 # Variables are shared with build-addon.sh.

# shellcheck source=offline/images.sh
source "$here/images.sh"
# shellcheck source=offline/conda.sh
source "$here/conda.sh"

addons="traefik, local-path, metallb, gateway-api and helm"
traefik=3.7.1 local_path=0.0.37 metallb=0.16.2 gateway_api=1.5.1 helm=4.2.0 newer_helm=4.2.4
traefik_images=(docker.io/library/traefik:v{3.7.13,3.7.23})
busybox_image=docker.io/library/busybox:1.37.0
local_path_image=docker.io/rancher/local-path-provisioner:v$local_path
github=raw.githubusercontent.com

# paths_of NAME: prints the addon's paths in the mirror.
paths_of() {
  case $1 in
  traefik) printf 'images/%s.tar\n' "${traefik_images[@]}" ;;
  local-path)
    echo "$github/rancher/local-path-provisioner/v$local_path/deploy/local-path-storage.yaml"
    printf 'images/%s.tar\n' "$local_path_image" "$busybox_image"
    ;;
  metallb)
    echo "$github/metallb/metallb/v$metallb/config/manifests/metallb-native.yaml"
    printf 'images/quay.io/metallb/%s.tar\n' {controller,speaker}":v$metallb"
    ;;
  gateway-api)
    printf "$github/kubernetes-sigs/gateway-api/v$gateway_api/config/crd/standard/gateway.networking.k8s.io_%s.yaml\n" \
      backendtlspolicies gatewayclasses gateways grpcroutes httproutes listenersets referencegrants tlsroutes vap_safeupgrades
    ;;
  helm) printf "get.helm.sh/helm-v%s-linux-$arch.tar.gz\n" "$helm" "$newer_helm" ;;
  *) return 1 ;;
  esac
}

# get_parts NAME: starts background jobs that compile or download the addon's binaries.
get_parts() {
  case $1 in
  traefik)
    conda_step traefik "traefik=$traefik=h1266ff2_0" 3b807f754028a8c3df7e3f3abc88c441b33dc6d85601ec14faaca91b106a448a
    ;;
  helm)
    conda_step helm "kubernetes-helm=$helm=h519d9b9_0" 3ffe57d53a8e727ac8c896efad0c2cd334bda2aa9d79332a0b63beccbbff693b
    go_step "Helm $newer_helm" "helm-$newer_helm" -ldflags "-s -w -X helm.sh/helm/v4/internal/version.version=v$newer_helm" tool
    ;;
  local-path)
    need_packages mmdebstrap
    go_step "local-path-provisioner $local_path" "local-path-$local_path" -ldflags "-s -w -X main.VERSION=v$local_path" tool
    step busybox "$products/busybox-$arch" extract_packages busybox-static
    ;;
  metallb) go_step "MetalLB $metallb" "metallb-$metallb" -ldflags "-s -w" tool ;;
  esac
}

# Builds the Traefik image. It includes the dynamic loader, because conda-forge's Traefik cannot start without one.
make_traefik() {
  local image loader=/lib64/ld-linux-x86-64.so.2
  install "$loader" loader
  for image in "${traefik_images[@]}"; do
    program_image "$image" traefik "" "${product_of[traefik]}/traefik=/usr/local/bin/traefik" "loader=$loader"
  done
}

make_helm() {
  mkdir get.helm.sh
  pack_helm "$helm" "${product_of[helm]}"
  pack_helm "$newer_helm" "${product_of[helm-$newer_helm]}"
}

# pack_helm VERSION FOLDER
pack_helm() {
  install -D "$2/helm" "linux-$arch/helm"
  reproducible_tar "linux-$arch" | gzip --no-name --fast >"get.helm.sh/helm-v$1-linux-$arch.tar.gz"
}

make_local_path() {
  local program=local-path-provisioner applet
  copy_manifests local-path "github.com/rancher/$program" "$local_path"
  program_image "$local_path_image" "$program" "" "${product_of[local-path-$local_path]}/$program=/usr/bin/$program"

  install -D "$(find "$products/busybox-$arch" -type f -path '*/bin/busybox')" root/bin/busybox
  install --directory --mode 1777 root/tmp
  for applet in $(root/bin/busybox --list); do
    [[ $applet == busybox ]] || ln -s busybox "root/bin/$applet"
  done
  layer root
  # Set no entrypoint, as in the official busybox image, so that a pod's args are run as the command.
  describe_image "$busybox_image" '"Cmd":["sh"]' "$layer_id"
  printf '[%s]\n' "$entry" >manifest.json
  mkdir -p "images/${busybox_image%/*}"
  reproducible_tar --file "images/$busybox_image.tar" manifest.json "$config_id.json" "$layer_id.tar"
}

make_metallb() {
  local program
  copy_manifests metallb go.universe.tf/metallb "$metallb"
  for program in controller speaker; do
    program_image "quay.io/metallb/$program:v$metallb" "/$program" "" "${product_of[metallb-$metallb]}/$program=/$program"
  done
}

make_gateway_api() {
  copy_manifests gateway-api sigs.k8s.io/gateway-api "$gateway_api"
}

# copy_manifests NAME GO_MODULE VERSION: copies the addon's manifests from its Go source to the current folder.
copy_manifests() {
  local source path
  source=$(source_of "$2@v$3")
  for path in $(paths_of "$1" | grep "^$github/"); do
    install -D --mode 0644 "$source/${path#*/"v$3"/}" "$path"
  done
}
