package server

import (
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// Without it somebody who does not want the list of failed rows, and names /dev/null for it, replaces that for the whole machine.
func TestSpecialFilesAreWrittenInPlace(t *testing.T) {
	pipe := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(pipe, 0o600); err != nil {
		t.Fatal(err)
	}
	read := make(chan string)
	go func() {
		text, err := os.ReadFile(pipe)
		if err != nil {
			t.Error(err)
		}
		read <- string(text)
	}()
	if err := WriteFileAtomic(pipe, []byte("rows"), os.Rename); err != nil {
		t.Fatal(err)
	}
	if got := <-read; got != "rows" {
		t.Errorf("%q was written", got)
	}
	if now, err := os.Lstat(pipe); err != nil || now.Mode()&fs.ModeNamedPipe == 0 {
		t.Errorf("it is replaced: %v, %v", now, err)
	}
}
