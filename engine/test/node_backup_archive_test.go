package test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/klauspost/compress/zstd"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
	"github.com/scrip-engine/scrip/wire"
)

const (
	saleCode        = "SALE"
	salesPerSegment = 4
)

// archivedSale is a series of redemptions that are archived early.
type archivedSale struct {
	w   *world
	ids []string
}

func newArchivedSale(w *world, segments int) *archivedSale {
	w.shop().Create(saleCode, `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)

	s := &archivedSale{w: w}
	for range segments {
		s.addSegment()
	}

	return s
}

func (s *archivedSale) sell(count int) {
	for range count {
		r, err := s.w.shop().Try(fmt.Sprint("sale-", len(s.ids)), saleCode, tenDollars)
		s.w.ok(err)
		s.ids = append(s.ids, r.ID)
	}
}

func (s *archivedSale) addSegment() {
	s.sell(salesPerSegment)
	s.w.archiveEarly()
}

// wantReplays checks that a node has exactly the first count redemptions, and replays their keys.
func (s *archivedSale) wantReplays(w *world, count int) {
	w.t.Helper()

	for i, id := range s.ids[:count] {
		r, err := w.shop().Try(fmt.Sprint("sale-", i), saleCode, tenDollars)
		w.ok(err)
		if r.ID != id {
			w.t.Errorf("retry %d = %s, want %s", i, r.ID, id)
		}
	}

	w.usedTimes(map[string]int64{saleCode: int64(count)})
}

// wantRecovered also checks that a recovered node redeems, archives and restarts.
func (s *archivedSale) wantRecovered(w *world, count int) {
	w.t.Helper()

	s.wantReplays(w, count)

	_, err := w.shop().Try("after-recovery", saleCode, tenDollars)
	w.ok(err)
	w.archiveEarly()
	w.ok(w.Close())

	w.openDir(w.cfg.Dir).usedTimes(map[string]int64{saleCode: int64(count) + 1})
}

// openDir opens a data directory with the files and the clock of w.
func (w *world) openDir(dir string, change ...func(*Config)) *world {
	w.t.Helper()

	out := &world{t: w.t, fs: w.fs, clock: w.clock}
	out.Engine = open(w.t.(*testing.T), w.fs, append(change, func(c *Config) { c.Clock, c.Dir = w.clock, dir })...)
	out.c = out.campaigns.Default()

	return out
}

func endingRecovery(c *Config) { c.EndRecovery = true }

// nextBase completes another base snapshot.
func (w *keptWorld) nextBase() {
	w.advance(backups.BaseEvery.Milliseconds())
	w.round()
	w.round()
}

func TestOneOffBackupRestoresEarlyArchive(t *testing.T) {
	bucket := Bucket{Endpoint: buckettest.New(t).URL, PathStyle: true}
	withBucket := func(c *Config) { c.Backup.Bucket = bucket }

	for name, c := range map[string]struct {
		to        string
		clustered bool
	}{
		"directory": {"backup", false},
		"bucket":    {"s3://shop/sale", false},
		"cluster":   {"backup", true},
	} {
		t.Run(name, func(t *testing.T) {
			var w *world
			if c.clustered {
				w = newCluster(t, 1).leader()
			} else {
				w = newWorld(t, 1, withBucket)
			}
			sale := newArchivedSale(w, 2)

			_, err := w.node.Backup(t.Context(), c.to)
			w.ok(err)

			from := RestoreConfig{FS: w.fs, From: c.to, Bucket: bucket, Dir: "restored", WithoutErasures: true}
			report, err := VerifyBackup(t.Context(), from)
			w.ok(err)
			w.ok(report.Err())

			_, err = RestoreTo(t.Context(), from)
			w.ok(err)
			sale.wantRecovered(w.openDir("restored", endingRecovery), len(sale.ids))
		})
	}
}

func TestContinuousBackupRestoresEarlyArchive(t *testing.T) {
	eachShards(t, func(t *testing.T, plain *world) {
		sale, w := newArchivedSale(plain, 2), plain.keepIn(plain.place("kept"))
		soldBy := map[wire.Time]int{}
		markPoint := func() {
			soldBy[w.round()] = len(sale.ids)
			w.advance(1000)
		}

		markPoint()

		sale.sell(1) // in the middle of the next segment
		markPoint()

		sale.addSegment()
		markPoint()

		w.nextBase()
		sale.addSegment()
		markPoint()

		for at, count := range soldBy {
			sale.wantRecovered(w.restored("kept", fmt.Sprint("restored-", count), at), count)
		}
	})
}

// storedBackup edits the objects of a backup.
type storedBackup struct {
	*world
	store blobstore.Store
}

func (b storedBackup) objects(part string) (names []string) {
	all, err := b.store.List(b.t.Context(), "")
	b.ok(err)

	for _, o := range all {
		if strings.Contains(o.Name, part) {
			names = append(names, o.Name)
		}
	}

	return names
}

// rewrite changes an object's content, and gives it a valid zstd checksum.
func (b storedBackup) rewrite(object string, change func([]byte) []byte) {
	f, err := b.store.Get(b.t.Context(), object)
	b.ok(err)

	decoder, err := zstd.NewReader(f, zstd.WithDecoderConcurrency(1))
	b.ok(err)
	defer decoder.Close()

	content, err := io.ReadAll(decoder)
	b.ok(errors.Join(err, f.Close()))

	encoder, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1))
	b.ok(err)
	b.ok(b.store.Put(b.t.Context(), object, bytes.NewReader(encoder.EncodeAll(change(content), nil))))
}

// omit removes a segment from the newest base's listing, as v1.3.0 did if its file was missing.
func (b storedBackup) omit(segment int) {
	b.rewrite(slices.Max(b.objects("base.zst")), func(content []byte) []byte {
		var manifest map[string]json.RawMessage
		b.ok(json.Unmarshal(content, &manifest))

		var folders []backups.Folder
		b.ok(json.Unmarshal(manifest["folders"], &folders))
		folders[0].Files = slices.Delete(folders[0].Files, segment, segment+1)

		listing, err := json.Marshal(folders)
		b.ok(err)
		manifest["folders"] = listing

		content, err = json.Marshal(manifest)
		b.ok(err)

		return content
	})
}

// flipRecordBit damages the first record of a segment.
func flipRecordBit(segment []byte) []byte {
	segment[60] ^= 1

	return segment
}

func backupArchiveFaults() map[string]func(storedBackup) {
	return map[string]func(storedBackup){
		"flipped bit":    func(b storedBackup) { b.rewrite(b.objects(".segment")[1], flipRecordBit) },
		"deleted object": func(b storedBackup) { b.ok(b.store.Remove(b.t.Context(), b.objects(".segment")[1])) },
		"first omitted":  func(b storedBackup) { b.omit(0) },
		"last omitted":   func(b storedBackup) { b.omit(2) },
	}
}

func TestBackupWithBrokenArchiveIsRejected(t *testing.T) {
	suite.Parallel(t)

	for name, fault := range backupArchiveFaults() {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			newArchivedSale(w, 3)
			w.keepIn(w.place("kept")).round()

			fault(storedBackup{w, w.place("kept")})

			from := RestoreConfig{FS: w.fs, From: "kept", Dir: "restored"}
			report, err := VerifyBackup(t.Context(), from)
			w.ok(err)
			if report.Err() == nil || report.Until != 0 {
				t.Errorf("verify: %d problems, restorable until %d; want problems and no restore point", len(report.Problems), report.Until)
			}

			var broken *backups.BrokenError
			if _, err := RestoreTo(t.Context(), from); !errors.As(err, &broken) {
				t.Errorf("restore: error = %v, want a BrokenError", err)
			}
		})
	}
}

func TestRestoreRebuildsBrokenArchiveFromOlderBase(t *testing.T) {
	suite.Parallel(t)

	for name, fault := range backupArchiveFaults() {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			sale, kept := newArchivedSale(w, 1), w.keepIn(w.place("kept"))
			kept.round()
			sale.addSegment()
			sale.addSegment()
			kept.nextBase()

			fault(storedBackup{w, w.place("kept")})

			sale.wantRecovered(w.restored("kept", "restored", 0), len(sale.ids))
		})
	}
}

func TestAcceptedDataLossTruncatesEarlyArchive(t *testing.T) {
	suite.Parallel(t)

	disk := vfs.NewCrashableMem()
	w := newWorldOn(t, disk, 1)
	sale := newArchivedSale(w, 1)
	sale.sell(60)
	w.archiveEarly()

	w.fs = disk.CrashClone(vfs.CrashCloneCfg{})
	changeNewestLog(t, w.fs)

	recovered := w.openDir("data", endingRecovery, func(c *Config) { c.AcceptDataLoss = true })
	left := int(recovered.shop().Voucher(saleCode).Redemption.RedeemedQuantity)
	if left <= salesPerSegment || left >= len(sale.ids) {
		t.Fatalf("%d of %d redemptions are left, want a loss within the second segment", left, len(sale.ids))
	}

	sale.wantRecovered(recovered, left)
}

func TestReconcileArchivesUnderPressure(t *testing.T) {
	w := newWorld(t, 1)
	newArchivedSale(w, 0)
	w.keepIn(w.place("kept")).round()

	_, err := RestoreTo(t.Context(), RestoreConfig{FS: w.fs, From: "kept", Dir: "restored"})
	w.ok(err)
	r := w.openDir("restored", func(c *Config) { c.Reconcile, nodeConfig(c).ArchiveAboveBytes = true, 1024 })

	for _, wantKnown := range []bool{false, true} {
		for i := range 20 {
			row := KnownRedemption{Key: fmt.Sprint("key-", i), Code: saleCode, Order: fmt.Sprint("order-", i), OrderAmount: 900}
			if known, err := r.bulk.Reconcile(t.Context(), &row, true); err != nil || known != wantKnown {
				t.Fatalf("row %d: known = %t, %v; want %t", i, known, err, wantKnown)
			}
		}

		await.Until(t, "reconciled rows to be archived", func() bool { return r.archivedRecords() > 1 })
	}

	r.usedTimes(map[string]int64{saleCode: 20})
}
