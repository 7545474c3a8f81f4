#!/usr/bin/env bash
# Builds the conformance suite of a Kubernetes version, and prints the output folder. The subfolder images/ holds
# substitutes for the images that the suite would pull. The substitutes are based on this computer's Linux distribution.
set -o errexit -o nounset -o pipefail
# shellcheck source=offline/go.sh
source "$(dirname "${BASH_SOURCE[0]}")/go.sh"
# shellcheck source=offline/images.sh
source "$here/images.sh"

kubernetes=$1
module=$modules/kubernetes-$kubernetes
packages=bash,bind9-dnsutils,busybox,curl,iproute2,libc-bin,netbase,netcat-openbsd,socat

main() {
  local programs suite
  [[ -d $module ]] || fail "the conformance suite of Kubernetes $kubernetes cannot be built offline; offline/README.md says how to add a version"
  ensure_go
  programs=$products/conformance-$({ sums_of "$module" && declare -f compile_suite; } | sha256sum | head --bytes 12)
  suite=$products/images-conformance-$(cat "$0" "$here/images.sh" - <<<"$programs" | sha256sum | head --bytes 12)
  if [[ ! -d $suite ]]; then build; fi
  printf '%s\n' "$suite"
}

build() {
  begin_steps
  need_packages mmdebstrap
  step "conformance suite $kubernetes" "$programs" compile_suite
  step_jobs=1 step "images of the conformance suite" "$suite" make_suite
  wait_for_steps
}

compile_suite() {
  local ldflags
  ldflags="-s -w$(version_flags "$kubernetes")"
  go -C "$module" test -c -vet=off -ldflags "$ldflags" -o "$PWD/e2e.test" k8s.io/kubernetes/test/e2e
  go -C "$module" build -ldflags "$ldflags" -o "$PWD/" github.com/onsi/ginkgo/v2/ginkgo k8s.io/kubernetes/test/images/agnhost \
    k8s.io/sample-apiserver k8s.io/kubernetes/cmd/kubectl
}

make_suite() {
  cp --link "$programs"/{e2e.test,ginkgo,kubectl} .
  mkdir images
  (cd images && make_images)
}

make_images() {
  local name names base entries=()
  mkdir root
  (cd root && make_root)
  layer root
  base=$layer_id
  names=$("$programs/e2e.test" --list-images | grep /e2e-test-images/ | sort --unique)
  for name in $names; do
    case ${name##*/} in
    agnhost:*) add_image '"Entrypoint":["/agnhost"],"Cmd":["pause"]' ;;
    kitten:* | nautilus:* | nginx:*) add_image '"Entrypoint":["/agnhost"],"Cmd":["test-webserver"]' ;;
    busybox:* | glibc-dns-testing:*) add_image '"Cmd":["sh"]' ;;
    sample-apiserver:*) add_image '"Entrypoint":["/sample-apiserver"]' ;;
    nonewprivs:*)
      install -D --mode 4755 "$programs/agnhost" own/nnp
      add_image '"Cmd":["/nnp","nonewprivs"]'
      ;;
    esac
  done
  (IFS=, && printf '[%s]\n' "${entries[*]}") >manifest.json
}

# Builds the root file system that all images share. The tests expect user 1000 to be a member of group 50000.
make_root() {
  local applet
  extract_packages "$packages"
  mkdir -p root uploads
  install --directory --mode 1777 tmp
  for applet in $(bin/busybox --list); do
    [[ -e bin/$applet || -e usr/bin/$applet ]] || ln -s busybox "bin/$applet"
  done
  ln -sf nc.openbsd bin/nc
  # Use bash as /bin/sh, because Debian's busybox shell drops environment variables with names such as data-1.
  ln -sf bash bin/sh
  cp --link "$programs"/{agnhost,sample-apiserver} .
  ln -s agnhost agnhost-2
  cp "$(go -C "$module" list -f '{{.Dir}}' k8s.io/kubernetes/test/images/agnhost/porter)"/localhost.{crt,key} .
  printf '%s\n' root:x:0:0::/root:/bin/sh user-defined-in-image:x:1000:1000::/:/bin/sh nobody:x:65534:65534::/:/bin/sh >etc/passwd
  printf '%s\n' root:x:0: user-defined-in-image:x:1000: group-defined-in-image:x:50000:user-defined-in-image >etc/group
  echo 'hosts: files dns' >etc/nsswitch.conf
}

# add_image FIELDS: adds the image $name, with the JSON fields FIELDS in its config.
# Writes the image's name and tag to /data.json in the image, for two reasons:
# - Some conformance tests need the images to have distinct IDs.
# - The kubectl tests fetch /data.json from a pod of the image `nautilus`, and expect it to contain "nautilus.jpg".
add_image() {
  local short=${name##*/}
  mkdir -p own
  printf '{"image": "%s.jpg", "tag": "%s"}\n' "${short%:*}" "${short#*:}" >own/data.json
  layer own
  describe_image "$name" "$1" "$base" "$layer_id"
  entries+=("$entry")
}

main
