//go:build system

package test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// shift is somebody on call who follows the pages to the letter: in one folder, with ports of this
// machine that are free. A block is found by its mark, <!-- runbook: look --> say.
type shift struct {
	t      *testing.T
	dir    string
	blocks map[string]string
	ports  map[string]string
	starts map[string]string // by node, the command that starts it
	pids   map[string]int
	data   map[string]string // by ops URL, the directory of the node last started there
	log    *os.File
	// program is the folder of the program that the pages call scrip.
	program string
}

var (
	marked    = regexp.MustCompile("(?ms)^<!-- ([a-z]+: [a-z]+) -->\n```sh\n(.*?)^```$")
	localPort = regexp.MustCompile(`127\.0\.0\.1:\d+`)
	serving   = regexp.MustCompile(`(?s)scrip serve --data ([\w./-]+) .*?&\n`)
	opsFlag   = regexp.MustCompile(`--ops-addr[ =]([\d.:]+)`)
)

func newShift(t *testing.T) *shift {
	s := &shift{t: t, dir: t.TempDir(), blocks: map[string]string{}, ports: map[string]string{}, starts: map[string]string{}, pids: map[string]int{}, data: map[string]string{}, program: filepath.Dir(binary(t))}
	for _, page := range []string{"high-availability.md", "runbooks.md", "upgrades.md"} {
		text, err := os.ReadFile("../docs/operations/" + page)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range marked.FindAllStringSubmatch(string(text), -1) {
			s.blocks[m[1]] = localPort.ReplaceAllStringFunc(m[2], s.port)
		}
	}
	var err error
	if s.log, err = os.Create(filepath.Join(s.dir, "log")); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		for name := range s.pids {
			s.kill(name)
		}
		if err := s.log.Close(); err != nil {
			t.Error(err)
		}
		if t.Failed() {
			text, err := os.ReadFile(s.log.Name())
			t.Logf("what was logged: %s, %v", text[max(0, len(text)-logTailBytes):], err)
		}
	})
	return s
}

// port gives each address of the pages, or whatever it is called by, one that is free here.
func (s *shift) port(page string) string {
	if s.ports[page] == "" {
		s.ports[page] = suite.FreeAddress(s.t)
	}
	return s.ports[page]
}

// follow runs a block of a page. What it leaves running are nodes.
func (s *shift) follow(name string) string {
	s.t.Helper()
	return s.run(s.take(name))
}

// take returns a block with the addresses of this test.
func (s *shift) take(name string) string {
	s.t.Helper()
	text := s.blocks[name]
	if text == "" {
		s.t.Fatalf("no page has the block %s", name)
	}
	delete(s.blocks, name)
	return text
}

func (s *shift) run(text string) string {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), waitMax)
	defer cancel()
	cmd := exec.CommandContext(ctx, "bash", "-c", "set -eu -o pipefail\n"+text+"\njobs -p >pids")
	cmd.Dir, cmd.Stderr = s.dir, s.log
	cmd.Env = environment("PATH="+s.program+":"+os.Getenv("PATH"), "SCRIP_MEMORY_BUDGET=256MiB")
	// A pipe would stay open as long as the nodes run, and what a node of an earlier run still says must
	// not get between what this one does.
	said, err := os.CreateTemp(s.t.TempDir(), "said")
	if err != nil {
		s.t.Fatal(err)
	}
	cmd.Stdout = said
	err = cmd.Run()
	out, failed := os.ReadFile(said.Name())
	if closed := said.Close(); err != nil || failed != nil || closed != nil {
		s.t.Fatalf("%s\n%s%v %v %v", text, out, err, failed, closed)
	}
	pids, err := os.ReadFile(filepath.Join(s.dir, "pids"))
	if err != nil {
		s.t.Fatal(err)
	}
	for i, m := range serving.FindAllStringSubmatch(text, -1) {
		s.starts[m[1]] = m[0]
		if ops := opsFlag.FindStringSubmatch(m[0]); ops != nil {
			s.data["http://"+ops[1]] = m[1]
		}
		if s.pids[m[1]], err = strconv.Atoi(strings.Fields(string(pids))[i]); err != nil {
			s.t.Fatal(err)
		}
	}
	return string(out)
}

// kill ends a node as a power cut would.
func (s *shift) kill(name string) { s.end(name, syscall.SIGKILL) }

// end sends a node a signal that ends it. Its parent is gone, so it is waited for by its number.
func (s *shift) end(name string, by syscall.Signal) {
	pid := s.pids[name]
	delete(s.pids, name)
	if err := syscall.Kill(pid, by); err != nil {
		s.t.Errorf("%v to %s: %v", by, name, err)
	}
	eventually(s.t, name+" to end", func() bool {
		status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
		if err != nil {
			return true
		}

		// The main thread can end first. The ports stay open until the last one has.
		return strings.Contains(string(status), "State:\tZ") && strings.Contains(string(status), "Threads:\t1\n")
	})
}

// ops is the operators' address of a node, n1 to n4 in the pages.
func (s *shift) ops(node string) string { return "http://" + s.port("127.0.0.1:910"+node[1:]) }

// dataOf returns the data directory of the node whose ops port serves url.
func (s *shift) dataOf(url string) string {
	dir := s.data["http://"+localPort.FindString(url)]
	if filepath.IsAbs(dir) {
		return dir
	}

	return filepath.Join(s.dir, dir)
}

func (s *shift) get(url string, read func(io.Reader) error) bool {
	res, err := callOps(s.dataOf(url), http.MethodGet, url, 5*time.Second)
	if err != nil {
		return false
	}
	defer func() { _ = res.Body.Close() }() // it was only read
	return res.StatusCode == http.StatusOK && (read == nil || read(res.Body) == nil)
}

// well waits until exactly these nodes are members that take requests.
func (s *shift) well(nodes ...string) {
	s.t.Helper()
	s.wellAt(s.ops(nodes[0]), len(nodes))
}

// wellAt asks one node for all.
func (s *shift) wellAt(ops string, count int) {
	s.t.Helper()
	eventually(s.t, "all nodes to be well", func() bool {
		var all opsapi.ClusterStatus
		return s.get(ops+"/cluster", func(r io.Reader) error { return json.NewDecoder(r).Decode(&all) }) && isWell(&all, count)
	})
}

// isWell reports whether so many nodes are members and ready, and no others are there.
func isWell(all *opsapi.ClusterStatus, count int) bool {
	well := 0
	for _, n := range all.Nodes {
		if (n.State == opsapi.NodeMember || n.State == opsapi.NodeNoVote) && n.Ready {
			well++
		}
	}
	return well == count && len(all.Nodes) == count
}

// measured returns the values of a metric of a node, as an alert sees them.
func (s *shift) measured(node, metric string) (values []float64) {
	s.get(s.ops(node)+"/metrics", func(r io.Reader) error {
		text, err := io.ReadAll(r)
		for line := range strings.Lines(string(text)) {
			if value, err := strconv.ParseFloat(strings.TrimSpace(line[strings.LastIndexByte(line, ' ')+1:]), 64); err == nil && strings.HasPrefix(strings.Replace(line, " ", "{", 1), metric+"{") {
				values = append(values, value)
			}
		}
		return err
	})
	return values
}

// leading is how many groups the nodes lead, all together.
func (s *shift) leading(nodes ...string) (n float64) {
	for _, node := range nodes {
		for _, v := range s.measured(node, "scrip_raftstore_leaders") {
			n += v
		}
	}
	return n
}

func (s *shift) client(node string) *client.Client {
	return clientOf(s.t, "http://"+s.port("127.0.0.1:810"+node[1:]), &http.Transport{DisableKeepAlives: true}, client.Retry{Attempts: 20})
}

// Without it: whoever is called at night follows a page that nobody has tried, or the alert that
// should have called does not see the fault.
func TestSystemRunbooks(t *testing.T) {
	t.Parallel()
	s := newShift(t)
	s.clocks()
	s.follow("cluster: start")
	s.well("n1", "n2", "n3")
	if out := s.follow("runbook: look"); strings.Count(out, " member ") != 3 {
		t.Errorf("the status says\n%s", out)
	}
	var code wire.VoucherCreate
	const remark = "a card that loses a bit"
	if err := json.Unmarshal([]byte(`{"type":"GIFT_VOUCHER","gift":{"amount":500},"metadata":{"remark":"`+remark+`"}}`), &code); err != nil {
		t.Fatal(err)
	}
	if _, err := s.client("n1").CreateVoucher(t.Context(), "KEPT", &code); err != nil {
		t.Fatal(err)
	}
	if n := s.leading("n1", "n2", "n3"); n != 2 {
		t.Errorf("%v leaders of two groups", n)
	}
	s.follow("runbook: transfer")
	if n := s.leading("n2"); n != 2 {
		t.Errorf("n2 leads %v of two groups", n)
	}
	s.watch("n1", "n2", "n3")
	next := 1
	s.firesWhile(func() { s.run(fmt.Sprintf("scrip cluster transfer n%d --data n1", next)); next = 3 - next }, "ScripElectionStorm")
	s.clocksApart("n2", "n1")
	s.run("scrip cluster transfer n2 --data n1")

	s.loseBit("n3", remark)
	s.run("scrip cluster transfer n1 --data n1") // who begins to lead compares the nodes after a minute
	s.fires("ScripReplicasDiffer")
	s.run("scrip cluster transfer n2 --data n1")
	s.kill("n3") // as the runbook says
	s.fires("ScripDown", "ScripQuorumInDanger", "ScripNodeSilent")
	replace := s.take("cluster: replace")
	s.run(serving.FindString(replace))
	eventually(t, "n4 to ask", func() bool { return strings.Contains(s.run("scrip cluster status --data n1"), "n4 ") })
	s.run(serving.ReplaceAllString(replace, ""))
	s.well("n1", "n2", "n4")

	s.kill("n2")
	s.kill("n4")
	once := s.once("n1")
	s.firesWhile(func() {
		var quoting sync.WaitGroup
		defer quoting.Wait()

		quoting.Go(func() {
			cart := &wire.ValidateRequest{Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: "KEPT"}}}
			if _, err := once.Validate(t.Context(), cart); err == nil {
				t.Error("one node of three has quoted a cart")
			}
		})

		if _, err := once.RedeemCode(t.Context(), "KEPT", "", &wire.Order{Amount: wire.Some[int64](1)}); err == nil {
			t.Error("one node of three has redeemed a card")
		}
	}, "ScripNoLeader", "ScripNotReady", "ScripReplicaLags", "ScripChangesRefused", "ScripRequestsFailing", "ScripSlow", "ScripQuoteSlow")
	if !s.get(s.ops("n1")+"/livez", nil) {
		t.Error("a supervisor would restart a node because others are gone")
	}
	s.run(s.starts["n2"] + s.starts["n4"])
	s.well("n1", "n2", "n4")
	if v, err := s.client("n4").Voucher(t.Context(), "KEPT"); err != nil || v.Code != "KEPT" {
		t.Errorf("after all of that: %+v, %v", v, err)
	}

	if out := s.follow("runbook: digests"); strings.Count(out, `"equal":true`) != 2 {
		t.Errorf("the nodes hold different things: %s", out)
	}
	s.follow("runbook: finalize")
	s.follow("runbook: renew")
	for name := range s.blocks {
		if strings.HasPrefix(name, "runbook: ") {
			t.Errorf("nobody has tried the block %s", name)
		}
	}
}
