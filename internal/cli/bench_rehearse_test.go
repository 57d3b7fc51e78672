package cli

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/ports"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/server"
)

// connectedShop is a server whose integrations each have a port of their own.
type connectedShop struct {
	t        *testing.T
	data     string
	backup   string
	env      []string
	outside  map[string]string // addresses, by integration
	contacts map[string]*atomic.Int64
}

func newConnectedShop(t *testing.T) *connectedShop {
	s := &connectedShop{t: t, data: filepath.Join(t.TempDir(), "data"), backup: filepath.Join(t.TempDir(), "backup"), outside: map[string]string{}}

	names := []string{"webhook", "queue", "commands", "tables", "mail", "traces", "bucket"}
	first := suite.FreePorts(t, len(names))

	for i, name := range names {
		s.outside[name] = ports.Address(first + i)
	}

	s.env = []string{
		"SCRIP_WEBHOOK_NETWORKS=127.0.0.0/8", "SCRIP_MAIL_SERVER=" + s.outside["mail"], "SCRIP_MAIL_FROM=shop@shop.example", "SCRIP_MAIL_TLS=none",
		"SCRIP_PUBLIC_URL=https://shop.example", "OTEL_EXPORTER_OTLP_ENDPOINT=http://" + s.outside["traces"], "OTEL_TRACES_SAMPLER=always_on",
		"SCRIP_BACKUP_TO=s3://backups/scrip", "SCRIP_S3_ENDPOINT=http://" + s.outside["bucket"], "SCRIP_S3_REGION=here",
		"AWS_ACCESS_KEY_ID=key", "AWS_SECRET_ACCESS_KEY=secret",
	}

	return s
}

func (s *connectedShop) serve(args ...string) *process {
	s.t.Helper()

	p := start(s.t, s.env, append([]string{"serve", "-o", "json", "--data", s.data, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0"}, args...)...)
	p.until(s.t, "{")

	return p
}

func (s *connectedShop) stop(p *process) {
	s.t.Helper()

	if p.signal(s.t, syscall.SIGTERM); p.end(s.t) != exitOK {
		s.t.Fatal(p.err.String())
	}
}

// send returns the ID in the response.
func (s *connectedShop) send(method, path, body string) string {
	s.t.Helper()

	key, _, err := server.ReadCredentials(s.data)
	s.check(err)

	req, err := http.NewRequestWithContext(s.t.Context(), method, key.URL+path, strings.NewReader(body))
	s.check(err)

	req.Close = true
	req.Header = http.Header{"X-App-Id": {key.AppID}, "X-App-Token": {key.AppToken}, "Content-Type": {"application/json"}}

	res, err := http.DefaultClient.Do(req)
	s.check(err)

	text, err := io.ReadAll(res.Body)
	s.check(errors.Join(err, res.Body.Close()))

	var created struct{ ID string }
	if res.StatusCode >= http.StatusMultipleChoices || json.Unmarshal(text, &created) != nil {
		s.t.Fatalf("%s %s: %s", method, path, text)
	}

	return created.ID
}

func (s *connectedShop) check(err error) {
	s.t.Helper()

	if err != nil {
		s.t.Fatal(err)
	}
}

// createSale creates a draft that starts tomorrow, and sells 20 units at 10.00 off.
func (s *connectedShop) createSale() {
	tomorrow := time.Now().Add(24 * time.Hour).Format(time.RFC3339)

	s.send("POST", "/v1/campaigns", `{"name":"Noon","draft":true,"start_date":"`+tomorrow+`","limits":[{"scope":"per_campaign","units":20}],
		"voucher":{"type":"DISCOUNT_VOUCHER","redemption":{"quantity":null},
			"discount":{"type":"FIXED","fixed_amount":4000,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"headphones"}]}}}`)
}

// connect adds the integrations that the data has, each with something to deliver.
func (s *connectedShop) connect() {
	base := "/management/v1/projects/" + s.send("GET", "/v1/project", "")

	s.send("POST", base+"/webhooks", `{"target_url":"http://`+s.outside["webhook"]+`","events":["order.paid"]}`)
	s.send("POST", base+"/sinks", `{"name":"Events","address":"nats://`+s.outside["queue"]+`"}`)
	s.send("POST", base+"/sinks", `{"name":"Tables","address":"postgres://`+s.outside["tables"]+`/shop?sslmode=disable","user":"scrip"}`)
	s.send("POST", base+"/sources", `{"name":"Commands","address":"nats://`+s.outside["commands"]+`"}`)

	s.send("POST", "/v1/campaigns", `{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1000}}}`)
	s.send("POST", "/v1/products", `{"source_id":"present","gift_card":{"campaign":"Cards","min_amount":1,"max_amount":5000}}`)
	s.send("POST", "/v1/orders", `{"source_id":"o","status":"PAID","customer":{"source_id":"ann"},
		"items":[{"product_id":"present","price":1000,"metadata":{"gift_card":{"email":"bo@shop.example"}}}]}`)
}

// listen counts the connections to each integration from now on.
func (s *connectedShop) listen() {
	s.contacts = map[string]*atomic.Int64{}

	for name, address := range s.outside {
		ln, err := net.Listen("tcp", address)
		s.check(err)
		s.t.Cleanup(func() { s.check(ln.Close()) })

		count := new(atomic.Int64)
		s.contacts[name] = count

		go func() {
			for conn, err := ln.Accept(); err == nil; conn, err = ln.Accept() {
				count.Add(1)
				_ = conn.Close() // only the contact matters
			}
		}()
	}
}

// files describes every file and directory of a tree.
func (s *connectedShop) files(root string) map[string]string {
	all := map[string]string{}

	s.check(filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		s.check(err)

		info, err := entry.Info()
		s.check(err)

		var content []byte
		if info.Mode().IsRegular() {
			content, err = os.ReadFile(path)
		}

		all[path] = fmt.Sprint(info.Mode(), info.ModTime(), sha256.Sum256(content))

		return err
	}))

	return all
}

// rehearse requires that the sale sells out, and that nothing else happens.
func (s *connectedShop) rehearse(from string, watched ...string) {
	s.t.Helper()

	before := map[string]map[string]string{}
	for _, root := range append(watched, from) {
		before[root] = s.files(root)
	}

	args := []string{"bench", "rehearse", "-o", "json", "--from", from, "--campaign", "Noon", "--people", "60", "--within", "2s", "--abandon", "0",
		"-c", "4", "--wait", "1m", "--dir", s.t.TempDir(), "--html", filepath.Join(s.t.TempDir(), "page.html")}

	p := start(s.t, s.env, args...)
	p.end(s.t) // the machine need not hold, since tests share it

	var report bench.Report
	if err := json.Unmarshal([]byte(strings.Join(p.said, "\n")), &report); err != nil {
		s.t.Fatalf("%v: %s", err, p.err.String())
	}

	if audit := report.Phases[0].Runs[0].Audit; !audit.Clean() || report.Rehearsal.Shoppers.Discounts != 20*1000 {
		s.t.Errorf("discounts = %d, want 20000; violations: %q", report.Rehearsal.Shoppers.Discounts, audit.Violations)
	}

	for name, count := range s.contacts {
		if count.Load() > 0 {
			s.t.Errorf("the rehearsal has contacted the %s", name)
		}
	}

	for root, files := range before {
		if !maps.Equal(files, s.files(root)) {
			s.t.Errorf("the rehearsal has changed %s", root)
		}
	}

	empty(s.t, args)
}

func TestRehearsalTouchesNothingOfTheShop(t *testing.T) {
	s := newConnectedShop(t)

	p := s.serve("--backup-to=")
	s.createSale()
	s.connect()

	if r := call(t, "backup", "--data", s.data, "--to", s.backup); r.code != exitOK {
		t.Fatal(r)
	}

	busy := call(t, "bench", "rehearse", "--from", s.data, "--campaign", "Noon", "--dir", t.TempDir(), "--html", filepath.Join(t.TempDir(), "page.html"))
	if busy.code != exitFailure || !strings.Contains(busy.err, "stop its server, or pass a backup") {
		t.Errorf("a rehearsal of a running server: %s", busy)
	}

	s.stop(p)

	// The views are on another disk.
	views := filepath.Join(t.TempDir(), "views")
	s.check(os.Rename(filepath.Join(s.data, "views"), views))
	s.check(os.Symlink(views, filepath.Join(s.data, "views")))

	for _, dir := range []string{s.data, filepath.Join(s.data, "replica"), views} {
		r := call(t, "bench", "rehearse", "--from", s.data, "--campaign", "Noon", "--dir", dir, "--html", filepath.Join(t.TempDir(), "page.html"))
		if r.code != exitFailure || !strings.Contains(r.err, "the copy cannot be inside") {
			t.Errorf("a copy in %s: %s", dir, r)
		}
	}

	s.listen()
	s.rehearse(s.data, views)
	s.rehearse(s.backup)

	// The shop itself contacts all of them.
	p = s.serve()
	s.send("POST", "/v1/orders", `{"source_id":"next","status":"PAID","customer":{"source_id":"ann"},
		"items":[{"product_id":"present","price":1000,"metadata":{"gift_card":{"email":"cem@shop.example"}}}]}`)

	for name, count := range s.contacts {
		await.Until(t, "the shop contacts its "+name, func() bool { return count.Load() > 0 })
	}

	p.signal(t, syscall.SIGKILL)
	p.end(t)
}

func TestRehearsalOfANodeContactsNoPeer(t *testing.T) {
	first := suite.FreePorts(t, 2)
	own, peer := ports.Address(first), ports.Address(first+1)

	s := &connectedShop{t: t, data: filepath.Join(t.TempDir(), "n1"), outside: map[string]string{"peer": peer}}
	other := start(t, nil, "serve", "-o", "json", "--data", t.TempDir(), "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0",
		"--node-id", "n2", "--cluster-addr", peer, "--join", own+","+peer)

	p := s.serve("--node-id", "n1", "--cluster-addr", own, "--join", own+","+peer)
	other.until(t, "{")
	s.createSale()
	s.send("GET", "/v1/campaigns/Noon", "")

	s.stop(p)
	other.signal(t, syscall.SIGKILL)
	other.end(t)

	s.env = []string{"SCRIP_NODE_ID=n1", "SCRIP_CLUSTER_ADDR=" + own, "SCRIP_JOIN=" + own + "," + peer}
	s.listen()
	s.rehearse(s.data)
}

func TestRehearsalRejectsInvalidFlags(t *testing.T) {
	t.Parallel()

	for _, bad := range [][]string{
		{"--campaign", "Noon"},
		{"rehearse", "--campaign", "Noon"},
		{"rehearse", "--from", "backup"},
		{"rehearse", "--from", "backup", "--campaign", "Noon", "--plan", "plan.csv"},
		{"rehearse", "--from", "backup", "--campaign", "Noon", "--target", "engine"},
		{"rehearse", "--from", "backup", "--campaign", "Noon", "--runs", "2"},
		{"rehearse", "--from", "backup", "--campaign", "Noon", "--abandon", "1"},
		{"rehearse", "--from", "backup", "--campaign", "Noon", "--people", "5000001"},
	} {
		if r := call(t, append([]string{"bench"}, bad...)...); r.code != exitUsage {
			t.Errorf("%q: %s", bad, r)
		}
	}

	if r := call(t, "bench-copy", t.TempDir(), "default", "0s"); r.code != exitFailure || !strings.Contains(r.err, "not the copy of a rehearsal") {
		t.Errorf("bench-copy on another directory: %s", r)
	}
}
