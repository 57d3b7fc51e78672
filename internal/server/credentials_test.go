package server

import (
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

var silent = slog.New(slog.DiscardHandler)

const longToken = "a-token-that-somebody-chose-012345"

// Without this containers and tests that begin with an empty volume and a short token do not start.
func TestShortTokensAreAccepted(t *testing.T) {
	const token = "thirty-characters-0123456789-a"
	dir := filepath.Join(t.TempDir(), "new")
	got, err := firstCredentials(t.Context(), &Settings{Data: dir, AppID: "mine", AppToken: token}, silent)
	if err != nil || got.AppToken != token || !got.isShort() { // of which serve warns
		t.Errorf("%+v, %v", got, err)
	}
}

// Without this a server begins with a key that anybody guesses, and one that has such a key does not start again.
func TestWeakFirstTokenIsRejected(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "new")
	short := &Settings{Data: dir, AppID: "mine", AppToken: "fifteen-charact"}
	if _, err := firstCredentials(t.Context(), short, silent); !errors.As(err, new(*UsageError)) {
		t.Errorf("a new directory: %v", err)
	}
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the directory was made: %v", err)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := SaveCredentials(dir, Credentials{AppID: "mine", AppToken: "short"}, os.Rename); err != nil {
		t.Fatal(err)
	}
	if got, err := firstCredentials(t.Context(), short, silent); err != nil || got.AppToken != "short" {
		t.Errorf("one that is there: %+v, %v", got, err)
	}
	short.Data, short.AppToken = filepath.Join(t.TempDir(), "enough"), "sixteen-characte"
	if _, err := firstCredentials(t.Context(), short, silent); err != nil {
		t.Error(err)
	}
}

// Without this a crash between two writes, or a second process, leaves a data
// directory whose only token nobody knows.
func TestFirstCredentials(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	s := &Settings{Data: dir}
	first, err := firstCredentials(t.Context(), s, silent)
	if err != nil || first.AppID == "" || len(first.AppToken) < 43 {
		t.Fatalf("%+v, %v", first, err)
	}
	path := filepath.Join(dir, CredentialsFile)
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v: want 0600", info, err)
	}
	if again, err := firstCredentials(t.Context(), s, silent); err != nil || again != first {
		t.Errorf("the second time %+v, %v", again, err)
	}
	if err := SaveCredentials(dir, Credentials{AppID: "other"}, renameExclusive(os.Link)); err == nil {
		t.Error("a file that exists was replaced by a first one")
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) != 1 {
		t.Errorf("left behind: %v, %v", left, err)
	}

	crashed := t.TempDir()
	if err := os.WriteFile(filepath.Join(crashed, CredentialsFile+TempSuffix+"123"), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := firstCredentials(t.Context(), &Settings{Data: crashed}, silent); err != nil || got.AppID == "" {
		t.Errorf("after a crash while they were written: %+v, %v", got, err)
	}

	used := t.TempDir()
	if err := os.WriteFile(filepath.Join(used, "replica"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := firstCredentials(t.Context(), &Settings{Data: used}, silent); err != nil || got != (Credentials{}) {
		t.Errorf("a key was made up for a directory in use: %+v, %v", got, err)
	}
	tokenFile := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(tokenFile, []byte(longToken+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	given := &Settings{Data: filepath.Join(t.TempDir(), "d"), AppID: "mine", AppToken: Secret("@" + tokenFile)}
	if got, err := firstCredentials(t.Context(), given, silent); err != nil || got.AppID != "mine" || got.AppToken != longToken {
		t.Errorf("given: %+v, %v", got, err)
	}
	if err := os.WriteFile(path, []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if next, err := firstCredentials(t.Context(), s, silent); err != nil || next.AppID == "" || next == first {
		t.Errorf("beside a broken file: %+v, %v", next, err)
	}
}

// Without this a first start fails on a volume without hard links, exFAT or a shared
// folder, or takes the name from a key that is in use.
func TestFirstCredentialsWithoutHardLinks(t *testing.T) {
	place := renameExclusive(func(string, string) error { return &os.LinkError{Op: "link", Err: syscall.EPERM} })
	dir := t.TempDir()
	if err := SaveCredentials(dir, Credentials{AppID: "first"}, place); err != nil {
		t.Fatal(err)
	}
	if err := SaveCredentials(dir, Credentials{AppID: "second"}, place); !errors.Is(err, fs.ErrExist) {
		t.Errorf("a second first key: %v", err)
	}
	if stored, ok, err := ReadCredentials(dir); err != nil || !ok || stored.AppID != "first" {
		t.Errorf("%+v, %v, %v", stored, ok, err)
	}
}
