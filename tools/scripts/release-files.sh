#!/usr/bin/env bash
# Collects the results of make dist and make connectors in dist/release, and adds the container image,
# the Helm chart, the SBOM and checksums. It publishes nothing.
# Usage: [IMAGE_REPOSITORY=HOST/PATH] release-files.sh VERSION
set -euo pipefail
cd "$(dirname "$0")/../.."

version=$1
out=$PWD/dist/release
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fail() {
	echo "release-files: $1" >&2
	exit 1
}

# set_repository FILE replaces the placeholder for the image's repository.
set_repository() {
	[ -z "${IMAGE_REPOSITORY:-}" ] || sed -i "s|registry.example/scrip|$IMAGE_REPOSITORY|" "$1"
}

# build_image writes one OCI archive with every Linux architecture.
build_image() {
	local binary buildah=(buildah --root "$work/images" --runroot "$work/run" --storage-driver vfs)

	for binary in dist/image/scrip-*; do
		"${buildah[@]}" build --quiet --isolation chroot --manifest scrip --timestamp "$(git log -1 --format=%ct)" \
			--platform "linux/${binary##*-}" --build-arg "TARGETARCH=${binary##*-}" \
			--label "org.opencontainers.image.version=$version" dist/image
	done

	"${buildah[@]}" manifest push --quiet --all scrip "oci-archive:$out/scrip-$version-image.tar"
	"${buildah[@]}" rmi --all --force >/dev/null # without root, only Buildah can delete the layers
}

package_chart() {
	cp -rL packaging/chart "$work/chart"
	set_repository "$work/chart/values.yaml"

	helm package "$work/chart" --version "${version#v}" --app-version "$version" --destination "$work" >/dev/null
	mv "$work"/scrip-*.tgz "$out/scrip-$version-chart.tgz"
}

# write_sbom lists the Go modules in the Linux binaries, and the npm packages of the embedded console.
write_sbom() {
	mkdir "$work/contents"
	cp dist/image/scrip-* web/package-lock.json "$work/contents/"

	SYFT_CHECK_FOR_APP_UPDATE=false syft scan --quiet "dir:$work/contents" --source-name scrip --source-version "$version" \
		--output "spdx-json=$out/scrip-$version.spdx.json"
}

compgen -G "dist/scrip-$version-linux-*.tar.gz" >/dev/null || fail "dist/ has no archive of $version: run make dist"
compgen -G 'dist/*.tgz' >/dev/null || fail "dist/ has no connectors: run make connectors after make dist"
command -v buildah >/dev/null || fail "the image needs Buildah (Debian: buildah)"

tools/scripts/lint-deps.sh
tools/scripts/conda-deps.sh sbom syft syft=1.44.0
PATH=$PWD/bin/lint/bin:$PWD/bin/sbom/bin:$PATH

rm -rf "$out"
mkdir "$out"
cp dist/*.{tar.gz,deb,tgz} dist/kubernetes.yaml "$out/"
set_repository "$out/kubernetes.yaml"

build_image
package_chart
write_sbom

cd "$out"
sha256sum -- * >"$work/SHA256SUMS"
mv "$work/SHA256SUMS" .
ls -1
