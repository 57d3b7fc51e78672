// Package packaging validates the files in packaging/ against their consumers' types. It is in the
// tools module to keep those dependencies out of Scrip. Run `go test -C tools ./packaging`.
package packaging
