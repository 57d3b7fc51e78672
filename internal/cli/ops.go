package cli

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// opsResponseBytesMax fits the status of the largest number of shards many times
	// over.
	opsResponseBytesMax = 4 << 20
	// opsTimeout applies to requests served from memory. Backups scale with the data and have no
	// timeout.
	opsTimeout = 15 * time.Second
)

// base returns the ops address that was given, else the data directory's.
func (c *opsConnection) base() (string, error) {
	if c.Ops != "" {
		return strings.TrimSuffix(c.Ops, "/"), nil
	}
	local, ok, err := server.ReadCredentials(c.Data)
	if err != nil {
		return "", err
	}
	if ok && local.OpsURL != "" {
		return local.OpsURL, nil
	}
	return defaultOpsURL, nil
}

// token returns the ops token. A data directory's token is sent only to its own server.
func (c *opsConnection) token(base string) (string, error) {
	if !c.OpsToken.IsAuto() {
		token, err := c.OpsToken.Reveal("ops-token")
		return token, usage(err)
	}
	local, _, err := server.UsableCredentials(c.Data)
	if c.Data == "" || err != nil || local.OpsURL != base {
		return "", nil // the server may be starting, and otherwise explains the missing token
	}
	return local.OpsToken, nil
}

// certificate loads the TLS client certificate, if configured.
func (p *opsAuth) certificate() (*tls.Config, error) {
	if p.OpsClientCert == "" && p.OpsClientKey == "" {
		return nil, nil
	}
	own, err := tls.LoadX509KeyPair(p.OpsClientCert, p.OpsClientKey)
	if err != nil {
		return nil, fmt.Errorf("--ops-client-cert and --ops-client-key: %w", err)
	}
	return &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{own}}, nil
}

// call sends an ops request and decodes the JSON response. Connection errors map to unavailable.
func (c *opsConnection) call(ctx context.Context, method, path string, query url.Values, into any) error {
	body, err := c.fetch(ctx, method, path, query)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(body, into); err != nil {
		return fmt.Errorf("not a Scrip ops address: %w", err)
	}
	return nil
}

// fetch sends an ops request and returns the raw body.
func (c *opsConnection) fetch(ctx context.Context, method, path string, query url.Values) ([]byte, error) {
	base, err := c.base()
	if err != nil {
		return nil, err
	}
	address := base + path
	if len(query) > 0 {
		address += "?" + query.Encode()
	}
	r, err := http.NewRequestWithContext(ctx, method, address, nil)
	if err != nil {
		return nil, usage(fmt.Errorf("--ops: %w", err))
	}
	token, err := c.token(base)
	if err != nil {
		return nil, err
	}
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	transport := &http.Transport{DisableKeepAlives: true}
	if transport.TLSClientConfig, err = c.certificate(); err != nil {
		return nil, usage(err)
	}
	resp, err := (&http.Client{Transport: transport}).Do(r)
	if err != nil {
		return nil, unreachable(err)
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(resp.Body, opsResponseBytesMax))
	if err != nil {
		return nil, unreachable(err)
	}
	if resp.StatusCode != http.StatusOK {
		return nil, opsFailure(base, resp.StatusCode, body)
	}
	return body, nil
}

func unreachable(err error) error {
	e := wire.NewError(wire.KeyUnavailable, "the ops address is not responding")
	return errors.Join(&e, err)
}

func opsFailure(base string, status int, body []byte) error {
	var e wire.Error
	if json.Unmarshal(body, &e) == nil && e.Key != "" {
		if status == http.StatusNotFound && e.RequestID != "" { // only the API sets request IDs
			return usage(fmt.Errorf("%s is the API address: set --ops to the server's --ops-addr", base))
		}
		return &e
	}
	return fmt.Errorf("HTTP %d: %s", status, bytes.TrimSpace(body[:min(len(body), 200)]))
}

// eachAudit reads the server's audit log, the oldest entry first.
func (c *opsConnection) eachAudit(ctx context.Context, after uint64, visit func(line []byte, r *catalog.Record) error) error {
	for {
		text, err := c.fetch(ctx, http.MethodGet, "/audit", url.Values{"after": {strconv.FormatUint(after, 10)}})
		if err != nil || len(text) == 0 {
			return err
		}
		for line := range bytes.Lines(text) {
			line = bytes.TrimSuffix(line, []byte("\n"))
			r, err := catalog.ReadRecord(line)
			if err != nil {
				return err
			}
			if err := visit(line, r); err != nil {
				return err
			}
			after = r.Seq
		}
	}
}

// setSize changes a cluster-wide size setting.
func (c *opsConnection) setSize(a *app, setting string, size server.ByteSize, done string) error {
	ctx, cancel := context.WithTimeout(a.ctx, opsTimeout)
	defer cancel()
	var change opsapi.ClusterChange
	query := url.Values{"bytes": {strconv.FormatUint(uint64(size), 10)}}
	if err := c.call(ctx, http.MethodPost, "/cluster/"+setting, query, &change); err != nil {
		return err
	}
	return a.show(change, func(t *table) { t.row(done) })
}

// opsConnection holds the flags for reaching the ops port.
type opsConnection struct {
	Ops  string `help:"Ops URL. Defaults to the one in DATA/credentials.json, then http://127.0.0.1:8081." placeholder:"URL" env:"SCRIP_OPS"`
	Data string `help:"Server data directory to read the ops URL and token from." default:"./data" placeholder:"DIR" env:"SCRIP_DATA"`

	opsAuth
}

type opsAuth struct {
	OpsToken      server.Secret `name:"ops-token" help:"Ops token, as @FILE. Defaults to the one in DATA/credentials.json." placeholder:"@FILE" env:"SCRIP_OPS_TOKEN"`
	OpsClientCert string        `name:"ops-client-cert" help:"PEM client certificate, if the ops port requires one." placeholder:"FILE" env:"SCRIP_OPS_CLIENT_CERT"`
	OpsClientKey  string        `name:"ops-client-key" help:"PEM private key for the corresponding certificate." placeholder:"FILE" env:"SCRIP_OPS_CLIENT_KEY"`
}
