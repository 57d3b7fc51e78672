package main

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
)

func main() {
	dir := flag.String("dir", "shard", "directory of the public package")
	flag.Parse()
	source, err := generate(filepath.Base(*dir), os.DirFS(*dir))
	if err == nil {
		err = os.WriteFile(filepath.Join(*dir, "api_gen.go"), source, 0o644)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "apigen:", err)
		os.Exit(1)
	}
}
