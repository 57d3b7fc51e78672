package backtest

import (
	"bufio"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/wire"
)

// spooled locates an order in a spool file.
type spooled struct{ at, offset, size int64 }

// spooledBytes is the memory of an index entry, including the slice's spare capacity.
const spooledBytes = 32

// sorted returns a chronological source. Orders wait on disk, and those with equal times keep their
// sequence.
func (r *run) sorted(orders source) source {
	return func(ctx context.Context, yield func(*order) error) (err error) {
		var index []spooled
		var buf []byte
		spool, release, err := r.tempFile(func(w *bufio.Writer) error {
			var offset int64
			return orders(ctx, func(o *order) error {
				buf = appendOrder(buf[:0], o)
				index = append(index, spooled{o.At, offset, int64(len(buf))})
				offset += int64(len(buf))
				r.sourceBytes.Add(spooledBytes)
				r.progress.Store(o.progress / 2)
				_, err := w.Write(buf)
				return err
			})
		})
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, release()) }()

		slices.SortFunc(index, func(a, b spooled) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.offset, b.offset)) })
		pace := pacer{run: r}
		var o order
		for i, entry := range index {
			encoded := make([]byte, entry.size) // the order aliases it
			if _, err := spool.ReadAt(encoded, entry.offset); err != nil {
				return err
			}
			if err := decodeOrder(encoded, &o); err != nil {
				return err
			}
			o.At, o.progress = entry.at, 50+50*int64(i)/int64(len(index))
			if err := cmp.Or(pace.step(ctx), yield(&o)); err != nil {
				return err
			}
		}
		return nil
	}
}

func (o *order) texts() [6]*string {
	return [...]*string{&o.SourceID, &o.Status, &o.Currency, &o.person.SourceID, &o.person.Email, &o.person.Phone}
}

func appendOrder(dst []byte, o *order) []byte {
	for _, n := range [...]int64{o.Amount.Value, o.Redemptions, int64(o.Customer.Slot), int64(o.Customer.Seq)} {
		dst = binary.AppendVarint(dst, n)
	}
	for _, text := range o.texts() {
		dst = append(binary.AppendUvarint(dst, uint64(len(*text))), *text...)
	}
	dst = append(binary.AppendUvarint(dst, uint64(len(o.Metadata))), o.Metadata...)
	if len(o.Items) == 0 {
		return dst
	}
	return wire.AppendItems(dst, o.Items)
}

func decodeOrder(encoded []byte, o *order) (err error) {
	in := binread.New(encoded)
	o.Amount, o.Redemptions = wire.Some(in.Varint()), in.Varint()
	o.Customer = coupon.ID{Slot: uint16(in.Varint()), Seq: uint64(in.Varint())}
	for _, text := range o.texts() {
		*text = string(in.Bytes(len(encoded)))
	}
	o.Metadata, o.Items = in.Bytes(len(encoded)), nil
	if !in.Ok() {
		return fmt.Errorf("read a spooled order: %s", in.Fault())
	}
	if in.Len() > 0 {
		o.Items, err = wire.DecodeItems(in.Rest())
	}
	return err
}
