//go:build system

package test

import (
	"crypto/tls"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"
)

// certified starts a node that proves its name.
func (s *shift) certified(node, folder string, more ...string) {
	s.t.Helper()
	s.run(fmt.Sprintf("scrip serve --data %[1]s --node-id %[1]s --cluster-addr %[2]s --join %[3]s,%[4]s,%[5]s --http-addr %[6]s --ops-addr %[7]s --cluster-ca certs/ca.crt --cluster-cert %[8]s/%[1]s.crt --cluster-key %[8]s/%[1]s.key %[9]s &\n",
		node, s.port("127.0.0.1:710"+node[1:]), s.port("127.0.0.1:7101"), s.port("127.0.0.1:7102"), s.port("127.0.0.1:7103"),
		s.port("127.0.0.1:810"+node[1:]), strings.TrimPrefix(s.ops(node), "http://"), folder, strings.Join(more, " ")))
}

// logs waits until a node says why it gets no further.
func (s *shift) logs(text string) {
	s.t.Helper()
	eventually(s.t, "a line of the log with: "+text, func() bool {
		all, err := os.ReadFile(s.log.Name())
		return err == nil && strings.Contains(string(all), text)
	})
}

// forget ends a node that may have ended by itself.
func (s *shift) forget(node string) {
	_ = syscall.Kill(s.pids[node], syscall.SIGKILL) // it may be gone
	delete(s.pids, node)
}

// Without it: certificates end at night, and the new ones need a restart, or a stranger gets in.
func TestSystemRunbooksCertificates(t *testing.T) {
	t.Parallel()
	s := newShift(t)
	s.run("scrip cluster certs ./certs n1 n2 n3 --valid 72h")
	public := s.port("https")
	s.certified("n1", "certs", "--https-addr", public, "--tls-cert certs/n1.crt --tls-key certs/n1.key")
	s.certified("n2", "certs")
	s.certified("n3", "certs")
	s.well("n1", "n2", "n3")
	s.watch("n1", "n2", "n3")
	s.fires("ScripNodeCertificateEnds", "ScripCertificateEnds")

	s.follow("runbook: renew")
	month := time.Now().Add(30 * 24 * time.Hour)
	eventually(t, "the API to show the new certificate", func() bool {
		c, err := tls.Dial("tcp", public, &tls.Config{InsecureSkipVerify: true}) // only its end is of interest
		if err != nil {
			return false
		}
		defer func() { _ = c.Close() }() // nothing was sent
		return c.ConnectionState().PeerCertificates[0].NotAfter.After(month)
	})
	for _, node := range []string{"n1", "n2", "n3"} {
		if ends := s.measured(node, "scrip_raftstore_certificate_end_time_seconds"); len(ends) != 1 || ends[0] < float64(month.Unix()) {
			t.Errorf("the certificate of %s ends at %v", node, ends)
		}
	}
	s.kill("n3") // its next connections are with the new ones
	s.certified("n3", "certs")
	s.well("n1", "n2", "n3")

	s.run("scrip cluster certs ./foreign n4") // an authority of its own
	s.certified("n4", "foreign")
	s.logs("is not signed by the CA in certs/ca.crt: other nodes would reject it")
	s.forget("n4")
	s.run("cp certs/n2.crt certs/n5.crt; cp certs/n2.key certs/n5.key")
	s.certified("n5", "certs") // the name of another node
	s.logs("needs the URI")
	s.forget("n5")
	s.well("n1", "n2", "n3")
}
