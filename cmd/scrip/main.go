package main

import (
	"os"

	_ "golang.org/x/crypto/x509roots/fallback" // for containers without root CAs

	"github.com/scrip-engine/scrip/internal/cli"
)

// version is set by the linker; see the Makefile.
var version = cli.Unversioned

func main() { os.Exit(cli.Main(version)) }
