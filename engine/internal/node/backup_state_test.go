package node

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/wire"
)

// hanging is a place that takes every call and answers none.
type hanging struct{ blobstore.Store }

func (hanging) Stat(ctx context.Context, _ string) (blobstore.Object, error) {
	<-ctx.Done()
	return blobstore.Object{}, ctx.Err()
}

// Without it: while the store hangs, the status of a server that was restarted says that there is no backup, or that
// all is well; and a stop keeps the shop closed until the store answers.
func TestUnresponsiveDestination(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := &Node{}
		e.BackupState.Store, e.BackupState.state.To = blobstore.Watch(hanging{}), "s3://shop"
		e.BackupState.Begin(&continuousRecord{To: "s3://shop", Since: 1000, Until: 5000}, 60_000)
		if s, _ := e.BackupState.Status(); s.Until != 5000 || s.Error != "" || e.BackupState.Behind(65_000) != 60_000 {
			t.Errorf("at the start it is said to be %+v, %d ms behind", s, e.BackupState.Behind(65_000))
		}
		ctx, cancel := context.WithCancel(context.Background())
		ended := make(chan error)
		ask := func(ctx context.Context) error {
			_, err := e.BackupState.Store.Stat(ctx, "piece")
			return err
		}
		go func() { ended <- ask(ctx) }()
		time.Sleep(20 * time.Second) // sleep: the time without an answer is the subject
		if s, _ := e.BackupState.Status(); s.Until != 5000 || !strings.Contains(s.Error, "not responded for 20 s") {
			t.Errorf("after a while it is said to be %+v", s)
		}
		cancel()
		<-ended

		began := time.Now()
		if err := e.whileResponsive(context.Background(), ask); !errors.Is(err, errDestinationSlow) || time.Since(began) > 2*backupLastSilence {
			t.Errorf("a stop waited for %s: %v", time.Since(began), err)
		}
	})
}

// Without it: an alert could not fire for a server that is restarted again and again.
func TestBackupLagCountsFromFirstStart(t *testing.T) {
	k := BackupTracker{state: opsapi.KeptBackup{To: "kept"}}
	k.Begin(nil, 1000)
	record, due := k.pendingRecord()
	if !due || record.Since != 1000 {
		t.Errorf("it is noted as %+v, %v", record, due)
	}
	next := BackupTracker{state: opsapi.KeptBackup{To: "kept"}}
	next.Begin(&record, 50_000)
	if got := next.Behind(61_000); got != 60_000 {
		t.Errorf("%d ms behind", got)
	}
	other := BackupTracker{state: opsapi.KeptBackup{To: "elsewhere"}}
	other.Begin(&continuousRecord{To: "kept", Until: wire.Time(9000)}, 50_000)
	if got := other.Behind(51_000); got != 1000 {
		t.Errorf("another place is %d ms behind", got)
	}
}

// Without it: a disk with the backup of months is formatted, since another backup of some minutes was lost after it.
func TestEveryBackupThatWasLostIsNamed(t *testing.T) {
	k := BackupTracker{state: opsapi.KeptBackup{To: "kept"}}
	k.Begin(nil, 1000)
	f := func(until wire.Time, before ...wire.Time) {
		t.Helper()
		k.state.Until = until
		k.recordOpen(backups.Found{}, "c-1", int64(until)+1)
		s, _ := k.Status()
		if s.Gone != until || (s.GoneBefore == nil) != (before == nil) || before != nil && !slices.Equal(*s.GoneBefore, before) {
			t.Errorf("after the one up to %d it is said to be %+v", until, s)
		}
	}
	f(5000)
	f(6000, 5000)
	f(7000, 5000, 6000)
	f(8000, 5000, 6000, 7000)
	f(9000, 5000, 6000, 7000) // P10
	record, _ := k.pendingRecord()
	text, err := json.Marshal(&record)
	next := BackupTracker{state: opsapi.KeptBackup{To: "kept"}}
	var read continuousRecord
	if err := errors.Join(err, json.Unmarshal(text, &read)); err != nil {
		t.Fatal(err)
	}
	next.Begin(&read, 10_000)
	if s, _ := next.Status(); s.GoneBefore == nil || len(*s.GoneBefore) != 3 {
		t.Errorf("after a restart it is said to be %+v", s)
	}
	next.recordCheck(9500, "", "", 9000+backupCheckEvery.Milliseconds()+1)
	if s, _ := next.Status(); s.Gone != 0 || s.GoneBefore != nil {
		t.Errorf("a day later it is said to be %+v", s)
	}
}
