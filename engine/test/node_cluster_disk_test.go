package test

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: keys are "made" in a directory that waits for others for ever, and who has lost a
// part of a disk is told to go on without it, although the other nodes have everything.
func TestTheDiskOfOneOfSeveralNodes(t *testing.T) {
	at := addresses(t, 3)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	disk := vfs.NewCrashableMem()
	a := newWorldOn(t, vfs.NewMem(), 0, clustered("a", at[0]))
	b := newWorldOn(t, disk, 0, clustered("b", at[1], at[0]))
	a.until(ctx, "two members", func(s *ClusterStatus) bool {
		return len(s.Nodes) == 2 && s.Nodes[1].State == NodeMember && len(*b.node.Nodes.Records.Load()) == 2
	})
	for range 60 {
		a.shop().TenPercent("c"+time.Now().Format("150405.000000000"), "", "")
	}
	damaged := disk.CrashClone(vfs.CrashCloneCfg{})
	b.ok(b.Close())

	quiet := slog.New(slog.DiscardHandler)
	_, err := OpenKeyring(Config{Dir: "data", FS: disk, Logger: quiet})
	if !errors.Is(err, ErrMember) || !strings.Contains(err.Error(), "a ("+at[0]+")") {
		t.Errorf("keys are made in the directory of one of two: %v", err)
	}
	if _, err := Open(Config{Dir: "data", FS: disk, Logger: quiet}); !errors.Is(err, ErrMember) {
		t.Errorf("one of two serves alone: %v", err)
	}

	changeNewestLog(t, damaged)
	cfg := Config{Dir: "data", FS: damaged, Logger: quiet, AcceptDataLoss: true}
	clustered("b", at[1])(&cfg)
	if _, err := Open(cfg); !errors.Is(err, raftstore.ErrLost) || !strings.Contains(err.Error(), "scrip cluster replace b b") {
		t.Errorf("a node goes on after its disk has lost votes: %v", err)
	}
}

// Without it: a restored directory waits for nodes that are no more, and may not have its name.
func TestARestoredDirectoryBeginsAnotherCluster(t *testing.T) {
	at := addresses(t, 2)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	a := newWorldOn(t, vfs.NewMem(), 0, clustered("a", at[0]))
	a.until(ctx, "a is listed", func(s *ClusterStatus) bool { return nodeNamed(s, "a").State == NodeMember })
	_, err := a.node.Backup(ctx, "old")
	a.ok(err)
	a.ok(a.Close())
	_, err = restoreOneOff(a.fs, "old", "restored", "data")
	a.ok(err)
	a.Engine = open(t, a.fs, clustered("a", at[0]), func(c *Config) { c.Clock, c.Dir = a.clock, "restored" })
	if s, err := a.node.ClusterStatus(ctx); err != nil || len(s.Nodes) != 1 || s.Nodes[0].Name != "a" || !s.Nodes[0].Reached {
		t.Errorf("in recovery it shows nodes of the former cluster: %+v, %v", s.Nodes, err)
	}
	a.ok(a.Close())
	a.Engine = open(t, a.fs, clustered("a", at[0]), func(c *Config) { c.Clock, c.Dir, c.EndRecovery = a.clock, "restored", true })
	a.until(ctx, "a is listed again", func(s *ClusterStatus) bool {
		return len(s.Nodes) == 1 && s.Nodes[0].ID == a.core.Host.NodeID() && s.Nodes[0].Name == "a"
	})
}

// Without it: a shop whose other machines have burned has its data, and cannot use it.
func TestOneNodeContinuesWhenTheOthersAreLost(t *testing.T) {
	at := addresses(t, 2)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	a := newWorldOn(t, vfs.NewMem(), 0, clustered("a", at[0]))
	b := newWorldOn(t, vfs.NewMem(), 0, clustered("b", at[1], at[0]))
	a.shop().Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	first := a.shop().Redeem("ONCE", "")
	a.until(ctx, "two members", func(s *ClusterStatus) bool {
		return len(s.Nodes) == 2 && s.Nodes[1].State == NodeMember && len(*b.node.Nodes.Records.Load()) == 2
	})
	before := b.core.Host.ClusterID()
	b.until(ctx, "b has all", func(s *ClusterStatus) bool { return s.Groups[1].Members[1].Behind == 0 })
	a.ok(errors.Join(a.Close(), b.Close()))

	b.Engine = open(t, b.fs, func(c *Config) { c.Clock, c.AcceptDataLoss = b.clock, true })
	if b.Status().Recovery == nil || b.core.Host.ClusterID() == before {
		t.Errorf("recovery %v, cluster %s as before", b.Status().Recovery, before)
	}
	b.ok(b.Close())
	b.Engine = open(t, b.fs, func(c *Config) { c.Clock, c.EndRecovery = b.clock, true })
	b.c = b.campaigns.Default()
	b.keys.Store(100) // a has used the first ones
	b.shop().Declined("ONCE", "", wire.KeyQuantityExceeded)
	if second := b.shop().Create("NEXT", `{"discount":{"type":"AMOUNT","amount_off":1}}`); second.ID == first.ID {
		t.Error("an id is given out twice")
	}
	b.ok(b.Close())
	b.Engine = open(t, b.fs, clustered("b", at[1]), func(c *Config) { c.Clock = b.clock })
	b.until(ctx, "it is a cluster of one", func(s *ClusterStatus) bool { return len(s.Nodes) == 1 && s.Nodes[0].Name == "b" })
}
