package cli

import "fmt"

// removedFlags has the reason for the removal of each flag or setting that an earlier release documented.
var removedFlags = map[string]string{
	"shards":    "a data directory with several logs is merged at startup",
	"keep-logs": "a restore always merges several logs",
}

// removedFlagError states the upgrade step for a key of removedFlags.
func removedFlagError(name string) error {
	return fmt.Errorf("%s no longer exists, because %s: delete it", name, removedFlags[name])
}
