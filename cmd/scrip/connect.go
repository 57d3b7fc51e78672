package main

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
)

const (
	defaultURL    = "http://127.0.0.1:8080"
	defaultOpsURL = "http://127.0.0.1:8081"
)

// client connects with explicit settings, falling back to the data directory's. The caller closes
// it.
func (c *connection) client(a *app) (*client.Client, error) {
	given, err := c.credentials(a)
	if err != nil {
		return nil, err
	}
	return c.clientOf(a, given)
}

func (c *connection) credentials(a *app) (credentials, error) {
	token, err := c.AppToken.reveal("app-token")
	if err != nil {
		return credentials{}, usage(err)
	}
	if (c.AppID == "") != (token == "") {
		return credentials{}, usage(errors.New("--app-id and --app-token must be set together"))
	}
	warnLiteralSecret(a, c.AppToken, "app-token")
	given := credentials{AppID: c.AppID, AppToken: token, URL: c.Server}
	if given.AppID == "" || given.URL == "" {
		return c.complete(given)
	}
	return given, nil
}

func (c *connection) clientOf(a *app, given credentials) (*client.Client, error) {
	cl, err := client.New(client.Config{
		URL: given.URL, AppID: given.AppID, AppToken: given.AppToken, UserAgent: "scrip-cli/" + a.version,
		Retry: retryFor(c.Timeout, a.parsed != nil && onCommandLine(a.parsed, "timeout")),
	})
	return cl, usage(err)
}

// retryFor returns a time-limited retry policy. An explicit timeout is used in full, to outlast a
// restart; otherwise it gives up after a few attempts.
func retryFor(limit time.Duration, written bool) client.Retry {
	retry := client.DefaultRetry()
	if retry.Total = limit; written {
		retry.Attempts += int(limit / retry.WaitMax)
	}
	return retry
}

// complete fills in missing values from the data directory, whose key is sent only to its own
// server (K5).
func (c *connection) complete(given credentials) (credentials, error) {
	local, ok, err := readCredentials(c.Data)
	if err != nil && (given.AppID == "" || !errors.Is(err, errBrokenCredentials)) {
		return given, err
	}
	if given.URL == "" {
		given.URL = defaultURL
		if ok && local.URL != "" {
			given.URL = local.URL
		}
	}
	if given.AppID != "" {
		return given, nil
	}
	if !ok || local.AppID == "" {
		return given, usage(fmt.Errorf("no API key: set --app-id and --app-token, or point --data at the server's data directory (%s has no %s)",
			c.Data, credentialsFile))
	}
	if !local.isFor(given.URL) {
		return given, usage(fmt.Errorf("the key in %s is for %s, not for %s: set --app-id and --app-token", c.Data, local.URL, given.URL))
	}
	given.AppID, given.AppToken, given.OpsURL = local.AppID, local.AppToken, local.OpsURL
	return given, nil
}

// isFor reports whether c's server is among the comma-separated urls.
func (c *credentials) isFor(urls string) bool {
	if c.URL == "" {
		return true
	}
	for url := range strings.SplitSeq(urls, ",") {
		if strings.EqualFold(strings.TrimSuffix(strings.TrimSpace(url), "/"), strings.TrimSuffix(c.URL, "/")) {
			return true
		}
	}
	return false
}

// warnLiteralSecret warns about secrets on the command line, which other local users can read.
func warnLiteralSecret(a *app, token secret, flag string) {
	if token != "" && !token.isFile() && a.parsed != nil && onCommandLine(a.parsed, flag) {
		a.notef("scrip: warning: the secret on the command line can be seen by others; use --%s=@FILE or SCRIP_%s", flag, strings.ToUpper(strings.ReplaceAll(flag, "-", "_")))
	}
}
