package views

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// A store has two sections with separate versions (docs/adr/0075-checkout-index.md). The reports are
// the keys of reportKinds. All other keys form the index, which never depends on a report.

const (
	// reportsVersion must rise with any change to a report. Checkouts continue during the rebuild.
	reportsVersion = 17
	// noReports marks a store whose reports were dropped. No release takes it for its own version.
	noReports = math.MaxUint16

	// reportsOfV140 and reportsOfV150 identify the stores that have indexOfLists but no index version.
	reportsOfV140 = 14
	reportsOfV150 = 15
)

// Versions of the index. Each adds keys to the previous one, which serves until it is replaced.
const (
	indexOfLists      = 1 // lists, counts and code states
	indexOfDuplicates = 2 // exact order totals of customers
	indexOfReversals  = 3 // newest rollbacks and returns

	// indexVersion must rise with any change to the index. If existing keys change, raise
	// reportsVersion too, because v1.5.0 checks only that.
	indexVersion = indexOfReversals
)

var errIncompatibleStore = errors.New("views: format or shard mismatch")

// reportKinds returns the first bytes of the reports' keys.
func reportKinds() []byte { return []byte{keyMinute, keyFlow, keyTakings, keyResults, keyItemsBack} }

// layout holds the versions of a store's sections.
type layout struct{ index, reports uint64 }

func currentLayout() layout { return layout{index: indexVersion, reports: reportsVersion} }

func (l layout) hasReports() bool { return l.reports == reportsVersion }

// storeMeta is the value of metaKey, which every release reads.
type storeMeta struct{ reports, shards uint64 }

func (m *storeMeta) appendTo(dst []byte) []byte {
	return binary.AppendUvarint(binary.AppendUvarint(dst, m.reports), m.shards)
}

func (m *storeMeta) decode(b []byte) error {
	in := binread.New(b)
	*m = storeMeta{reports: in.Uvarint(), shards: in.Uvarint()}

	return finishDecode(&in)
}

// indexStamp is the version of a shard's index as of a record. Every commit writes it, except those of
// v1.5.0 and earlier. So a stamp behind the watermark reveals that such a release has used the store.
type indexStamp struct{ version, seq uint64 }

func (s *indexStamp) appendTo(dst []byte) []byte {
	return binary.AppendUvarint(binary.AppendUvarint(dst, s.version), s.seq)
}

func (s *indexStamp) decode(b []byte) error {
	in := binread.New(b)
	*s = indexStamp{version: in.Uvarint(), seq: in.Uvarint()}

	return finishDecode(&in)
}

// eachIndexStamp visits the keys and stamps that record the version of a shard's index. v1.6.0 discards a
// store of a version that it does not know, so later ones have a second key, which it leaves behind.
func eachIndexStamp(shard int, stamp indexStamp, visit func(key []byte, stamp value)) {
	visit(indexStampKey(shard), &indexStamp{version: min(stamp.version, indexOfDuplicates), seq: stamp.seq})

	if stamp.version > indexOfDuplicates {
		visit(laterIndexStampKey(shard), &stamp)
	}
}

// readLayout returns the layout of a store, or errIncompatibleStore if its index cannot serve. A new
// store has the layout initial.
func readLayout(db *pebble.DB, shards int, initial layout) (layout, error) {
	var meta storeMeta
	if err := get(db, metaKey(), &meta); err != nil {
		return layout{}, fmt.Errorf("read format of views: %w", err)
	}

	if meta == (storeMeta{}) {
		return initial, nil
	}
	if meta.shards != uint64(shards) {
		return layout{}, errIncompatibleStore
	}

	found := layout{index: indexVersion, reports: meta.reports}

	for shard := range shards {
		version, err := readIndexVersion(db, shard, meta)
		if err != nil {
			return layout{}, err
		}

		found.index = min(found.index, version)
	}

	return found, nil
}

func readIndexVersion(db *pebble.DB, shard int, meta storeMeta) (uint64, error) {
	var mark watermark
	var stamp, later indexStamp

	err := errors.Join(
		get(db, watermarkKey(shard), &mark), get(db, indexStampKey(shard), &stamp), get(db, laterIndexStampKey(shard), &later))
	if err != nil {
		return 0, fmt.Errorf("read version of the index: %w", err)
	}

	if later.seq == mark.seq && later.version > stamp.version {
		stamp = later
	}

	switch {
	case stamp.version > indexVersion:
		return 0, errIncompatibleStore
	case stamp.version != 0 && stamp.seq == mark.seq:
		return stamp.version, nil
	case meta.reports == reportsOfV140 || meta.reports == reportsOfV150:
		return indexOfLists, nil
	}

	return 0, errIncompatibleStore
}

// writeLayout atomically records a layout and drops reports of another version.
func writeLayout(db *pebble.DB, shards int, l layout) error {
	var errs []error

	batch := db.NewBatch()
	meta := storeMeta{reports: l.reports, shards: uint64(shards)}

	if !l.hasReports() {
		meta.reports = noReports

		for _, kind := range reportKinds() {
			errs = append(errs, batch.DeleteRange([]byte{kind}, []byte{kind + 1}, nil))
		}
	}
	errs = append(errs, batch.Set(metaKey(), meta.appendTo(nil), nil))

	for shard := range shards {
		var mark watermark
		errs = append(errs, get(db, watermarkKey(shard), &mark))

		eachIndexStamp(shard, indexStamp{version: l.index, seq: mark.seq}, func(key []byte, stamp value) {
			errs = append(errs, batch.Set(key, stamp.appendTo(nil), nil))
		})
	}

	err := errors.Join(errs...)
	if err == nil {
		err = batch.Commit(pebble.NoSync)
	}

	return errors.Join(err, batch.Close())
}

// restrictTo makes a new projector maintain only what a store of the given layout has.
func (p *projector) restrictTo(l layout) {
	p.indexVersion = l.index

	if !l.hasReports() {
		p.items = nil
		p.minutes.disable()
		p.flows.disable()
		p.takings.disable()
	}
}
