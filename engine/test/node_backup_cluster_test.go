package test

import (
	"strconv"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
)

// Without it: a backup would end with the node that kept it, or begin anew with each leader.
func TestNewLeaderResumesBackup(t *testing.T) {
	c := newCluster(t, 3)
	away := vfs.NewMem()
	store, err := node.OpenDestination(away, "kept", Bucket{})
	if err != nil {
		t.Fatal(err)
	}
	first := c.leader().keepIn(store)
	first.shop().TenPercent("spring", "", "")
	first.shop().Add("spring", "A", `{}`)
	first.shop().Add("spring", "B", `{}`)
	first.shop().Redeem("A", "")
	first.round()
	first.endRounds()
	for i, w := range c.nodes {
		if w == first.world {
			c.stop(i)
		}
	}
	next := c.leader().keepIn(store)
	_, err = c.shardLeader().shop().Try("next", "B", "")
	next.ok(err)
	next.round()
	all, err := store.List(c.ctx, "0")
	next.ok(err)
	for _, o := range all {
		if o.Name[:6] != "000001" {
			t.Fatalf("the next leader began another backup: %s", o.Name)
		}
	}
	place := &world{t: t, fs: away, clock: next.clock, Engine: next.Engine}
	place.restored("kept", "restored", 0).usedTimes(map[string]int64{"A": 1, "B": 1})
}

// shardLeader is the node that leads the shard, as soon as there is one.
func (c *cluster) shardLeader() *world {
	c.t.Helper()
	for {
		for _, w := range c.nodes {
			if w != nil && w.core.Shards[0].Log.Status().Ready {
				return w
			}
		}
		select {
		case <-time.After(node.PollInterval):
		case <-c.ctx.Done():
			c.t.Fatal("nobody leads the shard")
		}
	}
}

// Without it: what several nodes back up would be of several moments, and what was restored from it could
// have one node for ever, or would talk to the nodes of before.
func TestABackupOfAClusterIsRestoredAndGrows(t *testing.T) {
	server := buckettest.New(t)
	bucket := Bucket{Endpoint: server.URL, PathStyle: true}
	c := newCluster(t, 2, func(cfg *Config) { cfg.Backup.Bucket = bucket })
	leader, other := c.leader(), c.nodes[1]
	if leader == other {
		other = c.nodes[0]
	}
	leader.shop().TenPercent("spring", "", "")
	codes := 0
	issue := func() {
		leader.shop().Add("spring", "C"+strconv.Itoa(codes), `{}`)
		leader.shop().Redeem("C"+strconv.Itoa(codes), "")
		codes++
	}
	for codes < 10 {
		issue()
	}
	stop, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		for {
			select {
			case <-stop:
				return
			default:
				issue()
			}
		}
	}()
	info, err := other.node.Backup(c.ctx, "s3://shop/monday")
	close(stop)
	<-stopped
	other.ok(err)
	if len(info.Groups) != 2 || info.At == 0 {
		t.Errorf("the backup is %+v", info)
	}
	if _, err := other.node.Backup(c.ctx, "s3://shop/monday"); err == nil {
		t.Error("a backup was written over another")
	}

	disk := vfs.NewMem()
	_, err = RestoreTo(c.ctx, RestoreConfig{FS: disk, From: "s3://shop/monday", Bucket: bucket, Dir: "data", WithoutErasures: true})
	other.ok(err)
	between := faultnet.New(suite.Rand(t))
	start := func(fs vfs.FS, id, joins string) *world {
		return newWorldOn(t, fs, 1, func(cfg *Config) {
			nodeConfig(cfg).Membership, cfg.HeartbeatTimeout = node.Membership{Network: between.Node(), Node: id, Joins: joins}, suite.ElectionTimeout
			cfg.EndRecovery = joins == ""
		})
	}
	recovering := newWorldOn(t, disk, 1, func(cfg *Config) {
		nodeConfig(cfg).Membership, cfg.HeartbeatTimeout = node.Membership{Network: between.Node(), Node: "", Joins: ""}, suite.ElectionTimeout
	})
	before := len(recovering.node.Nodes.Listed())
	if member, err := recovering.node.Nodes.Admit(c.ctx, node.MemberRecord{Node: "e", Name: "e"}); member || err != nil || len(recovering.node.Nodes.Listed()) != before {
		t.Errorf("a node came in before the first one had listed itself, and would be taken for one of the backup: %v, %v", member, err)
	}
	recovering.ok(recovering.Close())
	restored := start(disk, "", "")
	for i := range 10 { // they were acknowledged before
		restored.usedTimes(map[string]int64{"C" + strconv.Itoa(i): 1})
	}
	added := make(chan error, 1)
	go func() { added <- restored.node.AddVoter(c.ctx, nodeIDs[4:5]) }()
	second := start(vfs.NewMem(), nodeIDs[4:5], restored.core.Host.ClusterID())
	restored.ok(<-added)
	second.usedTimes(map[string]int64{"C0": 1})
}
