package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/scrip-engine/scrip/bench"
)

type scrip struct {
	*process
	data     string
	url      string
	opsURL   string
	opsToken string
	key      bench.Credentials
	admin    bench.Admin
	release  func()
}

// startScrip starts a server with default settings and waits until it is ready.
func startScrip(ctx context.Context, binary, data string, flags ...string) (*scrip, error) {
	s, err := launchScrip(binary, data, flags...)
	if err != nil {
		return nil, err
	}

	if err := s.await(ctx, startWait, s.ready); err != nil {
		return nil, errors.Join(fmt.Errorf("scrip did not start: %w", err), s.stop())
	}

	return s, nil
}

// launchScrip returns once the server has announced its addresses. It may not be ready yet.
func launchScrip(binary, data string, flags ...string) (*scrip, error) {
	s := &scrip{data: data}
	lines, write, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(binary, "serve", "-o", "json", "--data", data, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0", "--log-level", "warn")
	cmd.Args = append(cmd.Args, flags...)
	cmd.Env = append(os.Environ(), "SCRIP_APP_ID="+appID, "SCRIP_APP_TOKEN="+appToken)
	cmd.Stdout, cmd.SysProcAttr = write, childProcAttr()
	s.process, err = launch(data+".log", cmd)
	if err := errors.Join(err, write.Close()); err != nil {
		return nil, errors.Join(err, lines.Close())
	}
	first, err := bufio.NewReader(lines).ReadBytes('\n') // ends with the process
	if err = errors.Join(err, lines.Close()); err == nil {
		err = s.parseStartup(first)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("scrip did not start: %w", err), s.stop())
	}
	return s, nil
}

// parseStartup parses the startup line and connects the admin client.
func (s *scrip) parseStartup(first []byte) (err error) {
	var startup struct {
		URL    string `json:"url"`
		OpsURL string `json:"ops_url"`
	}
	if err := json.Unmarshal(first, &startup); err != nil {
		return fmt.Errorf("announcement: %w", err)
	}
	if s.opsToken, err = readOpsToken(s.data); err != nil {
		return fmt.Errorf("ops token: %w", err)
	}
	s.url, s.opsURL = startup.URL, startup.OpsURL
	s.key = bench.Credentials{AppID: appID, AppToken: appToken}
	s.admin, s.release, err = bench.NewHTTPAdmin(s.url, s.key)
	return err
}

// readOpsToken returns the token that a server generated in its data directory.
func readOpsToken(data string) (string, error) {
	text, err := os.ReadFile(filepath.Join(data, "credentials.json"))
	if err != nil {
		return "", err
	}

	var stored struct {
		OpsToken string `json:"ops_token"`
	}

	err = json.Unmarshal(text, &stored)

	return stored.OpsToken, err
}

func (s *scrip) ready(ctx context.Context) error {
	_, err := s.ops(ctx, "/readyz")
	return err
}

func (s *scrip) ops(ctx context.Context, path string) (string, error) {
	return s.callOps(ctx, http.MethodGet, path)
}

func (s *scrip) callOps(ctx context.Context, method, path string) (string, error) {
	req, err := http.NewRequestWithContext(ctx, method, s.opsURL+path, nil)
	if err != nil {
		return "", err
	}

	req.Header.Set("Authorization", "Bearer "+s.opsToken)

	return fetchText(req)
}

// post sends JSON to the API, and requests a minimal response.
func (s *scrip) post(ctx context.Context, path, body string) (string, error) {
	return s.request(ctx, http.MethodPost, path, body)
}

func (s *scrip) request(ctx context.Context, method, path, body string) (string, error) {
	return s.requestWith(ctx, http.DefaultClient, method, path, body)
}

func (s *scrip) requestWith(ctx context.Context, client *http.Client, method, path, body string) (string, error) {
	req, err := http.NewRequestWithContext(ctx, method, s.url+path, strings.NewReader(body))
	if err != nil {
		return "", err
	}

	req.Header = http.Header{"X-App-Id": {appID}, "X-App-Token": {appToken}, "Content-Type": {"application/json"}, "Prefer": {"return=minimal"}}
	return fetchWith(client, req)
}

// redeemed returns the number of a code's redemptions.
func (s *scrip) redeemed(ctx context.Context, code string) (int64, error) {
	v, err := s.admin.Voucher(ctx, code)
	if err != nil {
		return 0, err
	}

	return v.Redemption.RedeemedQuantity, nil
}

func fetchText(req *http.Request) (string, error) { return fetchWith(http.DefaultClient, req) }

func fetchWith(client *http.Client, req *http.Request) (string, error) {
	res, err := client.Do(req)
	if err != nil {
		return "", err
	}
	text, err := io.ReadAll(io.LimitReader(res.Body, 8<<20))
	if err := errors.Join(err, res.Body.Close()); err != nil {
		return "", err
	}
	if res.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s: status %d: %.200s", req.URL.Path, res.StatusCode, text)
	}
	return string(text), nil
}

func (s *scrip) stop() error {
	if s.release != nil {
		s.release()
	}
	return s.process.stop(syscall.SIGTERM)
}

const syncedLog = "each success is in the synced log (fdatasync) of a group of one voter before it is answered"

func (s *scrip) target() (bench.Target, error) {
	u, err := url.Parse(s.url)
	if err != nil {
		return bench.Target{}, err
	}
	return bench.Target{Name: "scrip", Address: u.Host, Key: s.key, Admin: s.admin, Durability: syncedLog}, nil
}

func (s *scrip) peer() (*bench.Peer, error) {
	t, err := s.target()
	if err != nil {
		return nil, err
	}
	return &bench.Peer{Address: t.Address, Protocol: func(shape *bench.Shape) bench.Protocol {
		return bench.NewHTTP(t.Address, t.Key, shape)
	}}, nil
}

func programVersion(ctx context.Context, binary string) (string, error) {
	out, err := exec.CommandContext(ctx, binary, "version").Output()
	if err != nil {
		return "", fmt.Errorf("%s version: %w", binary, err)
	}
	line, _, _ := strings.Cut(strings.TrimSpace(string(out)), "\n")
	return line, nil
}
