package raftstore

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/raftstore/network"
)

const (
	kindEcho uint8 = iota + 1
	kindWait
	kindHuge
	kindFile
	kindHalf
	kindNobody
)

// pair opens two hosts without groups.
func pair(t *testing.T, a, b network.Network) (asks, tells *Host) {
	open := func(id string, n network.Network) *Host {
		cfg := testConfig(t, vfs.NewMem(), nil)
		cfg.NodeID, cfg.Network = id, n
		h, err := Open(cfg)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := h.Close(); err != nil {
				t.Error(err)
			}
		})
		return h
	}
	asks, tells = open("a", a), open("b", b)
	return asks, tells
}

// overBoth runs a test with a network in memory, and over TCP.
func overBoth(t *testing.T, f func(t *testing.T, asks, tells *Host)) {
	t.Run("memory", func(t *testing.T) {
		between := faultnet.New(suite.Rand(t))
		t.Cleanup(between.Wait)
		asks, tells := pair(t, between.Node(), between.Node())
		f(t, asks, tells)
	})
	t.Run("tcp", func(t *testing.T) {
		a, err := network.NewTCP(network.TCPConfig{Listen: "127.0.0.1:0"})
		if err != nil {
			t.Fatal(err)
		}
		b, err := network.NewTCP(network.TCPConfig{Listen: "127.0.0.1:0"})
		if err != nil {
			t.Fatal(err)
		}
		a.SetPeer("b", b.Address())
		asks, tells := pair(t, a, b)
		f(t, asks, tells)
	})
}

// Without it: a node would take the refusal of another for an answer, or wait for one that
// will not come; a handler would work for somebody who has gone.
func TestRPCBetweenNodes(t *testing.T) {
	overBoth(t, func(t *testing.T, asks, tells *Host) {
		ended := make(chan error, 1)
		for _, h := range []*Host{asks, tells} {
			h.Handle(kindEcho, func(_ context.Context, from string, q []byte) ([]byte, error) {
				if len(q) == 0 {
					return nil, errors.New("nothing was asked")
				}
				return []byte(h.NodeID() + " tells " + from + ": " + string(q)), nil
			})
		}
		tells.Handle(kindWait, func(ctx context.Context, _ string, _ []byte) ([]byte, error) {
			<-ctx.Done()
			ended <- ctx.Err()
			return nil, ctx.Err()
		})
		tells.Handle(kindHuge, func(context.Context, string, []byte) ([]byte, error) { return make([]byte, rpcResponseBytesMax+1), nil })
		for node, want := range map[string]string{"a": "a tells a: x", "b": "b tells a: x"} {
			if got, err := asks.Ask(soon(t), node, kindEcho, []byte("x")); err != nil || string(got) != want {
				t.Errorf("%q, %v", got, err)
			}
		}
		refused := func(node string, kind uint8, request []byte, want string) {
			t.Helper()
			if _, err := asks.Ask(soon(t), node, kind, request); err == nil || errors.Is(err, ErrNoAnswer) || !strings.Contains(err.Error(), want) {
				t.Errorf("got %v, want %q", err, want)
			}
		}
		refused("b", kindEcho, nil, "query node b: nothing was asked")
		refused("b", kindNobody, nil, Starting)
		refused("b", kindHuge, nil, "response of 4194305 bytes")
		refused("b", kindEcho, make([]byte, rpcRequestBytesMax+1), "request of 1048577 bytes")

		short, cancel := context.WithTimeout(context.Background(), 50*time.Millisecond)
		defer cancel()
		if _, err := asks.Ask(short, "b", kindWait, nil); !errors.Is(err, ErrNoAnswer) || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the handler waits, and the answer is %v", err)
		}
		if err := <-ended; !errors.Is(err, context.DeadlineExceeded) { // without any word of the node that asked
			t.Errorf("the handler ended by %v", err)
		}
	})
}

// Without it: a node that asks much would take the memory of the others (P10), and one that
// closes would take away what handlers use.
func TestHandlerLimitAndShutdown(t *testing.T) {
	overBoth(t, func(t *testing.T, asks, tells *Host) {
		begun := make(chan struct{})
		tells.Handle(kindWait, func(ctx context.Context, _ string, _ []byte) ([]byte, error) {
			begun <- struct{}{}
			<-ctx.Done()
			return nil, ctx.Err()
		})
		responses := make(chan error)
		for range concurrentRPCsMax {
			go func() {
				_, err := asks.Ask(soon(t), "b", kindWait, nil)
				responses <- err
			}()
		}
		for range concurrentRPCsMax {
			<-begun
		}
		if _, err := asks.Ask(soon(t), "b", kindWait, nil); err == nil || !strings.Contains(err.Error(), "already handling 64 requests") {
			t.Errorf("one more: %v", err)
		}
		tells.StopAnswering()
		for range concurrentRPCsMax {
			if err := <-responses; err == nil || !strings.Contains(err.Error(), "canceled") {
				t.Errorf("the node stops to answer, and says %v", err)
			}
		}
		if _, err := asks.Ask(soon(t), "b", kindWait, nil); err == nil || !strings.Contains(err.Error(), ErrClosed.Error()) {
			t.Errorf("after it: %v", err)
		}
	})
}

// full takes some bytes.
type full struct{ left int }

func (f *full) Write(b []byte) (int, error) {
	if f.left -= len(b); f.left < 0 {
		return 0, errors.New("no room")
	}
	return len(b), nil
}

// Without it: a part of a file would be taken for all of it.
func TestFilesAreFetchedAtomically(t *testing.T) {
	overBoth(t, func(t *testing.T, asks, tells *Host) {
		content := func(n int) []byte { return bytes.Repeat([]byte("0123456789"), n/10+1)[:n] }
		for _, h := range []*Host{asks, tells} {
			h.HandleFetch(kindFile, func(_ context.Context, _ string, q []byte, w io.Writer) error {
				for part := range slices.Chunk(content(int(q[0])<<16+int(q[1])), 70_000) {
					if _, err := w.Write(part); err != nil {
						return err
					}
				}
				return nil
			})
		}
		tells.HandleFetch(kindHalf, func(_ context.Context, _ string, q []byte, w io.Writer) error {
			_, err := w.Write(content(int(q[0]) << 16))
			return errors.Join(err, errors.New("the rest cannot be read"))
		})
		for _, node := range []string{"a", "b"} {
			for _, q := range [][]byte{{0, 0}, {0, 1}, {1, 0}, {1, 1}, {40, 7}} {
				var got bytes.Buffer
				if err := asks.Fetch(soon(t), node, kindFile, q, &got); err != nil || !bytes.Equal(got.Bytes(), content(int(q[0])<<16+int(q[1]))) {
					t.Errorf("node %s, %v: %d bytes, %v", node, q, got.Len(), err)
				}
			}
		}
		fails := func(kind uint8, q []byte, w io.Writer, want string) {
			t.Helper()
			if err := asks.Fetch(soon(t), "b", kind, q, w); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got %v, want %q", err, want)
			}
		}
		fails(kindNobody, nil, io.Discard, "not currently served by this node")
		fails(kindHalf, []byte{0}, io.Discard, "the rest cannot be read")
		fails(kindHalf, []byte{3}, io.Discard, "the rest cannot be read")
		fails(kindFile, []byte{0, 9}, &full{8}, "no room")
		fails(kindFile, []byte{9, 0}, &full{1 << 17}, "no room")
	})
}

// Without it: who asks all nodes would fail on a server that has no cluster.
func TestStandaloneNodeCallsItself(t *testing.T) {
	n := start(t, testConfig(t, vfs.NewMem(), nil))
	n.host.Handle(kindEcho, func(_ context.Context, _ string, q []byte) ([]byte, error) { return q, nil })
	if all := n.host.Nodes(); !slices.Equal(all, []string{"node"}) {
		t.Fatalf("nodes: %q", all)
	}
	if got, err := n.host.Ask(soon(t), "node", kindEcho, []byte("x")); err != nil || string(got) != "x" {
		t.Errorf("%q, %v", got, err)
	}
	_, err := n.host.Ask(soon(t), "other", kindEcho, nil)
	if err == nil || !strings.Contains(err.Error(), "this node is standalone") {
		t.Errorf("ask another one: %v", err)
	}
	if err := n.host.Fetch(soon(t), "other", kindFile, nil, io.Discard); err == nil || !strings.Contains(err.Error(), "this node is standalone") {
		t.Errorf("fetch from another one: %v", err)
	}
}

// Without it: a question to some nodes would be taken for one to all.
func TestNodesListsAllMembers(t *testing.T) {
	c := startCluster(t, 3)
	c.propose(1)
	c.equal()
	for _, id := range c.ids {
		if all := c.nodes[id].host.Nodes(); !slices.Equal(all, c.ids) {
			t.Errorf("nodes of %s: %q", id, all)
		}
	}
}
