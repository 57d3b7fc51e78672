package test

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// lostDisk is a cluster of three over TCP whose node c is to lose its disk.
type lostDisk struct {
	*world // a, which leads
	ctx    context.Context
	at     []string
	c      *world
}

func newLostDisk(t *testing.T) *lostDisk {
	t.Helper()
	suite.Parallel(t) // pauses the test, so it must precede the timeout
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	t.Cleanup(cancel)
	l := &lostDisk{ctx: ctx, at: addresses(t, 3)}
	for i, address := range l.at {
		l.c = newWorldOn(t, vfs.NewMem(), 0, clustered(string('a'+rune(i)), address, l.at[0]))
		if i == 0 {
			l.world = l.c
		}
	}
	l.whole()
	return l
}

// whole waits until the cluster is three members, and nothing else.
func (l *lostDisk) whole() {
	l.t.Helper()
	l.until(l.ctx, "three members", func(s *ClusterStatus) bool {
		return len(s.Nodes) == 3 && len(s.Groups[0].Members) == 3 &&
			!slices.ContainsFunc(s.Nodes, func(n ClusterNode) bool { return n.State != NodeMember || !n.Reached })
	})
}

func (l *lostDisk) replace() error {
	return l.node.ChangeCluster(l.ctx, ClusterChange{Do: ClusterReplace, Node: "c", New: "c"})
}

// awaitReplace retries, as the CLI does, while c is not found: it may still be starting, or miss
// the deadline of a status request on a busy machine.
func (l *lostDisk) awaitReplace() {
	l.t.Helper()
	for err := l.replace(); err != nil; err = l.replace() {
		l.wants(err, wire.KeyNotFound)
		l.ok(l.ctx.Err())
		<-time.After(node.PollInterval)
	}
}

// waitsFor closes heard when a log says a text.
type waitsFor struct {
	text  string
	heard chan struct{}
	once  sync.Once
}

func (w *waitsFor) Write(line []byte) (int, error) {
	if strings.Contains(string(line), w.text) {
		w.once.Do(func() { close(w.heard) })
	}
	return len(line), nil
}

// comeAndGo starts c with an empty disk, and stops it while it waits to be let in.
func (l *lostDisk) comeAndGo() {
	l.t.Helper()
	starting, stop := context.WithCancel(l.ctx)
	told := waitsFor{text: "scrip cluster replace c c", heard: make(chan struct{})}
	shown := waitsFor{text: told.text, heard: make(chan struct{})}
	cfg := Config{Dir: "data", FS: vfs.NewMem(), Starting: starting, Logger: slog.New(slog.NewTextHandler(&told, nil)),
		Waits: func(reason string) { _, _ = shown.Write([]byte(reason)) }}
	clustered("c", l.at[2], l.at[0])(&cfg)
	ended := make(chan error, 1)
	go func() {
		_, err := Open(cfg)
		ended <- err
	}()
	for what, heard := range map[string]chan struct{}{"log": told.heard, "state": shown.heard} {
		select {
		case <-heard:
		case <-l.ctx.Done():
			l.t.Errorf("its %s does not say what lets it in", what)
		}
	}
	stop()
	if err := <-ended; err == nil {
		l.t.Fatal("it was let in")
	}
}

// comeBack starts c with an empty disk, and asks until it has the place.
func (l *lostDisk) comeBack() {
	l.t.Helper()
	came := make(chan *world, 1)
	go func() { came <- newWorldOn(l.t.(*testing.T), vfs.NewMem(), 0, clustered("c", l.at[2], l.at[0])) }()
	l.awaitReplace()
	l.c = <-came
	l.whole()
}

// Without it: a supervisor that starts a node with one empty directory after the other makes
// `replace` let in one that is gone, or the very member that has to leave.
func TestReplaceUsesRunningDirectory(t *testing.T) {
	l := newLostDisk(t)
	for range 2 { // the second time soon after the first
		l.ok(l.c.Close())
		l.wants(l.replace(), wire.KeyNotFound)
		l.comeAndGo()
		l.wants(l.replace(), wire.KeyNotFound)
		l.comeBack()
	}
}

// Without it: a node that was let in and lost its disk again before it had the place leaves a dead
// voter for ever, or a list in which nothing about the node can be changed.
func TestANodeThatWasLostHalfWayIsReplaced(t *testing.T) {
	l := newLostDisk(t)
	give := func() (old node.MemberRecord) {
		l.ok(l.c.Close())
		old, _ = l.node.Nodes.Named("c")
		old.Name = old.Node
		return old
	}
	old := give()
	l.ok(l.node.Nodes.Write(l.ctx, old, node.MemberRecord{Node: "c-gone", Name: "c", Address: l.at[2], Replaces: old.Node}))
	l.comeBack()
	l.awaitReplace() // asked again, it is done

	twice := func() { // as `replace` once left the list
		old := give()
		l.ok(l.node.Nodes.Write(l.ctx, old))
		l.ok(l.node.Nodes.Change(l.ctx, &catalog.PutDocument{Project: l.core.Catalog.View().Projects()[0].Ordinal, Kind: catalog.DocumentNode, Key: "c",
			Body: []byte(`{"node":"` + old.Node + `","name":"c","replaces":"` + old.Node + `"}`)}))
	}
	twice()
	l.comeBack()
	twice()
	l.ok(l.node.ChangeCluster(l.ctx, ClusterChange{Do: ClusterRemove, Node: "c"}))
	l.until(l.ctx, "c is gone", func(s *ClusterStatus) bool { return len(s.Nodes) == 2 })
}

// Without it a node that leads a shard and is removed may never learn that: it goes on leading by an old list of nodes, and no
// other one can join.
func TestLeavingNodeKeepsReceivingCatalog(t *testing.T) {
	l := newLostDisk(t)
	leaver, _ := l.node.Nodes.Named("c")
	shard := l.core.Shards[0].Log
	for shard.Leader() != leaver.Node {
		if err := shard.Transfer(l.ctx, leaver.Node); err != nil {
			l.ok(l.ctx.Err())
		}
	}
	for {
		err := l.node.ChangeCluster(l.ctx, ClusterChange{Do: ClusterRemove, Node: "c"})
		if err == nil {
			break
		}
		l.wants(err, wire.KeyClusterAtRisk) // the new leader does not know yet whether the others follow
		<-time.After(node.PollInterval)
	}
	for !l.node.Nodes.IsGone(leaver.Node) {
		l.ok(l.ctx.Err())
		_, hears := node.MemberIn(l.core.CatLog, leaver.Node)
		if _, works := node.MemberIn(shard, leaver.Node); works && !hears {
			t.Fatal("it is out of the catalog's group, and still in that of a shard")
		}
	}
}
