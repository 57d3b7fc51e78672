#!/usr/bin/env bash
# Builds reproducible release artifacts in dist/: archives, Debian packages, checksums, the container
# build context and cluster deployment files. Requires dpkg-deb and GNU tar.
# Usage: dist.sh VERSION "BUILD FLAGS" ARCHITECTURE...
# MACOS_ARCHS lists the architectures that also get a macOS archive.
set -euo pipefail
cd "$(dirname "$0")/../.."

version=$1 flags=$2
shift 2
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct)
export SOURCE_DATE_EPOCH
packed=(--sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH")
# A Debian version starts with a digit. Versions without a release number sort before all releases.
debian=${version#v}
[[ $debian =~ ^[0-9]+\. ]] || debian="0~$(git log -1 --format=%cd --date=format:%Y%m%d.%H%M%S).$version"
debian=${debian/-rc/\~rc} # a release candidate sorts before its release
debian=${debian//-/+}

# build SYSTEM ARCHITECTURE sets root to a directory with the binary and the manual.
build() {
	root=dist/scrip-$version-$1-$2
	mkdir -p "$root"

	eval "CGO_ENABLED=0 GOOS=$1 GOARCH=$2 go build $flags -o $root/scrip ./cmd/scrip"
	tools/scripts/dist-docs.sh "$version" "$root"
}

archive() { tar "${packed[@]}" -C dist -cz -f "$root.tar.gz" "${root#dist/}"; }

rm -rf dist
mkdir -p dist/image/data
cp packaging/Dockerfile dist/image/
cp packaging/compose.yaml dist/
sed -E "s|(image: registry.example/scrip):.*|\1:${version//+/_}|" packaging/kubernetes.yaml >dist/kubernetes.yaml
for arch in "$@"; do
	build linux "$arch"
	cp packaging/scrip.service packaging/scrip.yaml "$root/"
	archive

	deb=dist/deb-$arch
	install -D -m 0755 "$root/scrip" "$deb/usr/bin/scrip"
	install -D -m 0644 packaging/scrip.service "$deb/lib/systemd/system/scrip.service"
	install -D -m 0644 packaging/scrip.yaml "$deb/etc/scrip/scrip.yaml"
	install -D -m 0644 LICENSE "$deb/usr/share/doc/scrip/copyright"
	tools/scripts/dist-docs.sh "$version" "$deb/usr/share/doc/scrip"
	mkdir -p "$deb/DEBIAN"
	install -m 0755 packaging/debian/{postinst,prerm,postrm} "$deb/DEBIAN/"
	echo /etc/scrip/scrip.yaml >"$deb/DEBIAN/conffiles"
	sed -e "s/@VERSION@/$debian/" -e "s/@ARCH@/$arch/" -e "s/@SIZE@/$(du -sk "$deb" | cut -f1)/" packaging/debian/control >"$deb/DEBIAN/control"
	dpkg-deb -Zgzip --root-owner-group --build "$deb" "dist/scrip_${debian/\~rc/-rc}_$arch.deb" >/dev/null

	mv "$root/scrip" "dist/image/scrip-$arch"
	rm -rf "$root" "$deb"
done

for arch in ${MACOS_ARCHS:-}; do
	build darwin "$arch"
	archive
	rm -rf "$root"
done

cd dist
sha256sum -- *.tar.gz *.deb >SHA256SUMS
ls -1
