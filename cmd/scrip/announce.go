package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/diskspace"
	"github.com/scrip-engine/scrip/wire"
)

// demoVisitor is the demo customer whose portal link is printed.
const demoVisitor = "C-1001"

// announcement is the startup banner.
type announcement struct {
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
func (s *server) announce(ctx context.Context, p Process, sample *demoCode) error {
	key := s.key
	if key.revoked {
		key = credentials{}
	}
	banner := announcement{URL: localURL(s.apiLn.Addr()), OpsURL: localURL(s.opsLn.Addr()), AppID: key.AppID}
	banner.Console = banner.URL + "/console/"
	banner.Docs = banner.URL + "/docs"
	if token, err := s.engine.FirstStaffLink(ctx); err != nil {
		s.log.Warn("cannot create the first sign-in link; the next start will retry", "error", err)
	} else if banner.Welcome, err = s.welcome(p.PrintLink, banner.URL, token); err != nil {
		return err
	}
	if s.tls != nil {
		banner.TLSURL = "https://" + s.tls.ln.Addr().String()
	}
	if key.AppID != "" {
		banner.Credentials = filepath.Join(s.settings.Data, credentialsFile)
	}
	if sample != nil && key.AppToken != "" {
		banner.AppToken = key.AppToken
		banner.Try = curlCommand(sample, banner.URL, key)
		link, err := s.engine.PortalLink(ctx, s.engine.Default(), demoVisitor, &wire.PortalLinkCreate{TTL: wire.Some[int64](3600)})
		switch {
		case err == nil:
			banner.Customer = banner.URL + link.Path
		case !client.IsNotFound(err): // the directory may not hold demo data
			s.log.Warn("cannot create the customer portal link", "error", err)
		}
	}
	return p.Announce(banner)
}

// welcomeFile holds the first sign-in link when stdout is not a terminal.
const welcomeFile = "first-sign-in"

// welcome returns the text to print for the link that grants console ownership. Unless output is a
// terminal or JSON, the link goes to a file to keep it out of logs.
func (s *server) welcome(printLink bool, url, token string) (string, error) {
	path := filepath.Join(s.settings.Data, welcomeFile)
	if token == "" || printLink {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			s.log.Warn("cannot remove the old first sign-in link; it is invalid once an owner exists", "file", path, "error", err)
		}
		if token == "" {
			return "", nil
		}
		return welcomeAddress(url, token), nil
	}
	err := writeFileAtomic(path, []byte(welcomeAddress(url, token)+"\n"), func(from, to string) error {
		return errors.Join(restoreOwner(s.settings.Data, from), os.Rename(from, to))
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

// curlCommand returns a POSIX shell command that redeems the code.
func curlCommand(d *demoCode, url string, key credentials) string {
	return fmt.Sprintf("curl -sS %s/v1/redemptions -H %s -H %s -H 'Content-Type: application/json' -d %s",
		url, shellQuote("X-App-Id: "+key.AppID), shellQuote("X-App-Token: "+key.AppToken), shellQuote(d.body()))
}

func shellQuote(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }
