package server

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
	"github.com/scrip-engine/scrip/internal/auth"
)

// CredentialsFile is in the data directory, readable by its owner alone.
const CredentialsFile = "credentials.json"

// Credentials holds a data directory's first API key, its ops token and its server's latest addresses.
type Credentials struct {
	AppID    string `json:"app_id"`
	AppToken string `json:"app_token"`
	URL      string `json:"url"`
	OpsURL   string `json:"ops_url,omitempty"`
	OpsToken string `json:"ops_token,omitempty"` // see Settings.OpsToken

	revoked bool // the key is no longer valid
}

// chosenCharsMin is the minimum length of a user-supplied first token. Containers from earlier
// releases use tokens shorter than auth.TokenCharsMin, which only cause a warning.
const chosenCharsMin = 16

// isShort reports whether the token is short enough to guess.
func (c *Credentials) isShort() bool {
	return c.AppToken != "" && len(c.AppToken) < auth.TokenCharsMin
}

// ErrBrokenCredentials indicates an empty or truncated file.
var ErrBrokenCredentials = errors.New("it cannot be read: create a new key with scrip keys create --offline --role ADMIN")

// ReadCredentials loads dir's credentials. ok is false if the file is missing or corrupt; only the
// latter is an error.
func ReadCredentials(dir string) (c Credentials, ok bool, err error) {
	path := filepath.Join(dir, CredentialsFile)
	text, err := ReadBounded(path, secretBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return c, false, nil
	}
	if err != nil {
		return c, false, fmt.Errorf("read the credentials: %w", err)
	}
	if err := json.Unmarshal(text, &c); err != nil {
		return Credentials{}, false, fmt.Errorf("%s: %w (%w)", path, ErrBrokenCredentials, err)
	}
	return c, true, nil
}

// UsableCredentials is like ReadCredentials but treats a corrupt file as missing.
func UsableCredentials(dir string) (c Credentials, ok bool, err error) {
	c, ok, err = ReadCredentials(dir)
	if errors.Is(err, ErrBrokenCredentials) {
		err = nil
	}
	return c, ok, err
}

// firstCredentials loads or creates the first key. It is persisted before the engine sees it: only
// a hash is stored there, so a crash would otherwise lose the token. No key is generated for a
// directory with data.
func firstCredentials(ctx context.Context, s *Settings, log *slog.Logger) (Credentials, error) {
	token, err := s.AppToken.Reveal("app-token")
	if err != nil {
		return Credentials{}, Usage(err)
	}
	given := Credentials{AppID: s.AppID, AppToken: token}
	stored, ok, err := ReadCredentials(s.Data)
	place := renameExclusive(os.Link) // fails if another process won the race
	if errors.Is(err, ErrBrokenCredentials) {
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
	if !fresh { // a restored directory, or one whose key is kept elsewhere
		return given, nil
	}
	if given.AppID != "" && len(given.AppToken) < chosenCharsMin && len(s.Join) == 0 { // a cluster has its key already
		return given, Usage(fmt.Errorf("the token of the first key (SCRIP_APP_TOKEN) can be guessed: it must have at least %d characters, preferably %d; generate one with openssl rand -hex 32",
			chosenCharsMin, auth.TokenCharsMin))
	}
	if err := engine.MayBegin(ctx, engine.Config{Dir: s.Data, Backup: s.backupSettings.config(), Cluster: s.cluster(), Logger: slog.New(slog.DiscardHandler)}); err != nil {
		return given, err
	}
	switch {
	case given.AppID != "":
	case len(s.Join) > 0: // the cluster supplies or generates the key
		return given, nil
	default:
		given.AppID, given.AppToken = "app_"+strings.ToLower(rand.Text()[:16]), newToken()
	}
	given.OpsToken = newToken()
	if err := os.MkdirAll(s.Data, 0o700); err != nil {
		return given, fmt.Errorf("data directory: %w", err)
	}
	err = SaveCredentials(s.Data, given, place)
	if errors.Is(err, fs.ErrExist) {
		stored, _, err = ReadCredentials(s.Data)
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

// SaveCredentials writes the file atomically. place is os.Rename or the result of renameExclusive.
func SaveCredentials(dir string, c Credentials, place func(from, to string) error) error {
	text, err := json.MarshalIndent(c, "", "  ")
	if err != nil {
		return err
	}
	owned := func(from, to string) error {
		if err := RestoreOwner(dir, from); err != nil {
			return err
		}
		return place(from, to)
	}
	if err := WriteFileAtomic(filepath.Join(dir, CredentialsFile), append(text, '\n'), owned); err != nil {
		return fmt.Errorf("write the credentials: %w", err)
	}
	return nil
}
