// Command scrip is the Scrip server and its CLI. The commands are in internal/cli, and the server's
// settings and startup in internal/server.
package main

import (
	"os"

	_ "golang.org/x/crypto/x509roots/fallback" // for containers without root CAs

	"github.com/scrip-engine/scrip/internal/cli"
)

// version is set by the linker; see the Makefile.
var version = cli.Unversioned

func main() { os.Exit(cli.Main(version)) }
