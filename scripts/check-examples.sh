#!/usr/bin/env bash
# Type-checks the programs in examples/clouds against this project's npm tarball.
# Their cloud SDKs are installed in a temporary folder. If they were in this project's node_modules, Pulumi would
# download their plugins for every cluster.
set -o errexit -o nounset -o pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
folder=$(mktemp --directory)
trap 'rm --recursive --force "$folder"' EXIT
cp examples/clouds/*.{ts,json} "$folder"
package=$(npm pack --silent --pack-destination "$folder")
cd "$folder"
npm install --ignore-scripts --no-audit --no-fund --loglevel error "./$package"
npx tsc
