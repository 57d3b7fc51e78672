package server

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// dataNames lists the entries that identify a data directory.
var dataNames = []string{"replica", "cluster.secret", "recovery.json", "restored.json", "archive-origin.json", "history", "views", "refusals", "reserve", "spool", "exports", "backtests", "erasures"}

// foreignShown limits the file names listed in an error.
const foreignShown = 3

// rejectForeignFiles rejects a directory of unrelated files, so that a typo in --data cannot mix Scrip's
// data with them.
func rejectForeignFiles(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("data directory: %w", err)
	}
	var foreign []string
	for _, e := range entries {
		if slices.Contains(dataNames, e.Name()) {
			return nil // already a data directory
		}
		if !isAuxiliaryFile(dir, e) {
			foreign = append(foreign, e.Name())
		}
	}
	if len(foreign) == 0 {
		return nil
	}
	more := ""
	if n := len(foreign) - foreignShown; n > 0 {
		foreign, more = foreign[:foreignShown], fmt.Sprintf(" and %d more", n)
	}
	return fmt.Errorf("%s is not a Scrip data directory and contains %q%s: point --data at a dedicated directory", dir, foreign, more)
}

// hasData reports whether dir is a data directory. It returns true if dir is unreadable, leaving
// the error to Open.
func hasData(dir string) bool {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return !errors.Is(err, fs.ErrNotExist)
	}
	return slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return slices.Contains(dataNames, e.Name()) })
}

// isAuxiliaryFile reports whether e is allowed in a new data directory: credentials, Scrip's
// configuration or logs, lost+found or an empty dotfile.
func isAuxiliaryFile(dir string, e fs.DirEntry) bool {
	name := e.Name()
	if name == "lost+found" || name == CredentialsFile || strings.HasPrefix(name, CredentialsFile+TempSuffix) || strings.HasPrefix(name, "scrip.") {
		return true
	}
	if !strings.HasPrefix(name, ".") {
		return false
	}
	info, err := os.Stat(filepath.Join(dir, name))
	return err == nil && info.Mode().IsRegular() && info.Size() == 0
}

// WithPermissionHint adds advice to permission and read-only errors on dir.
func WithPermissionHint(err error, dir string) error {
	var at *fs.PathError
	if !errors.As(err, &at) || !strings.HasPrefix(at.Path, dir) && !strings.HasPrefix(dir, at.Path) {
		return err
	}
	switch {
	case errors.Is(err, fs.ErrPermission):
		return fmt.Errorf("%w: this process runs as the user %s, who must own %s and its contents, and have access to its parent directories", err, currentUser(), dir)
	case errors.Is(err, syscall.EROFS):
		return fmt.Errorf("%w: mount it read-write. If it already was, Linux has detected a disk error: check the kernel log first", err)
	}
	return err
}

func currentUser() string {
	if u, err := user.Current(); err == nil {
		return u.Username
	}
	return strconv.Itoa(os.Geteuid()) // containers often have no user name
}
