package httpapi

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/wire"
)

// fakeNode is an operatedNode in the state that a test sets. It records the requested operations.
type fakeNode struct {
	recorder

	live, ready bool
	reasons     []string
	refuses     string
	backup      *opsapi.KeptBackup
}

// operateFakeNode gives ops a real engine, and replaces its node.
func operateFakeNode(t *testing.T, ops *Ops) *fakeNode {
	f := &fakeNode{live: true, ready: true}

	ops.Operate(openEngine(t))
	ops.node = f
	ops.status = func() opsapi.Status { return opsapi.Status{Version: "test", Refuses: f.refuses, Backup: f.backup} }

	return f
}

func (f *fakeNode) Live() bool { return f.live }

func (f *fakeNode) Ready() (bool, []string) { return f.ready, f.reasons }

func (f *fakeNode) Backup(_ context.Context, dir string) (opsapi.BackupInfo, error) {
	return opsapi.BackupInfo{}, f.saw(engine.Call{}, "Backup", dir)
}

func (f *fakeNode) ClockStatus() opsapi.ClockStatus { return opsapi.ClockStatus{Refused: true} }

func (f *fakeNode) AcceptClock(at wire.Time) (opsapi.ClockStatus, error) {
	return opsapi.ClockStatus{Accepted: true}, f.saw(engine.Call{}, "AcceptClock", at.String())
}

func (f *fakeNode) ClusterStatus(context.Context) (opsapi.ClusterStatus, error) {
	return opsapi.ClusterStatus{ClusterID: "c-1"}, nil
}

func (f *fakeNode) SafeToStop(_ context.Context, node string) error {
	return f.saw(engine.Call{}, "SafeToStop", node)
}

func (f *fakeNode) ChangeCluster(_ context.Context, c opsapi.ClusterChange) error {
	return f.saw(engine.Call{}, "ChangeCluster", c.Do, c.Node, c.New)
}
