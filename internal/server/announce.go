package server

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/server/demo"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/wire"
)

// Announcement is the startup banner.
type Announcement struct {
	URL         string `json:"url"`
	TLSURL      string `json:"tls_url,omitempty"`
	OpsURL      string `json:"ops_url"`
	Docs        string `json:"docs"`
	Credentials string `json:"credentials,omitempty"`
	AppID       string `json:"app_id,omitempty"`
	AppToken    string `json:"app_token,omitempty"`
	Try         string `json:"try,omitempty"`
	// Console is the console URL, and Welcome the first owner's sign-in link.
	Console string `json:"console"`
	Welcome string `json:"welcome,omitempty"`
	// Customer is the demo's customer portal link.
	Customer string `json:"customer,omitempty"`
}

// announce prints the server's addresses, and the API token only in demo mode.
func (s *server) announce(ctx context.Context, p Process, sample *demo.Code) error {
	key := s.key
	if key.revoked {
		key = Credentials{}
	}
	banner := Announcement{URL: localURL(s.apiLn.Addr()), OpsURL: localURL(s.opsLn.Addr()), AppID: key.AppID}
	banner.Console = banner.URL + "/console/"
	banner.Docs = banner.URL + "/docs"
	if token, err := s.firstStaffLink(ctx); err != nil {
		s.log.Warn("cannot create the first sign-in link; the next start will retry", "error", err)
	} else if banner.Welcome, err = s.welcome(p.PrintLink, banner.URL, token); err != nil {
		return err
	}
	if s.tls != nil {
		banner.TLSURL = "https://" + s.tls.ln.Addr().String()
	}
	if key.AppID != "" {
		banner.Credentials = filepath.Join(s.settings.Data, CredentialsFile)
	}
	if sample != nil && key.AppToken != "" {
		banner.AppToken = key.AppToken
		banner.Try = CurlCommand(sample, banner.URL, key)
		link, err := s.demoPortalLink(ctx)
		switch {
		case err == nil:
			banner.Customer = banner.URL + link.Path
		case !client.IsNotFound(err): // the directory may not hold demo data
			s.log.Warn("cannot create the customer portal link", "error", err)
		}
	}
	return p.Announce(banner)
}

func (s *server) firstStaffLink(ctx context.Context) (token string, err error) {
	services := s.engine.Services()

	err = services.Request(ctx, new(engine.Call), func(ctx context.Context) (err error) {
		token, err = services.Access.FirstStaffLink(ctx)
		return err
	})

	return token, err
}

func (s *server) demoPortalLink(ctx context.Context) (link *wire.PortalLink, err error) {
	services, call := s.engine.Services(), s.engine.Default()

	err = services.Request(ctx, &call, func(ctx context.Context) (err error) {
		link, err = services.Access.PortalLink(ctx, call, demo.Visitor, &wire.PortalLinkCreate{TTL: wire.Some[int64](3600)})
		return err
	})

	return link, err
}

// WelcomeFile holds the first sign-in link when stdout is not a terminal.
const WelcomeFile = "first-sign-in"

// welcome returns the text to print for the link that grants console ownership. Unless output is a
// terminal or JSON, the link goes to a file to keep it out of logs.
func (s *server) welcome(printLink bool, url, token string) (string, error) {
	path := filepath.Join(s.settings.Data, WelcomeFile)
	if token == "" || printLink {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			s.log.Warn("cannot remove the old first sign-in link; it is invalid once an owner exists", "file", path, "error", err)
		}
		if token == "" {
			return "", nil
		}
		return WelcomeAddress(url, token), nil
	}
	err := WriteFileAtomic(path, []byte(WelcomeAddress(url, token)+"\n"), func(from, to string) error {
		return errors.Join(RestoreOwner(s.settings.Data, from), os.Rename(from, to))
	})
	if diskspace.IsFull(err) {
		s.log.Warn("disk is full: cannot write the first sign-in link; the next start will retry", "error", err)
		return "", nil
	} else if err != nil {
		return "", fmt.Errorf("write the first sign-in link: %w", err)
	}
	s.log.Info("wrote the first sign-in link to a file; anyone who opens it becomes the console owner", "file", path)
	return "the link in " + path, nil
}

// CurlCommand returns a POSIX shell command that redeems the code.
func CurlCommand(d *demo.Code, url string, key Credentials) string {
	return fmt.Sprintf("curl -sS %s/v1/redemptions -H %s -H %s -H 'Content-Type: application/json' -d %s",
		url, ShellQuote("X-App-Id: "+key.AppID), ShellQuote("X-App-Token: "+key.AppToken), ShellQuote(d.Body()))
}

// ShellQuote quotes s for a POSIX shell.
func ShellQuote(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }

// WelcomeAddress returns the set-password URL. The token is in the fragment to keep it out of proxy
// logs.
func WelcomeAddress(server, token string) string {
	return server + "/console/welcome#" + token
}
