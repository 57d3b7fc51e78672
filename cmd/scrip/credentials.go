package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/scrip-engine/scrip/engine"
)

// credentialsFile is in the data directory, readable by its owner alone.
const credentialsFile = "credentials.json"

// tempSuffix marks temporary files.
const tempSuffix = ".new-"

// credentials holds a data directory's first API key and its server's latest addresses.
type credentials struct {
	AppID    string `json:"app_id"`
	AppToken string `json:"app_token"`
	URL      string `json:"url"`
	OpsURL   string `json:"ops_url,omitempty"`
	OpsToken string `json:"ops_token,omitempty"` // see serverSettings.OpsToken

	revoked bool // the key is no longer valid
}

// chosenCharsMin is the minimum length of a user-supplied first token. Containers from earlier
// releases use tokens shorter than engine.TokenCharsMin, which only cause a warning.
const chosenCharsMin = 16

// isShort reports whether the token is short enough to guess.
func (c *credentials) isShort() bool {
	return c.AppToken != "" && len(c.AppToken) < engine.TokenCharsMin
}

// errBrokenCredentials indicates an empty or truncated file.
var errBrokenCredentials = errors.New("it cannot be read: create a new key with scrip keys create --offline --role ADMIN")

// readCredentials loads dir's credentials. ok is false if the file is missing or corrupt; only the
// latter is an error.
func readCredentials(dir string) (c credentials, ok bool, err error) {
	path := filepath.Join(dir, credentialsFile)
	text, err := readBounded(path, secretBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return c, false, nil
	}
	if err != nil {
		return c, false, fmt.Errorf("read the credentials: %w", err)
	}
	if err := json.Unmarshal(text, &c); err != nil {
		return credentials{}, false, fmt.Errorf("%s: %w (%w)", path, errBrokenCredentials, err)
	}
	return c, true, nil
}

// usableCredentials is like readCredentials but treats a corrupt file as missing.
func usableCredentials(dir string) (c credentials, ok bool, err error) {
	c, ok, err = readCredentials(dir)
	if errors.Is(err, errBrokenCredentials) {
		err = nil
	}
	return c, ok, err
}

// firstCredentials loads or creates the first key. It is persisted before the engine sees it: only
// a hash is stored there, so a crash would otherwise lose the token. No key is generated for a
// directory with data.
func firstCredentials(ctx context.Context, s *serverSettings, log *slog.Logger) (credentials, error) {
	token, err := s.AppToken.reveal("app-token")
	if err != nil {
		return credentials{}, usage(err)
	}
	given := credentials{AppID: s.AppID, AppToken: token}
	stored, ok, err := readCredentials(s.Data)
	place := renameExclusive(os.Link) // fails if another process won the race
	if errors.Is(err, errBrokenCredentials) {
		log.Warn("ignoring the corrupt credentials file", "error", err)
		place, err = os.Rename, nil
	}
	if err != nil || ok {
		return stored, err
	}
	fresh, err := isFresh(s.Data)
	if err != nil {
		return given, err
	}
	if s.OpsToken == autoToken {
		given.OpsToken = rand.Text() + rand.Text()
	}
	if !fresh { // a restored directory, or one whose key is kept elsewhere
		if given.OpsToken != "" {
			err = saveCredentials(s.Data, credentials{OpsToken: given.OpsToken}, place)
		}
		return given, err
	}
	if given.AppID != "" && len(given.AppToken) < chosenCharsMin && len(s.Join) == 0 { // a cluster has its key already
		return given, usage(fmt.Errorf("the token of the first key (SCRIP_APP_TOKEN) can be guessed: it must have at least %d characters, preferably %d; generate one with openssl rand -hex 32",
			chosenCharsMin, engine.TokenCharsMin))
	}
	if err := engine.MayBegin(ctx, engine.Config{Dir: s.Data, Backup: s.backupSettings.config(), Cluster: s.cluster(), Logger: slog.New(slog.DiscardHandler)}); err != nil {
		return given, err
	}
	switch {
	case given.AppID != "":
	case len(s.Join) > 0: // the cluster supplies or generates the key
		if given.OpsToken == "" {
			return given, nil
		}
	default:
		given.AppID, given.AppToken = "app_"+strings.ToLower(rand.Text()[:16]), rand.Text()+rand.Text()
	}
	if err := os.MkdirAll(s.Data, 0o700); err != nil {
		return given, fmt.Errorf("data directory: %w", err)
	}
	err = saveCredentials(s.Data, given, place)
	if errors.Is(err, fs.ErrExist) {
		stored, _, err = readCredentials(s.Data)
		return stored, err
	}
	return given, err
}

// isFresh reports whether dir is missing or has no data. Credentials files do not count.
func isFresh(dir string) (bool, error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return true, nil
	}
	if err != nil {
		return false, fmt.Errorf("data directory: %w", err)
	}
	for _, e := range entries {
		if !isAuxiliaryFile(dir, e) {
			return false, nil
		}
	}
	return true, nil
}

// renameExclusive returns a rename that fails if the target exists. link is os.Link outside tests.
func renameExclusive(link func(from, to string) error) func(from, to string) error {
	return func(from, to string) error {
		err := link(from, to)
		if err == nil || errors.Is(err, fs.ErrExist) {
			return err
		}
		// Many volumes lack hard links. The directory lock then resolves concurrent first starts.
		switch _, there := os.Lstat(to); {
		case there == nil:
			return fs.ErrExist
		case !errors.Is(there, fs.ErrNotExist):
			return errors.Join(err, there)
		}
		return os.Rename(from, to)
	}
}

// saveCredentials writes the file atomically. place is os.Rename or the result of renameExclusive.
func saveCredentials(dir string, c credentials, place func(from, to string) error) error {
	text, err := json.MarshalIndent(c, "", "  ")
	if err != nil {
		return err
	}
	owned := func(from, to string) error {
		if err := restoreOwner(dir, from); err != nil {
			return err
		}
		return place(from, to)
	}
	if err := writeFileAtomic(filepath.Join(dir, credentialsFile), append(text, '\n'), owned); err != nil {
		return fmt.Errorf("write the credentials: %w", err)
	}
	return nil
}

// writeFileAtomic writes a private file atomically and durably. Special files such as /dev/null or pipes
// are written in place and never replaced.
func writeFileAtomic(path string, text []byte, place func(from, to string) error) error {
	if there, err := os.Stat(path); err == nil && !there.Mode().IsRegular() {
		to, err := os.OpenFile(path, os.O_WRONLY, 0)
		if err != nil {
			return err
		}
		_, err = to.Write(text)
		return errors.Join(err, to.Close())
	}
	f, err := os.CreateTemp(filepath.Dir(path), filepath.Base(path)+tempSuffix+"*") // 0600
	if err != nil {
		return err
	}
	_, err = f.Write(text)
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err == nil {
		err = place(f.Name(), path)
	}
	if gone := os.Remove(f.Name()); gone != nil && !errors.Is(gone, fs.ErrNotExist) {
		err = errors.Join(err, gone)
	}
	if err != nil {
		return err
	}
	return syncDir(filepath.Dir(path))
}

func syncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}
