package main

import (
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

// demoVisitor is the customer of the demo's shop whose page is linked.
const demoVisitor = "C-1001"

// announcement is what a started server prints.
type announcement struct {
	URL         string `json:"url"`
	TLSURL      string `json:"tls_url,omitempty"`
	OpsURL      string `json:"ops_url"`
	Docs        string `json:"docs"`
	Credentials string `json:"credentials,omitempty"`
	AppID       string `json:"app_id,omitempty"`
	AppToken    string `json:"app_token,omitempty"`
	Try         string `json:"try,omitempty"`
	// Console is the address for people. Welcome is a link for the first of them.
	Console string `json:"console"`
	Welcome string `json:"welcome,omitempty"`
	// Customer is a link into the page of a customer of the demo.
	Customer string `json:"customer,omitempty"`
}

// announce says where the server is. The token is shown for a demo only; it is in
// the credentials file in any case.
func (s *server) announce(a *app, demo *demoCode) error {
	key := s.key
	if key.ended {
		key = credentials{}
	}
	say := announcement{URL: reachable(s.apiLn.Addr()), OpsURL: reachable(s.opsLn.Addr()), AppID: key.AppID}
	say.Console = say.URL + "/console/"
	say.Docs = say.URL + "/docs"
	if token, err := s.engine.FirstStaffLink(a.ctx); err != nil {
		s.log.Warn("cannot create the first sign-in link; the next start will retry", "error", err)
	} else if say.Welcome, err = s.welcome(a, say.URL, token); err != nil {
		return err
	}
	if s.tls != nil {
		say.TLSURL = "https://" + s.tls.ln.Addr().String()
	}
	if key.AppID != "" {
		say.Credentials = filepath.Join(s.settings.Data, credentialsFile)
	}
	if demo != nil && key.AppToken != "" {
		say.AppToken = key.AppToken
		say.Try = demo.curl(say.URL, key)
		link, err := s.engine.PortalLink(a.ctx, s.engine.Default(), demoVisitor, &wire.PortalLinkCreate{TTL: wire.Some[int64](3600)})
		switch {
		case err == nil:
			say.Customer = say.URL + link.Path
		case !client.IsNotFound(err): // the data may be of somebody's own
			s.log.Warn("cannot create the customer portal link", "error", err)
		}
	}
	if a.json {
		return a.line(say, "")
	}
	return a.show(say, func(t *table) {
		t.field("Scrip", version)
		t.field("API", say.URL)
		t.field("TLS", say.TLSURL)
		t.field("API docs", say.Docs)
		t.field("Console", say.Console)
		t.field("First sign-in", say.Welcome)
		t.field("Customer portal", say.Customer)
		t.field("Ops", say.OpsURL)
		t.field("Credentials", say.Credentials)
		t.field("App id", say.AppID)
		t.field("App token", say.AppToken)
		if say.Try != "" {
			t.blank()
			t.row("Redeem a code from the demo campaign. A second attempt is declined:")
			t.blank()
			t.row(say.Try)
		}
	})
}

// welcomeFile has the link for the first owner where nobody sits at a terminal.
const welcomeFile = "first-sign-in"

// welcome returns what is printed of the link that makes who opens it the owner of the console. Without a
// terminal what is printed goes to logs, which others read: the link is in a file then. A program that asks
// for JSON reads it itself.
func (s *server) welcome(a *app, url, token string) (string, error) {
	path := filepath.Join(s.settings.Data, welcomeFile)
	if token == "" || a.json || a.screen {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			s.log.Warn("cannot remove the old first sign-in link; it is invalid once an owner exists", "file", path, "error", err)
		}
		if token == "" {
			return "", nil
		}
		return welcomeAddress(url, token), nil
	}
	err := placeFile(path, []byte(welcomeAddress(url, token)+"\n"), func(from, to string) error {
		return errors.Join(keepOwner(s.settings.Data, from), os.Rename(from, to))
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

// curl is one line that redeems the code in any POSIX shell.
func (d *demoCode) curl(url string, key credentials) string {
	return fmt.Sprintf("curl -sS %s/v1/redemptions -H %s -H %s -H 'Content-Type: application/json' -d %s",
		url, shellQuote("X-App-Id: "+key.AppID), shellQuote("X-App-Token: "+key.AppToken), shellQuote(d.body()))
}

// shellQuote makes one word of s, whatever is in it.
func shellQuote(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }
