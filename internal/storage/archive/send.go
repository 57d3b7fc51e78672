package archive

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"sort"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// A lagging node fetches missing segments from a peer and rewrites them, verifying each record. An
// interrupted transfer resumes after the last complete segment.
//
//	last u64 | digest up to last u64 | bytes u64 | CRC u32 | records, framed as in a plain segment
//
// The transfer does not depend on the format of either segment, so a peer may run any release.

// Offer is the header written by Send.
type Offer struct {
	// Last is the last record. It is at most the requested position if there is nothing to send.
	Last  uint64
	Chain uint64 // digest of the journal up to Last
	Bytes int64  // of the records, without compression
}

const offerBytes = 28

// Send writes an Offer and the records following after, up to the end of their segment.
func (s *Store) Send(w io.Writer, after uint64) error {
	all, done, err := s.beginRead()
	if err != nil {
		return err
	}
	defer done()
	var o Offer
	i := sort.Search(len(all), func(i int) bool { return all[i].last > after })
	if i == len(all) {
		if i > 0 {
			o.Last, o.Chain = all[i-1].last, all[i-1].chain
		}
		_, err := w.Write(o.encode())
		return err
	}
	return s.observe(all[i], all[i].send(w, after))
}

func (g *segment) send(w io.Writer, after uint64) error {
	cursor, plainOffset, err := g.records.from(after + 1)
	if err != nil {
		return err
	}

	o := Offer{Last: g.last, Chain: g.chain, Bytes: int64(g.plainEnd - plainOffset)}
	if _, err := w.Write(o.encode()); err != nil {
		return err
	}

	out := bufio.NewWriterSize(w, writeBytes)
	err = visitRecords(cursor, after+1, g.last, func(seq uint64, record []byte) error {
		_, err := out.Write(appendFrame(out.AvailableBuffer(), seq, record))

		return err
	})

	// A repair can use the records before a damaged one.
	return errors.Join(err, out.Flush())
}

func (o *Offer) encode() []byte {
	le := binary.LittleEndian
	b := le.AppendUint64(le.AppendUint64(le.AppendUint64(make([]byte, 0, offerBytes), o.Last), o.Chain), uint64(o.Bytes))
	return le.AppendUint32(b, crc32c.Sum(b))
}

// ReadOffer reads the header written by Send.
func ReadOffer(r io.Reader) (o Offer, err error) {
	le := binary.LittleEndian
	var b [offerBytes]byte
	if _, err := io.ReadFull(r, b[:]); err != nil {
		return o, fmt.Errorf("history: read an offer: %w", err)
	}
	o = Offer{le.Uint64(b[:]), le.Uint64(b[8:]), int64(le.Uint64(b[16:]))}
	if le.Uint32(b[offerBytes-4:]) != crc32c.Sum(b[:offerBytes-4]) || o.Bytes < 0 {
		return o, damaged("offer")
	}
	return o, nil
}

// Records verifies and visits the records that follow an offer for those after a sequence.
func (o *Offer) Records(r io.Reader, after uint64, visit func(seq uint64, record []byte) error) error {
	return visitRecords(newCursor(plain, bufio.NewReaderSize(r, writeBytes), after+1), after+1, o.Last, visit)
}

// Receive writes the next segment from an offer's records, which must start right after Durable.
// The callback fills every Entry field except Record. On error the store is unchanged.
func (s *Store) Receive(r io.Reader, o Offer, fillKeys func(record []byte, e *Entry) error) error {
	cursor := newCursor(plain, bufio.NewReaderSize(r, writeBytes), s.Durable()+1)

	return s.Write(o.Last, func(seq uint64, e *Entry) error {
		record, err := cursor.next()
		if err != nil {
			return err
		}
		if err := fillKeys(record, e); err != nil {
			return err
		}
		if e.Record = record; seq == o.Last && e.Chain != o.Chain {
			return damaged("records of another journal")
		}
		return nil
	})
}
