package cli

import (
	"log/slog"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/server"
)

// Without this a server, a restore and a program with the engine inside each leave another amount of the disk free.
func TestTheDefaultOfDiskLowIsTheEngines(t *testing.T) {
	e, err := engine.Open(engine.Config{Dir: t.TempDir(), Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	want := server.ByteSize(e.Services().Status().DiskLowBytes).String()
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	parser, err := kong.New(new(grammar))
	if err != nil {
		t.Fatal(err)
	}
	seen := 0
	for _, command := range parser.Model.Children {
		for _, flag := range command.Flags {
			if flag.Name != "disk-low" {
				continue
			}
			if seen++; flag.Default != want {
				t.Errorf("scrip %s --disk-low is %s, and the engine has %s", command.Name, flag.Default, want)
			}
		}
	}
	if seen == 0 {
		t.Error("no command has --disk-low")
	}
}
