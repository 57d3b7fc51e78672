package journal

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Lots lists a card's expiring points; the rest of its balance never expires. Lots end the extra
// block and are flagged in its size word:
//
//	{until i64, amount i64} in order of expiration | count u16
//
// Views exclude expired points immediately. The block retains them until their KindExpire record is
// written, before the next balance change or on the engine's request.
type Lots []byte

const (
	LotBytes = 16
	// LotsMax bounds a card's distinct expiration times: one per day of a year.
	LotsMax      = 366
	LotsBytesMax = LotsMax*LotBytes + 2
)

func (l Lots) Until(i int) int64  { return int64(binary.LittleEndian.Uint64(l[i*LotBytes:])) }
func (l Lots) Amount(i int) int64 { return int64(binary.LittleEndian.Uint64(l[i*LotBytes+8:])) }
func (l Lots) Len() int           { return len(l) / LotBytes }

func (l Lots) add(until, amount int64) Lots {
	return binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(l, uint64(until)), uint64(amount))
}

func (l Lots) setAmount(i int, v int64) {
	binary.LittleEndian.PutUint64(l[i*LotBytes+8:], uint64(v))
}

func (l Lots) sum() (n int64) {
	for i := range l.Len() {
		n += l.Amount(i)
	}
	return n
}

// Expired returns the number and total of the lots expired at now.
func (l Lots) Expired(now int64) (n int, sum int64) {
	for ; n < l.Len() && l.Until(n) <= now; n++ {
		sum += l.Amount(n)
	}
	return n, sum
}

// With returns a copy of l with the points added.
func (l Lots) With(until, amount int64) Lots {
	at := 0
	for at < l.Len() && l.Until(at) < until {
		at++
	}
	out := slices.Clone(l)
	if at < l.Len() && l.Until(at) == until {
		out.setAmount(at, l.Amount(at)+amount)
		return out
	}
	out = slices.Insert(out, at*LotBytes, Lots(nil).add(until, amount)...)
	if out.Len() > LotsMax {
		out = out.mergeClosest()
	}
	return out
}

// mergeClosest merges the two closest lots into the later one, so that no point expires early.
func (l Lots) mergeClosest() Lots {
	at := 0
	for i := 1; i < l.Len()-1; i++ {
		if l.Until(i+1)-l.Until(i) < l.Until(at+1)-l.Until(at) {
			at = i
		}
	}
	l.setAmount(at+1, l.Amount(at)+l.Amount(at+1))
	return slices.Delete(l, at*LotBytes, (at+1)*LotBytes)
}

// Take removes up to n points: those expiring at first, then the earliest. Any shortfall comes from
// non-expiring points.
func (l Lots) Take(n, first int64) (rest, taken Lots) {
	rest = slices.Clone(l)
	of := func(i int) {
		if some := min(n, rest.Amount(i)); some > 0 {
			taken = taken.With(rest.Until(i), some)
			rest.setAmount(i, rest.Amount(i)-some)
			n -= some
		}
	}
	for i := range rest.Len() {
		if first != 0 && rest.Until(i) == first {
			of(i)
		}
	}
	for i := range rest.Len() {
		of(i)
	}
	return rest.dropEmpty(), taken
}

// dropEmpty drops lots that are empty.
func (l Lots) dropEmpty() Lots {
	out := l[:0]
	for i := range l.Len() {
		if l.Amount(i) > 0 {
			out = out.add(l.Until(i), l.Amount(i))
		}
	}
	return out
}

// Refunded returns the lots restored by refunding n more of total points, after done. The
// latest-expiring points return first, as if the redemption had been smaller.
func (l Lots) Refunded(total, done, n int64) (out Lots) {
	skip := func(amount int64) int64 {
		some := min(done, amount)
		done -= some
		back := min(n, amount-some)
		n -= back
		return back
	}
	skip(max(total-l.sum(), 0))
	for i := l.Len() - 1; i >= 0; i-- {
		if some := skip(l.Amount(i)); some > 0 {
			out = out.With(l.Until(i), some)
		}
	}
	return out
}

// Valid validates lots from a snapshot against the card's balance.
func (l Lots) Valid(balance int64) bool {
	for i := range l.Len() {
		if l.Amount(i) <= 0 || l.Amount(i) > balance || l.Until(i) <= 0 || i > 0 && l.Until(i-1) >= l.Until(i) {
			return false
		}
		balance -= l.Amount(i)
	}
	return l.Len() > 0 && l.Len() <= LotsMax
}

func (l Lots) Size() int {
	if len(l) == 0 {
		return 0
	}
	return len(l) + 2
}

func (l Lots) Merge(more Lots) Lots {
	for i := range more.Len() {
		l = l.With(more.Until(i), more.Amount(i))
	}
	return l
}

// AppendLots appends TagLots unless l is empty.
func AppendLots(details []byte, l Lots) []byte {
	if len(l) == 0 {
		return details
	}
	var b []byte
	for i := range l.Len() {
		b = binary.AppendUvarint(binary.AppendUvarint(b, uint64(l.Until(i))), uint64(l.Amount(i)))
	}
	return AppendDetail(details, TagLots, b)
}

// EachLot calls f for each lot that rec credited or debited, in order of expiration.
func EachLot(rec *Record, f func(until, points int64)) {
	for c := codec.NewCursor(DetailOf(rec.Details, TagLots)); c.Len() > 0; {
		if until, points := int64(c.Uvarint()), int64(c.Uvarint()); c.Err() == nil && until > 0 && points > 0 {
			f(until, points)
		}
	}
}

// LotsOf returns the lots that a redemption spent.
func LotsOf(rec *Record) (l Lots) {
	if rec.Flags&RecordIsGift != 0 && HasField(rec.Details, TagLots) {
		EachLot(rec, func(until, points int64) { l = l.With(until, points) })
	}
	return l
}

// EndedAtOnce returns how many of the points that r credited had already expired, excluding those
// that repay debt.
func (r *Record) EndedAtOnce() (n int64) {
	if r.Kind == KindRollback || r.Kind == KindBalance && r.Gift > 0 {
		EachLot(r, func(until, points int64) {
			if until <= r.Stamp {
				n += points
			}
		})
		_, debt := r.Debt()
		n = max(n-debt, 0)
	}
	return n
}
