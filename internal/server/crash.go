package server

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"runtime/debug"
)

const (
	crashFile = "scrip.crash.log"
	// crashBytesMax is the size at which the file is rotated, so a crash loop cannot fill the disk.
	crashBytesMax = 4 << 20
)

// recordCrashes appends the stack traces of panics and fatal runtime errors to a file in the data
// directory, because standard error is often lost with its container. It does nothing until the
// directory is initialized, and a failure does not prevent start-up.
func recordCrashes(dir string, log *slog.Logger) {
	if info, err := os.Stat(dir); err != nil || !info.IsDir() || !hasData(dir) {
		return
	}
	if err := setCrashFile(filepath.Join(dir, crashFile)); err != nil {
		log.Warn("crashes will be reported on standard error only", "error", err)
	}
}

func setCrashFile(path string) error {
	if info, err := os.Stat(path); err == nil && info.Size() >= crashBytesMax {
		if err := os.Rename(path, path+".1"); err != nil {
			return err
		}
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(debug.SetCrashOutput(f, debug.CrashOptions{}), f.Close())
}
