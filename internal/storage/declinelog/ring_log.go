package declinelog

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

const ringLogName = "recent.log"

// ringLog persists the rings as a header block followed by one block per record. Appends are not
// synced, so that they never compete with the Raft log: a power failure can lose the newest records.
// The file is replaced to compact it, to remove records, and after any failure (F4).
type ringLog struct {
	fs    vfs.FS
	path  string
	rings *rings
	names *names
	since int64 // start of recording in Unix ms; constant after load

	mu       sync.Mutex // guards the fields below
	file     vfs.File   // nil before the first write
	stale    bool       // the file must be replaced
	appended int        // bytes since it was replaced
	expired  int64      // time of the last expiry
	buffer   []byte
}

// load fills the rings from the readable part of the file.
func (l *ringLog) load(now int64) error {
	l.stale = true // it may end in a torn block
	b, err := durable.ReadFile(l.fs, l.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for err == nil && len(b) > 0 {
		var payload []byte
		if payload, b, err = cutBlock(b); err == nil {
			err = l.loadBlock(payload)
		}
	}
	l.expire(now)
	return err
}

func (l *ringLog) loadBlock(payload []byte) error {
	r := reader{binread.New(payload[2:])}
	stamp := r.Varint()
	if blockKind(payload[1]) == kindHead {
		l.since = stamp
		return nil
	}
	index, turn := int(r.U8()), r.Uvarint()
	e := r.entry(stamp, l.names)
	if blockKind(payload[1]) != kindRecord || r.End() != "" || index >= len(l.rings.all()) || turn == 0 {
		return errDamaged
	}
	to := l.rings.all()[index]
	to.prepare()
	s := to.slotOf(turn)
	s.turn, s.entry = turn, e
	to.saved = max(to.saved, turn)
	to.next.Store(to.saved)
	l.rings.tickets.Store(max(l.rings.tickets.Load(), e.ticket))
	return nil
}

func (l *ringLog) flush(now int64) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if now-l.expired >= expiryIntervalMillis || now < l.expired {
		l.expire(now)
	}
	return l.save()
}

func (l *ringLog) expire(now int64) {
	l.expired = now
	l.remove(func(e *entry) bool { return e.time < now-retentionMillis })
}

func (l *ringLog) erase(erased func(coupon.ID) bool) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.remove(func(e *entry) bool { return erased(e.customer) })
	l.stale = true // the file also holds records that the rings have overwritten
	return l.save()
}

func (l *ringLog) remove(matches func(*entry) bool) {
	for _, r := range l.rings.all() {
		if r.remove(matches) {
			l.stale = true
		}
	}
}

// save appends the new records, or replaces the file.
func (l *ringLog) save() (err error) {
	replace := l.stale || l.appended >= ringLogGrowthMax
	b := l.buffer[:0]
	if replace {
		b = appendBlock(b, kindHead, l.since, nil)
	}
	for i := range l.rings.all() {
		b = l.appendRing(b, i, replace)
	}
	l.buffer = b
	switch {
	case replace:
		closeErr := l.closeFile()
		l.file, err = durable.ReplaceFile(l.fs, l.path, b)
		l.appended, err = 0, errors.Join(err, closeErr)
	case len(b) > 0:
		_, err = l.file.Write(b)
		l.appended += len(b)
	}
	l.stale = err != nil
	if err != nil {
		return fmt.Errorf("write recent declines: %w", err)
	}
	return nil
}

// appendRing encodes a ring's unsaved records, or all of them, oldest first.
func (l *ringLog) appendRing(b []byte, index int, all bool) []byte {
	r := l.rings.all()[index]
	from := r.dropped()
	if !all {
		from = max(from, r.saved)
	}
	last := min(r.next.Load(), from+r.size)
	for turn := from + 1; turn <= last; turn++ {
		s := r.slotOf(turn)
		s.mu.Lock()
		held, e := s.turn, s.entry
		s.mu.Unlock()
		if held < turn && turn > r.saved {
			break // claimed but not filled yet; the next flush resumes here
		}
		if held == turn && e.ticket != 0 {
			b = appendBlock(b, kindRecord, e.time, func(b []byte) []byte {
				return e.append(binary.AppendUvarint(append(b, byte(index)), turn), l.names)
			})
		}
		r.saved = max(r.saved, turn)
	}
	return b
}

func (l *ringLog) close(now int64) error {
	err := l.flush(now)
	l.mu.Lock()
	defer l.mu.Unlock()
	if err == nil && l.appended > 0 {
		err = l.file.Sync()
	}
	return errors.Join(err, l.closeFile())
}

func (l *ringLog) closeFile() error {
	file := l.file
	l.file, l.stale = nil, true
	if file == nil {
		return nil
	}
	return file.Close()
}

// append encodes all of e but its time. Keys, scopes and causes are text, since their numbers vary
// by version.
func (e *entry) append(b []byte, names *names) []byte {
	for _, n := range [...]uint64{e.ticket, e.code, uint64(e.voucher.Slot), e.voucher.Seq, uint64(e.customer.Slot), e.customer.Seq,
		uint64(e.project), uint64(e.campaign), uint64(e.rule), uint64(e.branch), uint64(e.operation)} {
		b = binary.AppendUvarint(b, n)
	}
	for _, text := range [...]string{names.texts[e.key], scopes[e.scope], causes[e.cause]} {
		b = append(binary.AppendUvarint(b, uint64(len(text))), text...)
	}
	rest := e.text[:]
	for _, n := range [...]uint8{e.tail, e.order, e.request} {
		b = append(binary.AppendUvarint(b, uint64(n)), rest[:n]...)
		rest = rest[n:]
	}
	return b
}

func (r *reader) entry(time int64, names *names) entry {
	id := func() coupon.ID { return coupon.ID{Slot: uint16(r.u32()), Seq: r.Uvarint()} }
	text := func() string { return string(r.Bytes(orderBytesMax)) }
	e := entry{time: time, ticket: r.Uvarint(), code: r.Uvarint(), voucher: id(), customer: id(),
		project: r.u32(), campaign: r.u32(), rule: r.u32(), branch: r.u32(), operation: Operation(r.u32()),
		key: names.number(text()), scope: scopeNumber(text()), cause: causeNumber(text())}
	e.setText(text(), text(), text())
	return e
}
