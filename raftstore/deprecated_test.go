package raftstore

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func TestDeprecatedConfig(t *testing.T) {
	t.Parallel()
	c := Config{FS: vfs.NewMem(), Dir: "data", FloorInterval: time.Minute, ImageLogBytes: 7, ImagesKept: 5}
	got, err := c.withDefaults()
	if err != nil || got.MarkInterval != time.Minute || got.SnapshotLogBytes != 7 || got.SnapshotsKept != 5 {
		t.Errorf("deprecated fields: %+v, %v", got, err)
	}
	c.SnapshotsKept = 3
	if got, err := c.withDefaults(); err != nil || got.SnapshotsKept != 3 {
		t.Errorf("both fields: SnapshotsKept = %d, %v", got.SnapshotsKept, err)
	}
}

func TestDeprecatedProveAndImage(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 3)
	c.propose(1)
	id, leader := c.leader()
	proof, err := leader.Prove(soon(t))
	if err != nil || proof.Term != leader.Term() || proof.Index == 0 {
		t.Errorf("Prove = %+v, %v", proof, err)
	}
	for other, follower := range c.nodes {
		if other == id {
			continue
		}
		if _, err := follower.Prove(soon(t)); !IsNotProposed(err) {
			t.Errorf("Prove on follower %s: %v", other, err)
		}
	}
	image, err := leader.Image(soon(t))
	if images := leader.Status().Images; err != nil || len(images) != 1 || images[0] != image {
		t.Errorf("Image = %+v, %v; Images = %+v", image, err, images)
	}
}
