package raftstore

import (
	"io"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// attemptCounter counts the probes and replication requests that are sent to node c.
type attemptCounter struct {
	network.Network
	probes, appends atomic.Int64
}

func (n *attemptCounter) Send(node string, f network.Frame) error {
	if node != "c" || f.State != network.Request {
		return n.Network.Send(node, f)
	}

	switch f.Kind {
	case rpcProbe:
		n.probes.Add(1)
	case rpcAppend:
		q, err := decodeRequest(f.Kind, "a", f.Body)
		if err != nil {
			return err
		}

		if request, ok := q.(*raft.AppendEntriesRequest); ok && !isHeartbeat(request) {
			n.appends.Add(1)
		}
	}

	return n.Network.Send(node, f)
}

func TestAnOutageCountsAsOneReplicationFailure(t *testing.T) {
	var sent attemptCounter

	c := startCluster(t, 3, func(cfg *Config) {
		if cfg.NodeID == "a" {
			sent.Network, cfg.Network = cfg.Network, &sent
		}
	})

	c.stop("c")
	sent.probes.Store(0)
	sent.appends.Store(0)
	c.propose(1)

	within(t, "attempts to reach c", func() bool { return sent.probes.Load()+sent.appends.Load() >= 6 })

	// The response to a last heartbeat can end the first wait.
	if got := sent.appends.Load(); got > 2 {
		t.Errorf("failed replication requests = %d, want at most 2", got)
	}

	c.start("c")
	c.equal()
}

// emptySnapshot reports when it is closed.
type emptySnapshot struct{ closed atomic.Bool }

func (s *emptySnapshot) Read([]byte) (int, error) { return 0, io.EOF }

func (s *emptySnapshot) Close() error {
	s.closed.Store(true)

	return nil
}

func TestWaitAfterAFailedSnapshotEnds(t *testing.T) {
	t.Parallel()

	for name, end := range map[string]func(c *cluster) error{
		"follower returns": func(c *cluster) error {
			c.start("c")
			return nil
		},
		"leader stops": func(c *cluster) error {
			c.stop("a")
			return nil
		},
		"follower is removed": func(c *cluster) error { return c.nodes["a"].raft.RemoveServer("c", 0, 0).Error() },
		"leadership moves":    func(c *cluster) error { return c.nodes["a"].Transfer(c.t.Context(), "b") },
	} {
		t.Run(name, func(t *testing.T) {
			c := startCluster(t, 3)
			c.stop("c")

			leader := c.nodes["a"]
			request := &raft.InstallSnapshotRequest{Term: leader.raft.CurrentTerm()}
			body := new(emptySnapshot)
			result := make(chan error, 1)

			go func() {
				result <- leader.transport.InstallSnapshot("c", "c", request, new(raft.InstallSnapshotResponse), body)
			}()

			within(t, "the transfer fails", func() bool { return body.closed.Load() || len(result) > 0 })
			if !body.closed.Load() {
				t.Error("the snapshot is still open")
			}

			if err := end(c); err != nil {
				t.Fatal(err)
			}

			within(t, "the wait ends", func() bool { return len(result) > 0 })
			if err := <-result; err == nil {
				t.Error("InstallSnapshot succeeded, want the transfer's error")
			}
		})
	}
}
