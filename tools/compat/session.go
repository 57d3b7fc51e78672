package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// step is a command whose exit code and JSON fields must remain stable.
type step struct {
	name string
	args string // @ stands for the session's folder
}

// onlineSteps run against a server. Later steps may depend on earlier ones.
var onlineSteps = []step{
	{"import", "import --campaign compat --create @/campaign.json @/codes.csv"},
	{"redeem", "redeem COMPAT-1 --customer ann --amount 5000 --order-id o-1"},
	{"redeem a used code", "redeem COMPAT-1 --customer bob --amount 5000"},
	{"redeem an unknown code", "redeem COMPAT-NONE --customer bob --amount 5000"},
	{"redeem with a wrong key", "redeem COMPAT-2 --app-id nobody --app-token @/wrong --amount 5000"},
	{"redeem with a wrong flag", "redeem COMPAT-2 --amount many"},
	{"voucher", "voucher COMPAT-1"},
	{"explain", "explain COMPAT-1 --customer bob --amount 5000"},
	{"generate", "generate --campaign compat --count 3 --pattern COMPAT-G-######"},
	{"offers", "offers 5000 --customer ann"},
	{"order", "order o-1"},
	{"publish", "publish --campaign compat --csv @/given.csv ann"},
	{"campaign show", "campaign show compat"},
	{"campaign set", "campaign set compat --metadata shop=Ulm"},
	{"voucher set", "voucher set COMPAT-2 --metadata shop=Ulm"},
	{"customers export", "customers export @/customers.csv"},
	{"customers import", "customers import @/customers.csv"},
	{"jobs ls", "jobs ls --limit 1"},
	{"guessers ls", "guessers ls"},
	{"projects create", "projects create outlet"},
	{"projects ls", "projects ls"},
	{"staff link", "staff link ann@shop.example --new"},
	{"audit verify", "audit verify"},
	{"cluster status", "cluster status"},
	{"keys create", "keys create --name till --role VIEWER"},
	{"keys ls", "keys ls"},
	{"events", "events --limit 1"},
	{"refusals", "refusals --code COMPAT-1"},
	{"refusals counted", "refusals --counts"},
	{"liability", "liability"},
	{"status", "status"},
	{"backup", "backup --to @/backup"},
}

var offlineSteps = []step{
	{"restore", "restore --from @/backup --data @/restored"},
	{"redeem without a server", "redeem COMPAT-2 --amount 5000 --timeout 2s"},
	{"init", "init --data @/fresh"},
	{"capacity", "capacity --rate 100 --codes 1000"},
	{"version", "version"},
}

const (
	campaign = `{"name":"compat","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":1}}}`
	codes    = "Code\nCOMPAT-1\nCOMPAT-2\n"
	// readyMax bounds the start of a server on an empty directory.
	readyMax     = time.Minute
	pollInterval = 10 * time.Millisecond
)

// session exercises a fresh server and returns facts about command output and metrics, in that
// order.
func session(path string, routes facts) (_, _ facts, err error) {
	dir, err := os.MkdirTemp("", "compat-")
	if err != nil {
		return nil, nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	for name, text := range map[string]string{"campaign.json": campaign, "codes.csv": codes, "wrong": "not the token"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			return nil, nil, err
		}
	}
	data := filepath.Join(dir, "data")
	p := &program{path: path, env: []string{"SCRIP_DATA=" + data, "SCRIP_HTTP_ADDR=127.0.0.1:0", "SCRIP_OPS_ADDR=127.0.0.1:0"}}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	server := p.command(ctx, "serve", "-o", "json")
	server.Cancel = func() error { return server.Process.Signal(os.Interrupt) }
	stdout, err := server.StdoutPipe()
	if err != nil {
		return nil, nil, err
	}
	if err := server.Start(); err != nil {
		return nil, nil, err
	}
	ended := make(chan error, 1)
	stop := func() error {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			return err
		}
		return nil
	}
	var at struct {
		URL string `json:"url"`
		Ops string `json:"ops_url"`
	}
	decodeErr := json.NewDecoder(stdout).Decode(&at)
	go func() {
		_, _ = io.Copy(io.Discard, stdout) // it ends with the process
		ended <- server.Wait()
	}()
	if decodeErr != nil {
		return nil, nil, errors.Join(fmt.Errorf("scrip serve -o json does not say where it is: %w", decodeErr), stop())
	}
	p.env = append(p.env, "SCRIP_SERVER="+at.URL, "SCRIP_OPS="+at.Ops)
	out, measured := facts{}, facts{}
	err = errors.Join(awaitReady(at.Ops), p.steps(dir, onlineSteps, out), callAll(at.URL, routes), metrics(at.Ops, measured), stop())
	if err != nil {
		return nil, nil, err
	}
	return out, measured, p.steps(dir, offlineSteps, out)
}

func awaitReady(ops string) error {
	for deadline := time.Now().Add(readyMax); ; time.Sleep(pollInterval) {
		res, err := http.Get(ops + "/readyz")
		if err == nil {
			_ = res.Body.Close()
			if res.StatusCode == http.StatusOK {
				return nil
			}
		}
		if time.Now().After(deadline) {
			return fmt.Errorf("the server is not ready after %s: %w", readyMax, err)
		}
	}
}

func (p *program) steps(dir string, steps []step, out facts) error {
	for _, s := range steps {
		args := strings.Fields(strings.ReplaceAll(s.args, "@/", dir+"/"))
		for i := range args {
			if i > 0 && args[i-1] == "--app-token" {
				args[i] = "@" + args[i]
			}
		}
		stdout, stderr, exit, err := p.call(append(args, "-o", "json")...)
		if err != nil {
			return fmt.Errorf("%s: %w: %s", s.name, err, stderr)
		}
		out["exit of "+s.name] = fmt.Sprint(exit)
		for in := json.NewDecoder(strings.NewReader(stdout)); in.More(); {
			var v any
			if err := in.Decode(&v); err != nil {
				return fmt.Errorf("%s does not print JSON: %w: %s", s.name, err, stdout)
			}
			shape("output of "+s.name+" ", v, out)
		}
	}
	return nil
}

// publicID matches IDs used as JSON object keys.
var publicID = regexp.MustCompile(`^[a-z]+_[0-9a-z]{16}$`)

// shape notes the members of a JSON value and their types.
func shape(path string, v any, out facts) {
	switch v := v.(type) {
	case map[string]any:
		for name, member := range v {
			if publicID.MatchString(name) {
				name = "*"
			}
			out.add("%s.%s", path, name)
			shape(path+"."+name, member, out)
		}
	case []any:
		for _, element := range v {
			shape(path+"[]", element, out)
		}
	case nil:
	default:
		out.add("%s is %T", path, v)
	}
}

// series is a line of /metrics: name{labels} value.
var series = regexp.MustCompile(`^(\w+?)(?:_bucket|_sum|_count)?(?:\{(.*)\})? \S+$`)

// volatileLabels have values that vary between servers or releases.
var volatileLabels = []string{"campaign", "cluster", "key", "member", "version"}

// callAll requests every route and an unknown path without credentials, to create per-route series.
func callAll(url string, routes facts) error {
	call := func(method, path string) error {
		req, err := http.NewRequest(method, url+path, nil)
		if err != nil {
			return err
		}
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			return err
		}
		return res.Body.Close()
	}
	errs := []error{call(http.MethodGet, "/no/route")}
	parameter := regexp.MustCompile(`\{[^}]*\}`)
	for name := range routes {
		if words := strings.Fields(name); len(words) == 3 && words[0] == "route" {
			errs = append(errs, call(words[1], parameter.ReplaceAllString(words[2], "x")))
		}
	}
	return errors.Join(errs...)
}

func metrics(ops string, out facts) error {
	res, err := http.Get(ops + "/metrics")
	if err != nil {
		return err
	}
	text, err := io.ReadAll(res.Body)
	if err := errors.Join(err, res.Body.Close()); err != nil {
		return err
	}
	return parseMetrics(string(text), out)
}

func parseMetrics(text string, out facts) error {
	var families []string
	for line := range strings.Lines(text) {
		if words := strings.Fields(line); len(words) == 4 && words[1] == "TYPE" && strings.HasPrefix(words[2], "scrip_") {
			out["metric "+words[2]] = words[3]
			families = append(families, words[2])
		}
	}
	for line := range strings.Lines(text) {
		m := series.FindStringSubmatch(strings.TrimSpace(line))
		if m == nil || !slices.Contains(families, m[1]) {
			continue
		}
		for _, label := range regexp.MustCompile(`(\w+)="([^"]*)"`).FindAllStringSubmatch(m[2], -1) {
			switch {
			case label[1] == "le":
			case slices.Contains(volatileLabels, label[1]):
				out.add("metric %s %s", m[1], label[1])
			default:
				out.add("metric %s %s %s", m[1], label[1], label[2])
			}
		}
	}
	if len(families) == 0 {
		return errors.New("/metrics has no metric of scrip")
	}
	return nil
}
